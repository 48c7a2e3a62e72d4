// Packets in words: their types, their chains, and their names.

import { link, recorded } from './parts.js';
import { chain } from './Proofs/ledger.js';
import { t } from './words.js';

/** @typedef {Record<string, string>} Words */

/** @type {Words} The names of message types, such as `invoice.lock`, are made of these. */
const TYPE_WORDS = {
  archive: '档案', authorisation: '授权', catalogue: '目录', identity: '身份', invoice: '票据',
  member: '成员', notice: '通知', policy: '政策', posting: '入账', reimbursement: '报销',
  settlement: '结算', standing: '待遇状态', voucher: '凭证', apply: '申请', authorise: '授权',
  claim: '报销单', compare: '对账', payment: '拨付', result: '结果', order: '指令',
  call: '调用', check: '查验', confirmed: '（需确认）', feedback: '反馈', items: '条目', lock: '锁定',
  post: '入账', put: '送交', query: '查询', refuse: '拒收', report: '上报', request: '索取',
  revoke: '撤销', share: '共享', status: '状态', unlock: '解锁', unpost: '撤销入账', upload: '上传',
};

/** @type {Words} A genesis file names its chain in ASCII. These are those of `network/`. */
const CHAINS = {
  national: '国家平台', finance: '财政链', ministry: '财政部平台', government: '政务链',
  province: '省级链', beijing: '北京链', hainan: '海南链',
};

/** @type {Record<string, [string, string]>} In the order of `yilian.relay.v1.Failure`. */
const FAILURES = {
  TIMED_OUT: ['没有按时送到', 'It did not arrive in time'],
  MESSAGE_TYPE: ['通道不收这一类', 'The channel does not take this type'],
  BODY: ['格式不对', 'Its form is wrong'],
  UNKNOWN_RECIPIENT: ['没有这个收件方', 'No such recipient'],
  BUSINESS_KEY: ['同一件已经收过', 'The same was received before'],
  OTHER_PACKET: ['编号已被占用', 'Another packet has its number'],
  CONTENT: ['内容打不开或不符', 'Its contents do not open, or differ'],
  REFUSED: ['收件方拒收', 'The recipient refused it'],
  UNDECIDED: ['收件方没有按时答复', 'The recipient did not decide in time'],
  EFFECT: ['不合收件链的规则', 'The rules of its destination refuse it'],
};

/** @param {Words} words @param {string} name */
const has = (words, name) => Object.keys(words).includes(name);

/** @param {string} type A message type. Without words for all its parts it stays as it is. */
export function typeInWords(type) {
  const parts = type.split('.');
  if (!parts.every((part) => has(TYPE_WORDS, part))) return recorded(type);
  return t(parts.map((part) => TYPE_WORDS[part]).join(''),
    type[0].toUpperCase() + parts.join(' ').slice(1));
}

/** @param {string} name Of a chain, as its genesis file has it. */
export const chainInWords = (name) => (has(CHAINS, name) && t(CHAINS[name], '')) || recorded(name);

/** @param {string} channel Its name tells the other chain if it is that of both, as is usual. */
function chainBehind(channel) {
  const own = /** @type {any} */ (chain.genesis).name;
  const other = Object.keys(CHAINS)
    .find((name) => [`${own}-${name}`, `${name}-${own}`].includes(channel));
  return other && t(CHAINS[other], other);
}

/** @param {string} channel */
export const otherChainOf = (channel) => chainBehind(channel) ?? t('他链', 'another chain');

/** @param {string} failure Such as `FAILURE_REFUSED`. */
export function failureInWords(failure) {
  const words = FAILURES[failure.replace('FAILURE_', '')];
  return words ? t(...words) : recorded(failure);
}

/** @typedef {{ key: string, isSent: boolean }} PacketName Each direction counts from 1. */

/** @param {PacketName} packet */
export const packetAddress = ({ key, isSent }) =>
  `/packets/${isSent ? 'sent' : 'received'}:${encodeURIComponent(key).replaceAll('%3A', ':')}`;

/** @param {PacketName} packet As an office numbers its outgoing and incoming letters. */
export function packetTitle({ key, isSent }) {
  const [channel, number] = key.split(':');
  const other = chainBehind(channel) ?? recorded(channel);
  return t([isSent ? '发往' : '来自', other, `第 ${number} 号`],
    [`No. ${number} ${isSent ? 'to' : 'from'} `, other]);
}

/** @param {PacketName} packet */
export const packetLink = (packet) => link(packetAddress(packet), packetTitle(packet));
