// The chain's organisations and members, with its settings and safeguards.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { member, organisation } from '../kinds.js';
import { badge, columns, link, note, pairs, recorded, section, table } from '../parts.js';
import { heading } from '../typed.js';
import { counted, glossary, t, time, word } from '../words.js';
import { safeguards, settings } from './votes.js';

/**
 * @typedef {{ id: string, organisation: string, roles: string[], region: string, isSuspended: boolean,
 *   validUntilMs: number, hasIndexKey: boolean }} Member
 */

/** @param {Member} one */
function cells(one) {
  const hasEnded = one.validUntilMs > 0 && one.validUntilMs <= Date.now();
  const roles = one.roles.map((role) => (Object.keys(glossary).includes(role) ? word(role) : recorded(role)));
  return [[member(one.id), h('small', recorded(one.id))],
    [joined(roles, t('、', ', ')), one.hasIndexKey && h('small', t('持有索引密钥', 'holds the index key'))],
    one.region || t('不限区划', 'any region'),
    [one.isSuspended || hasEnded ? h('span.bad', one.isSuspended ? t('已暂停', 'suspended') : t('已到期', 'expired')) : t('有效', 'valid'),
      one.validUntilMs > 0 && h('small', t('至 ', 'until '), time(one.validUntilMs))]];
}

export async function membersPage() {
  /**
   * @type {{ organisations: { id: string, isSuspended: boolean }[], members: Member[],
   *   settings: Record<string, number>, safeguards: Record<string, boolean> }}
   */
  const chain = await call('GET', '/members');
  /** @type {Record<string, string>} */
  const names = { ...settings(), ...safeguards() };
  const called = (/** @type {string} */ name) => names[name] ?? h('code', name);
  const off = Object.values(chain.safeguards).filter((isOn) => !isOn).length;
  return [
    heading({
      title: t(`${chain.organisations.length} 家单位，${chain.members.length} 个成员。`,
        `${counted(chain.organisations.length, 'organisation')} with ${counted(chain.members.length, 'member')}.`),
      below: [off === 0 ? t('保障措施全部开启。', 'All safeguards are on. ') : t(`有 ${off} 项保障措施没有开启。`, `Safeguards that are off: ${off}. `),
        t(['更改须经', link('/votes', '表决'), '。'], ['A change needs a ', link('/votes', 'vote'), '.'])],
    }),
    columns(chain.organisations.map(({ id, isSuspended }) => {
      const own = chain.members.filter((one) => one.organisation === id);
      return section([organisation(id), isSuspended && h('span.bad', t('（已暂停）', ' (suspended)'))], null,
        own.length === 0 ? note(t('没有成员。', 'No member.'))
          : table([word('member'), t('角色', 'Roles'), t('区划', 'Region'), { right: word('status') }], own.map(cells)));
    }), [
      section(t('保障措施', 'Safeguards'), null, pairs(Object.entries(chain.safeguards).map(([name, isOn]) =>
        [called(name), h(isOn ? 'span.ok' : 'span.wait', isOn ? t('开', 'on') : t('关', 'off'))]))),
      section(t('设置', 'Settings'), null, pairs(Object.entries(chain.settings).map(([name, value]) =>
        [called(name), value.toLocaleString('en')]))),
      note(badge('reported'), ' ', t('工作台核对过这些内容的证明，本浏览器没有。', 'The desk has checked the proofs of all this; this browser has not.')),
    ]),
  ];
}
