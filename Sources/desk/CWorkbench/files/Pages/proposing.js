// Proposes a joint decision. It offers five kinds, and all others need the command line.

import { call, randomName } from '../api.js';
import { h } from '../dom.js';
import { control, form, textControl } from '../forms.js';
import { announce, badge, dialog, note } from '../parts.js';
import { confirm } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { button, us } from '../typed.js';
import { dayAt, t } from '../words.js';

/** @param {string} title @param {Record<string, string>} choices Their texts are recorded names. */
function choice(title, choices) {
  const select = /** @type {HTMLSelectElement} */ (h('select', { name: 'about', required: true },
    h('option'), Object.entries(choices).map(([value, text]) =>
      h('option', { value, translate: 'no' }, text))));
  return { name: 'about', read: () => select.value, element: h('label', h('span', title), select) };
}

// The id stays beside the name: that is what is decided, and names can be alike.
const members = () => choice(t('成员', 'Member'), Object.fromEntries(
  Object.entries(us.members)
    .map(([id, of]) => [id, `${us.organisations[of]} · ${id}`])));
const organisations = () => choice(t('单位', 'Organisation'), us.organisations);
const seconds = () => control({
  name: 'about', type: 'uint32', required: true, attributes: { min: 1 },
  title: t('空闲时每几秒出一个区块', 'Seconds between idle blocks'),
}, us.heartbeatMs / 1000);

/** @typedef {[string, () => any, (about: any) => object]} Sort Title, question, and change. */

/** @returns {Sort[]} */
const sorts = () => [
  [t('停用成员', 'Suspend a member'), members, (id) => ({ suspendMember: id })],
  [t('恢复成员', 'Reinstate a member'), members, (id) => ({ reinstateMember: id })],
  [t('暂停单位', 'Suspend an organisation'), organisations, (id) => ({ suspendOrganisation: id })],
  [t('恢复单位', 'Reinstate an organisation'), organisations, (id) => ({ reinstateOrganisation: id })],
  [t('调整出块间隔', 'Change the heartbeat'), seconds,
    (count) => ({ setSettings: { heartbeatMs: 1000 * count } })],
];

/** @param {Sort} sort */
function proposalDialog([title, question, change]) {
  // Drawn once, so that sending the form again cannot make a second proposal.
  const id = `${dayAt(Date.now())}-${randomName().slice(0, 6).toUpperCase()}`;
  const days = control({
    name: 'days', type: 'uint32', required: true, attributes: { min: 1, max: 365 },
    title: t('表决期限（天）', 'Days to vote'),
  }, 7);
  /** @param {any} values @param {Function} say */
  async function send({ about, reason, days: count }, say) {
    say(badge('sent'));
    const body = { changes: [change(about)], reason, hours: 24 * count };
    const receipt = await call('POST', `/proposals/${id}`, body);
    if (!receipt.already) {
      await confirm(receipt, 'propose',
        (member) => us.members[member] === us.organisation);
    }
    announce(badge(receipt.already ? 'reported' : 'proven'),
      t(`已发起提案 ${id}。本单位也要表决。`, `Proposed as ${id}. Your own vote is still due.`));
    dispatchEvent(new Event('step'));
    box.close();
    await redraw();
  }
  /** @type {any} */
  const box = dialog(title,
    note(t('超过三分之二的单位赞成才生效。理由人人可见。',
      'It takes more than two thirds of the organisations. Everybody can read the reason.')),
    form([question(), textControl('reason', t('理由', 'Reason')), days], t('发起提案', 'Propose'), send));
}

export const proposeButton = () => button(t('发起提案', 'Propose'), () => dialog(
  t('提议什么？', 'What do you propose?'),
  h('div.actions', sorts().map((sort) => button(sort[0], () => proposalDialog(sort)))),
  note(t('其他变更，如增加成员、节点或通道，请管理员用 ',
    'For other changes, such as new members, nodes and channels, use '),
    h('code', 'yilian governance propose'))), { look: 'main' });
