// Does anything stand still between the chains? A packet's value says when it was sent and how it
// ended. It does not say when it arrived, nor who keeps one that has no answer.

import { documentButton } from '../contents.js';
import { h, svg } from '../dom.js';
import { ageWarning, heading, note, recorded, section, table } from '../parts.js';
import { chain, packets } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { counted, duration, listed, t, time } from '../words.js';
import { eachProven } from './list.js';

/** There and back takes some seconds. */
const HELD_AFTER_MS = 60_000;
const MAP_SPANS_MS = [2, 10, 60, 360, 1440].map((minutes) => minutes * 60_000);
const LANE_HEIGHT = 96;

const GROUPS = {
  held: ['久等', 'Held'], moving: ['在途', 'Under way'], returned: ['已退回', 'Returned'],
  delivered: ['已送达', 'Delivered'],
};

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

/** The names of message types, such as `invoice.lock`, are made of these. */
const TYPE_WORDS = {
  archive: '档案', authorisation: '授权', catalogue: '目录', identity: '身份', invoice: '票据',
  member: '成员', notice: '通知', policy: '政策', posting: '入账', reimbursement: '报销',
  settlement: '结算', standing: '待遇状态', voucher: '凭证', apply: '申请', authorise: '授权',
  claim: '报销单', compare: '对账', payment: '拨付', result: '结果',
  call: '调用', check: '查验', confirmed: '（需确认）', feedback: '反馈', items: '条目', lock: '锁定',
  post: '入账', put: '送交', query: '查询', refuse: '拒收', report: '上报', request: '索取',
  revoke: '撤销', share: '共享', status: '状态', unlock: '解锁', unpost: '撤销入账', upload: '上传',
};

/** The purposes that programs give where their user names none. */
const PURPOSES = {
  reimbursement: '报销', information: '通知', identity: '身份互认', bench: '性能测试',
  'to have it shared again': '请求重新共享',
};

/** Types whose content is a document of the packet, and not a record's. */
const DOCUMENTS = /^(notice|standing\.share|.+\.(apply|feedback|result|report|query))$/;

function purposeInWords(purpose) {
  const request = /^answer to request (\S+)$/.exec(purpose);
  if (request) return t(`答复索取 ${request[1]}`, purpose);
  return Object.hasOwn(PURPOSES, purpose) ? t(PURPOSES[purpose], purpose) : purpose;
}

function typeInWords(type) {
  const parts = type.split('.');
  if (!parts.every((part) => Object.keys(TYPE_WORDS).includes(part))) return type;
  return t(parts.map((part) => TYPE_WORDS[part]).join(''),
    type[0].toUpperCase() + parts.join(' ').slice(1));
}

// Waiting is counted up to the proof's time: what came after it is not known.
function journeyOf({ key, isSent, value: { packet, state, outcome }, proof }) {
  const waits = isSent ? state === 'SENT' : outcome?.open;
  const ageMs = proof.timeMs - packet.sentMs;
  const failure = outcome?.failure !== 'FAILURE_NONE' && outcome?.failure.replace('FAILURE_', '');
  const group = waits ? (ageMs > HELD_AFTER_MS ? 'held' : 'moving')
    : (failure ? 'returned' : 'delivered');
  const other = isSent ? packet.destinationChain : packet.sourceChain;
  return { ...packet, key, isSent, waits, ageMs, failure, group, other, proof };
}

export async function packetsPage({ query, every }) {
  const { found, chains } = await packets();
  every(5000, redraw);
  if (found.length === 0) {
    return heading({
      title: t('工作台没有找到跨链件。', 'The desk found no packets.'),
      below: t('与其他链往来的记录会列在这里。', 'What goes to other chains or comes from them appears here.'),
    });
  }
  const nameOf = (id) => chains[id] || id.slice(0, 8);
  const all = found.map(journeyOf).sort((a, b) => b.sentMs - a.sentMs);
  const inGroup = (group) => all.filter((one) => one.group === group);
  const tab = (group, text, { length }) => h('a', {
    href: group ? `/packets?show=${group}` : '/packets',
    'aria-current': query.show === group && 'true',
  }, `${text} ${length}`);
  const rows = (query.show ? [query.show] : Object.keys(GROUPS)).flatMap(inGroup);
  return [
    ageWarning(all.map(({ proof }) => proof)), heading(verdict(inGroup, nameOf)), map(all, nameOf),
    section(t('最近的跨链件', 'Latest packets'),
      h('div.tabs', tab(undefined, t('全部', 'All'), all),
        Object.entries(GROUPS).map(([group, words]) => tab(group, t(...words), inGroup(group)))),
      rows.length > 0 ? packetTable(rows, nameOf) : note(t('没有。', 'None.')),
      h('div.foot', eachProven())),
  ];
}

