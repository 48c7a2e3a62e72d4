// Which joint decisions need our vote?

import { call, desk } from '../api.js';
import { h, joined } from '../dom.js';
import { form, textControl } from '../forms.js';
import { organisation } from '../kinds.js';
import {
  announce, badge, blockLink, button, dialog, heading, message, note, pairs, recorded, section,
  table,
} from '../parts.js';
import { confirm } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { counted, t, time, word } from '../words.js';
import { proposeButton } from './proposing.js';

export const readProposals = () => call('GET', '/votes');

export const awaitsUs = ({ ballots }) =>
  !ballots.some((ballot) => ballot.organisation === desk.organisation);

export async function votesPage() {
  const [{ proposals, needed }, { decisions }] =
    await Promise.all([readProposals(), call('GET', '/decisions')]);
  proposals.sort((a, b) => awaitsUs(b) - awaitsUs(a));
  const count = proposals.filter(awaitsUs).length;
  return h('div.prose', heading({
    title: count === 0 ? t('没有等本单位表决的事。', 'No decision waits for your vote.')
      : t(`有 ${count} 项等本单位表决。`, `Your vote is due on ${counted(count, 'decision')}.`),
    below: !desk.votes && [
      t('由治理岗在有治理密钥的工作台表决，或用 ', "Governors vote at a desk that has their key, or with "),
      h('code', 'yilian governance vote')],
    actions: desk.votes && proposeButton(),
  }), proposals.map((one) => proposalSection(one, needed)), decisionsSection(decisions));
}

const ENDINGS = {
  approved: ['已通过，等生效', 'Approved, not yet in force'], applied: ['已生效', 'In force'],
  rejected: ['已否决', 'Rejected'], withdrawn: ['已撤回', 'Withdrawn'],
  impossible: ['已通过，但无法执行', 'Approved, but impossible'], expired: ['逾期未决', 'Expired'],
};

const voters = ({ ballots }, approve) => joined(ballots.filter((one) => one.approve === approve)
  .map((one) => organisation(one.organisation)));

function decisionsSection(decisions) {
  const side = (title, names) => names.length > 0 && h('small', title, t('：', ': '), names);
  return section(t('以往的决定', 'Past decisions'), decisions.length > 0 && badge('reported'),
    decisions.length === 0 ? note(t('还没有。', 'None yet.')) : table(
      [t('决定什么', 'Changes'), t('结果', 'Outcome'), { right: t('提出时间', 'Proposed') }],
      decisions.map((one) => [
        [changesOf(one), h('small', joined([proposalName(one), recorded(one.reason)]))],
        [t(...ENDINGS[one.status]), side(t('赞成', 'For'), voters(one, true)),
          side(t('反对', 'Against'), voters(one, false)),
          one.decidedHeight > 0 && h('small', t('区块 ', 'Block '), blockLink(one.decidedHeight))],
        time(one.proposedMs),
      ])));
}

export const safeguards = () => ({
  payees: t('只向经两人确认的收款人付款', 'only payees that two members confirmed are paid'),
  custodians: t('保管单位自定审批级数', 'custodians set their levels of approval'),
  registrars: t('只接受指定登记单位登记的授权', 'only consents of named registrars count'),
  grounds: t('记录跨链须有依据或授权', 'records leave only under a sharing rule or a consent'),
  listing: t('可查单条不等于可列出全部', 'the right to look up is no right to list'),
  patients: t('申请和授权须由患者本人核验', 'applications and consents need the patient’s own act'),
  staff: t('双人环节须记录工号', 'steps of two people need staff numbers'),
  enrolments: t('报销须有链上的参保登记', 'a claim needs an enrolment that the ledger knows'),
  authors: t('决定金额的数据须经第二人审批', 'a figure that decides money needs a second person'),
});

