// Open joint decisions. The desk has no governor's key, so it shows them and cannot vote.

import { call, desk } from '../api.js';
import { h, joined } from '../dom.js';
import { organisation } from '../kinds.js';
import { badge, heading, pairs, recorded, section } from '../parts.js';
import { counted, t, time, word } from '../words.js';

const CHINESE = {
  addValidator: '增加验证方', removeValidator: '移除验证方', replaceValidatorKey: '更换验证方密钥',
  addOrganisation: '增加单位', suspendOrganisation: '暂停单位', reinstateOrganisation: '恢复单位',
  addMember: '增加成员', suspendMember: '暂停成员', reinstateMember: '恢复成员',
  replaceMemberKeys: '更换成员密钥', setMemberRoles: '设置成员岗位', setSettings: '修改参数',
  setPermission: '设置权限', addObserver: '增加观察节点', removeObserver: '移除观察节点',
  trustChain: '信任他链', setChannel: '设置通道', trustCertificate: '信任证书',
  distrustCertificate: '不再信任证书', setRegister: '分配号段', annulRecord: '作废记录',
  replaceIndexKey: '更换归户密钥',
};

const said = (name) => word(name, CHINESE[name]);

export async function readProposals() {
  const { proposals } = await call('GET', '/votes');
  // Protobuf's JSON leaves out empty lists.
  return proposals.map(({ id, proposal }) => ({ ballots: [], ...proposal, id }));
}

export const awaitsUs = ({ ballots }) =>
  !ballots.some((ballot) => ballot.organisation === desk.organisation);

export async function votesPage() {
  const proposals = (await readProposals()).sort((a, b) => awaitsUs(b) - awaitsUs(a));
  const count = proposals.filter(awaitsUs).length;
  return [heading({
    title: count === 0 ? t('没有等本单位表决的事。', 'No decision waits for your vote.')
      : t(`有 ${count} 项等本单位表决。`, `Your vote is due on ${counted(count, 'decision')}.`),
    below: [t('由持治理密钥的人表决：', "Who holds the governor's key votes with "),
      h('code', 'yilian governance vote')],
  }), proposals.map(proposalSection)];
}

function proposalSection(proposal) {
  const voters = (approve) => proposal.ballots.filter((one) => Boolean(one.approve) === approve)
    .map((one) => organisation(one.organisation));
  const side = (names) => (names.length ? joined(names) : '–');
  return section(proposal.id, badge('reported'), pairs([
    awaitsUs(proposal) && [word('status'), h('span.wait', t('等本单位表决', 'Waits for your vote'))],
    [t('提案单位', 'Proposed by'), organisation(proposal.organisation)],
    [word('reason'), recorded(proposal.reason)],
    ...proposal.changes.flatMap(Object.entries).map(([name, change]) =>
      [said(name), h('code', typeof change === 'string' ? change : JSON.stringify(change))]),
    [t('赞成', 'For'), side(voters(true))], [t('反对', 'Against'), side(voters(false))],
    [t('截止', 'Deadline'), time(Number(proposal.deadlineMs))],
  ]));
}
