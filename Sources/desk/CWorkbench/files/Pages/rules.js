// What does the desk do in our name?

import { call, desk, hasRole } from '../api.js';
import { h, joined } from '../dom.js';
import { control, form, valuesOf } from '../forms.js';
import { organisation, pluralOf } from '../kinds.js';
import { otherChainOf } from '../messages.js';
import { profilesSection } from '../Money/profiles.js';
import { announce, heading, note, pairs, recorded, section } from '../parts.js';
import { redraw } from '../router.js';
import { listed, t, word } from '../words.js';

/** A colleague may have changed them since the login. */
export async function readRules() {
  desk.rules = await call('GET', '/rules');
  return desk.rules;
}

const flowWord = (name) => ({
  attribute: t('收录票据并归户', 'adopts invoices and links them to persons'),
  compare: t('票据与结算核对', 'compares invoices with settlements'),
  sync: t('上传结算', 'uploads settlements'), feedback: t('反馈入账', 'reports postings'),
  queries: t('答复查询', 'answers queries'), filings: t('传送备案', 'exchanges filings'),
  vouchers: t('上报结算凭证', 'reports vouchers'),
  postings: t('终审后入账', 'posts decided claims'), applications: t('受理异地申请', 'takes in applications'),
  batches: t('受理批次', 'accepts batches'), results: t('反馈支付结果', 'reports payments'),
  releases: t('按申请提供票据', 'releases invoices for applications'), passing: t('转交文件', 'passes documents on'),
})[name] ?? name;

export function rulesInWords() {
  const { answerUses, registrars, linkLate, adopt, index, flows, partners } = desk.rules;
  const feedback = desk.rules.feedback ?? (flows.includes('feedback') && partners.finance);
  const adopted = [...new Set([...adopt, ...flows.includes('attribute') ? ['invoice'] : []])];
  const [on, off] = [t('自动', 'on'), t('关闭', 'off')];
  const kinds = (names) => listed(names.map((name) => pluralOf({ name }))) || off;
  return pairs([
    [t('业务流程', 'Flows'), listed(flows.map(flowWord))],
    [word('answerUses'), answerUses ? on : t('逐件由人决定', 'a person decides')],
    [word('registrars'), registrars.length > 0 && joined(registrars.map(organisation))],
    [word('linkLate'), linkLate || flows.includes('compare') ? on : off],
    [t('收录他链转来的记录', 'Adopt from other chains'), kinds(adopted)],
    [word('index'), kinds(index)],
    [word('feedback'), feedback
      ? t([`告知${otherChainOf(feedback.channel)}的 `, recorded(feedback.member)],
        `to ${feedback.member} over ${feedback.channel}`) : off],
  ]);
}

const group = (name, title, why, inner, read, look = 'ticks') => ({
  name, read,
  element: h('fieldset.rule', h('legend', title), h('small', why),
    h(`div.${look}`, inner.map(({ element }) => element))),
});

function toggle(name, why) {
  const box = control({ name, type: 'bool', title: t('自动办理', 'By itself') }, desk.rules[name]);
  return group(name, word(name), why, [box], box.read);
}

/** `choices` has a title for each value. What is set and has no box here stays as it is. */
function choice(name, title, why, choices) {
  const boxes = Object.entries(choices).map(([value, label]) => ({
    value, ...control({ name: `${name}.${value}`, type: 'bool', title: label },
      desk.rules[name].includes(value)),
  }));
  return group(name, title, why, boxes, () => [
    ...desk.rules[name].filter((value) => !(value in choices)),
    ...boxes.filter((box) => box.read()).map(({ value }) => value),
  ]);
}

function recipient() {
  const inner = [['channel', t('通道', 'Channel')], ['member', t('对方成员', 'Member there')]]
    .map(([name, title]) => control({ name, title, type: 'string' }, desk.rules.feedback?.[name]));
  const read = () => (inner.some((one) => one.read()) ? valuesOf(inner) : null);
  return group('feedback', word('feedback'), t('每次入账或撤销后告知对方，以前的也补发。留空则不反馈。',
    'After each posting or its revocation, earlier ones included. Empty: nobody is told.'),
  inner, read, 'pair');
}

function controls() {
  const kinds = (can) => Object.fromEntries(
    desk.kinds.filter((kind) => kind[can]).map((kind) => [kind.name, pluralOf(kind)]));
  return [
    toggle('answerUses', t('本人同意后，准许对方调阅本单位的记录。关闭后每次调阅等保管岗决定。',
      'Releases the keys of our records under a consent. '
      + 'If off, each use waits for an index-key holder.')),
    choice('registrars', word('registrars'),
      t('只认这些机构登记的同意，其余拒绝。都不选则全认。',
        'Only a consent that one of these registered counts. With none chosen, all do.'),
      desk.organisations),
    toggle('linkLate', t('票据与后到的结算核对。外地的结算总是由人决定。',
      'Compares invoices with settlements. What another region settled always waits for a clerk.')),
    choice('adopt', t('收录他链转来的记录', 'Adopt from other chains'),
      t('用本链的密钥重新加密。', "Seals them under this chain's keys."), kinds('adoptable')),
    choice('index', word('index'),
      t('工作台把每条记录打开一次（记入查阅记录），文字不加密存放，供查阅岗搜索。取消即删除。',
        'The desk opens each record once, which is logged, and keeps its text unsealed for '
        + 'openers to search. Switching it off deletes the texts.'), kinds('indexable')),
    recipient(),
  ];
}

export async function rulesPage() {
  const shown = await readRules();
  async function save(values) {
    // Only what was changed here, so that a colleague's change of another rule stays.
    const changed = Object.entries(values)
      .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(shown[name]));
    await call('POST', '/rules', Object.fromEntries(changed));
    announce(t('规则已生效。', 'The settings are in force.'));
    await redraw();
  }
  return h('div.prose.rules',
    heading({
      title: t('工作台按这些规则替本单位办事。', 'The desk acts for you by these settings.'),
      below: t('办不了的事会进入待办。', 'What it cannot do waits in the to-do list.'),
    }),
    section(t('规则', 'Automation'), null, hasRole('manager')
      ? form(controls(), t('保存', 'Save'), save)
      : [rulesInWords(), note(t('管理岗可以修改。', "The manager's position can change them."))]),
    await profilesSection());
}