export const settings = () => ({
  heartbeat_ms: t('空闲时的出块间隔（毫秒）', 'milliseconds between idle blocks'),
  block_calls: t('每个区块的调用数', 'calls in a block'),
  block_bytes: t('每个区块的字节数', 'bytes in a block'),
  pool_transactions_per_member: t('每个成员排队的笔数', 'waiting transactions of a member'),
  pool_bytes_per_member: t('每个成员排队的字节数', 'waiting bytes of a member'),
  rules_version: t('规则版本', 'protocol version'),
  ...safeguards(),
});

const state = (value) => ({ on: t('开', 'on'), off: t('关', 'off') })[value] ?? '';

// An organisation's id stays beside its name: that is what is decided, and names can be alike.
const inWords = (change) => change
  .replace(/[\w.-]+/g, (id) =>
    (Object.keys(desk.organisations).includes(id) ? `${desk.organisations[id]} (${id})` : id))
  .replace(/(?<=成员 |member )[\w.-]+$/, (id) => {
    const name = desk.organisations[desk.members[id]];
    return name ? t(`${id}（${name}）`, `${id} (${name})`) : id;
  })
  .replace(/(\w+)=(on\b|off\b)?/g,
    (_, name, value) => `${settings()[name] ?? name} = ${state(value)}`);

export const linesOf = ({ lines }) => h('ul.changes', lines.map((line) => h('li', recorded(inWords(line)))));

/** One line for each change. Keys and further details are folded. */
const changesOf = (proposal) => [linesOf(proposal),
  String(proposal.changes) !== String(proposal.lines) && h('details.keys',
    h('summary', t('密钥与全部细节', 'Keys and all details')),
    proposal.changes.map((change) => h('p', recorded(inWords(change)))))];

export const proposalName = ({ id, organisation: by }) =>
  t([organisation(by), '的提案 ', recorded(id)], [`Proposal ${id} of `, organisation(by)]);

function voteDialog(proposal, approve) {
  const answer = approve ? t('赞成', 'Vote for') : t('反对', 'Vote against');
  async function send({ opinion }, say) {
    say(badge('sent'));
    const path = `/votes/${encodeURIComponent(proposal.id)}`;
    const receipt = await call('POST', path, { approve, opinion });
    if (!receipt.already) {
      await confirm(receipt, 'vote', (member) => desk.members[member] === desk.organisation);
    }
    announce(badge(receipt.already ? 'reported' : 'proven'), answer, recorded(proposal.id));
    dispatchEvent(new Event('step'));
    box.close();
    await redraw();
  }
  const box = dialog(answer, note(proposalName(proposal)), message('wait', changesOf(proposal)),
    note(t('这是本单位的一票，不能更改。意见人人可见。',
      "This is your organisation's vote, and it is final. Everybody can read the opinion.")),
    form([textControl('opinion', t('意见', 'Opinion'))], answer, send));
}

const turnsSafeguardOff = ({ changes }) => Object.keys(safeguards())
  .some((name) => changes.some((change) => change.includes(`${name}=off`)));

function proposalSection(proposal, needed) {
  const side = (approve) => (voters(proposal, approve).length ? voters(proposal, approve) : '–');
  return section(proposalName(proposal), badge('reported'), pairs([
    awaitsUs(proposal) && [word('status'), h('span.wait', t('等本单位表决', 'Waits for your vote'))],
    [t('决定什么', 'Changes'), changesOf(proposal)],
    [word('reason'), recorded(proposal.reason)],
    [t('赞成', 'For'), [side(true), h('small', t(`需要 ${needed} 家`, `${needed} are needed`))]],
    [t('反对', 'Against'), side(false)],
    [t('截止', 'Deadline'), time(proposal.deadlineMs)],
  ]), turnsSafeguardOff(proposal) && message('bad',
    t('这项提案要关闭保障措施，不能赞成。', 'This proposal turns a safeguard off, and cannot be approved.')),
  desk.votes && awaitsUs(proposal) && h('div.actions',
    !turnsSafeguardOff(proposal) && button(t('赞成', 'Vote for'), () => voteDialog(proposal, true)),
    button(t('反对', 'Vote against'), () => voteDialog(proposal, false))));
}