function verdict(inGroup, nameOf) {
  const [held, moving, returned] = ['held', 'moving', 'returned'].map(inGroup);
  const waiting = held.length > 0 ? held : moving;
  const count = waiting.length;
  const back = returned.length > 0
    && t(`${returned.length} 件已退回。`, ` ${counted(returned.length, 'packet')} returned.`);
  if (count === 0) return { title: [t('没有发现在等的跨链件。', 'No packet was found waiting.'), back] };
  const whom = listed([...new Set(waiting.map((one) =>
    (one.isSent ? nameOf(one.other) : one.recipient)))]);
  const longest = duration(waiting.at(-1).ageMs);
  return {
    tone: held.length > 0 ? 'wait' : '',
    title: [t(`${count} 件在等 ${whom} 答复，最久已等 ${longest}。`,
      `${counted(count, 'packet')} waiting for ${whom} to answer, `
      + `${count > 1 ? 'the oldest ' : ''}for ${longest}.`), back],
    below: t('不会丢：不是送达，就是退回。在等的不用重发。',
      'Nothing is lost: each is delivered or returned. Do not resend what waits.'),
  };
}

function stateOf({ isSent, waits, failure, group, timeoutMs }) {
  if (failure) {
    const reason = FAILURES[failure] ? t(...FAILURES[failure]) : failure;
    return [h('span.bad', t(...GROUPS.returned)), h('small', reason)];
  }
  if (!waits) return isSent ? t(...GROUPS.delivered) : t('已收到', 'Received');
  return [
    h(group === 'held' ? 'span.wait' : 'span',
      isSent ? t('还没有回执', 'No answer yet') : t('等收件方决定', 'Its recipient must decide')),
    h('small', t('期限 ', 'Due by ') + time(timeoutMs)),
  ];
}

// Of a business key only a record's name is shown. Others may be a person's number or tag.
function subjectOf({ messageType, businessKey }) {
  if (/^(invoice|posting)\./.test(messageType)) return /\d{8}:\d{10}(?=:|@)/.exec(businessKey)?.[0];
  const isCopy = /^(archive\.|(policy|catalogue|settlement)\.share$)/.test(messageType);
  return isCopy && /\d+:[^:@]+/.exec(businessKey)?.[0];
}

const packetTable = (rows, nameOf) => table([
  t('跨链件', 'Packet'), t('内容', 'Carries'), t('从哪到哪', 'From and to'), t('状态', 'State'),
  { right: t('发出时间', 'Sent') }, { right: t('已等', 'Waited') },
], rows.map((one) => [
  one.key,
  [typeInWords(one.messageType), ' ', recorded(subjectOf(one)),
    !one.isSent && !one.failure && DOCUMENTS.test(one.messageType) && documentButton(one),
    h('small', recorded(purposeInWords(one.purpose)))],
  [`${nameOf(one.sourceChain)} → ${nameOf(one.destinationChain)}`,
    h('small', `${one.sender} → ${one.recipient}`)],
  stateOf(one), time(one.sentMs), one.waits && duration(one.ageMs),
]));

/** Chains are lines, and time runs to the right. */
function map(all, nameOf) {
  const lanes = [chain.id, ...new Set(all.map(({ other }) => other).sort())];
  const spanMs = MAP_SPANS_MS.find((ms) => ms >= all.at(-1).ageMs) ?? MAP_SPANS_MS.at(-1);
  const levelOf = (id) => 28 + LANE_HEIGHT * lanes.indexOf(id);
  const flat = (look, x1, y) => svg(`line.${look}`, { x1, x2: '100%', y1: y, y2: y });
  function way({ sourceChain, destinationChain, isSent, waits, ageMs, group, sequence }) {
    const x = `${100 * Math.min(1, Math.max(0, 1 - ageMs / spanMs))}%`;
    const [from, to] = [sourceChain, destinationChain].map(levelOf);
    const gap = group === 'delivered' ? 0 : 32 + 8 * (sequence % 4);
    const end = isSent ? to - gap : to + gap;
    return svg(`g.${group}`, ageMs <= spanMs && svg('line', { x1: x, x2: x, y1: from, y2: end }),
      waits && flat('', x, end), svg('circle', { cx: waits ? '100%' : x, cy: end, r: 3 }));
  }
  const label = t('竖线：何时发出；横线：还在等；空心：已退回',
    'Upright: when it was sent. Flat: waiting. Hollow: returned.');
  const ago = (ms) => h('span', duration(ms), t('前', ' ago'));
  return h('div.map',
    svg('svg', { height: levelOf(lanes.at(-1)) + 4, role: 'img', 'aria-label': label },
      all.filter(({ waits, ageMs }) => waits || ageMs <= spanMs).map(way),
      lanes.map((id) => [flat('lane', 0, levelOf(id)), svg('text', { y: levelOf(id) - 10 },
        nameOf(id), id === chain.id && t('（本链）', ' (your chain)'))])),
    h('div.foot.apart', ago(spanMs), ago(spanMs / 2), h('span', t('最新区块', 'newest block'))),
    h('small', label));
}
