// One packet's way over both chains. This chain proves its own steps. It knows those of the other
// chain from proofs that it checked when a router brought them.

import { documentButton } from '../contents.js';
import { h, joined } from '../dom.js';
import { kindNamed, linkTo, member, purposeOf } from '../kinds.js';
import { chainInWords, failureInWords, packetTitle, typeInWords } from '../messages.js';
import { readVisible } from '../Money/evidence.js';
import {
  ageWarning, blockLink, columns, icon, link, note, pairs, proofBadge, recorded, section,
} from '../parts.js';
import { packet as readPacket } from '../Proofs/ledger.js';
import { sm3 } from '../Proofs/sm3.js';
import { redraw } from '../router.js';
import { transactionLink } from '../timeline.js';
import { heading, search } from '../typed.js';
import { hex, unhex, utf8 } from '../verifier/src/bytes.js';
import { decode as decodeWire } from '../verifier/src/wire.js';
import { duration, t, time, word } from '../words.js';
import { unlessForbidden } from './find.js';
import { readJobs } from './job.js';

/** There and back takes some seconds. */
const HELD_AFTER_MS = 60_000;
const APPLICATION = 'reimbursement.apply';

/** Types whose content is a document of the packet, and not a record's. */
const DOCUMENTS = /^(notice|standing\.share|.+\.(apply|feedback|result|report|query))$/;

/** @type {Record<string, [string, string]>} */
const STEPS = {
  send: ['发出', 'Sent'], receive: ['本链收到', 'Received here'], deposit: ['网关送入', 'Deposited'],
  acknowledge: ['收到回执', 'Acknowledged'], fail: ['收到拒收回执', 'Reported as failed'],
  timeOut: ['证明已超时', 'Proven to have timed out'], compensate: ['已自动撤回', 'Undone'],
  giveUp: ['一个路由放弃转交', 'A router gave up'], decide: ['收件方已决定', 'Its recipient decided'],
  lapse: ['收件方逾期未答', 'Its recipient did not decide in time'], skip: ['已跳过', 'Skipped'],
  answer: ['来源链已答复', 'Answered by the origin'], settle: ['网关报告结果', 'Reported by the gateway'],
};

/**
 * Waiting is counted up to the proof's time: what came after it is not known.
 * @param {{ key: string, isSent: boolean, value: any, proof: any }} proven
 */
export function journeyOf({ key, isSent, value: { packet, state, outcome }, proof }) {
  const waits = isSent ? state === 'SENT' : outcome?.open;
  const ageMs = proof.timeMs - packet.sentMs;
  const failure = outcome?.failure !== 'FAILURE_NONE' && outcome?.failure;
  const group = waits ? (ageMs > HELD_AFTER_MS ? 'held' : 'moving')
    : (failure ? 'returned' : 'delivered');
  const other = isSent ? packet.destinationChain : packet.sourceChain;
  return { ...packet, key, isSent, waits, ageMs, failure, group, other, proof };
}

/** @param {Record<string, string>} chains @param {string} id */
export const chainName = (chains, id) =>
  (chains[id] ? chainInWords(chains[id]) : t('外部系统', 'an external system'));

/** @param {any} journey Only a record's name is shown: other keys may be a person's number. */
export function subjectOf({ messageType, businessKey }) {
  if (/^(invoice|posting)\./.test(messageType)) return /\d{8}:\d{10}(?=:|@)/.exec(businessKey)?.[0];
  const isCopy = /^(archive\.|(policy|catalogue|settlement)\.share$|claim\.status$)/;
  return isCopy.test(messageType) ? /\d+:[^:@]+/.exec(businessKey)?.[0] : undefined;
}

/** @param {any} journey */
export const contentButton = (journey) => !journey.isSent && !journey.failure
  && DOCUMENTS.test(journey.messageType) && documentButton(journey);

/** @param {any} journey An application that arrived. Its claim and its to-do, if it has any. */
async function outcomesOf({ body, sourceChain, organisation }) {
  const { number } = decodeWire(unhex(body), (/** @type {any} */ reader) =>
    ({ number: reader.text(1), version: reader.uint64(2), answers: reader.text(3) }));
  // As in ClaimWorkflows/Applications: two senders may use one number, but not one claim's name.
  const lines = ['yilian claim 1', sourceChain, organisation, number, ''].join('\n');
  const ending = `:YD${hex(sm3(utf8(lines))).slice(0, 20).toUpperCase()}`;
  const [{ records }, jobs] = await Promise.all([
    search(kindNamed('claim'), { application: number }).catch(unlessForbidden),
    readJobs(),
  ]);
  const claim = records.find((/** @type {any} */ one) => one.key.endsWith(ending));
  const job = jobs.find((/** @type {any} */ one) =>
    one.records[0]?.key === `${APPLICATION}:${number}`);
  return [
    [t('申请号', 'Application'), recorded(number)],
    [word('claim'), claim ? linkTo(claim) : t('还没有建立', 'None yet')],
    [t('待办', 'To do'), job && link(`/todo/${job.id}`, t('去办理', 'Handle it'))],
  ];
}

/** @param {any} journey */
function recordOf(journey) {
  const [key, name] = [subjectOf(journey), journey.messageType.split('.')[0]];
  const kind = kindNamed({ posting: 'invoice', policy: 'publication', catalogue: 'publication' }[
    /** @type {'posting'} */ (name)] ?? name);
  return key && kind ? { kind, key } : null;
}

/** @param {any} journey */
async function relatedRows(journey) {
  const { messageType, isSent, failure } = journey;
  if (messageType === APPLICATION && !isSent && !failure) return outcomesOf(journey);
  const record = recordOf(journey);
  return record ? [[word(record.kind.name), linkTo(record)]] : [];
}

/** @param {any} journey The step before a hub's packet: its record's way there from its origin. */
async function originStep(journey) {
  const named = !journey.isSent && recordOf(journey);
  const [record] = named ? await readVisible([`${named.kind.name}/${named.key}`]) : [];
  const { through, chain = '' } = record?.value.head?.origin ?? {};
  if (through !== journey.sourceChain) return null;
  const origin = record.news?.name ? chainInWords(record.news.name) : recorded(chain.slice(0, 8));
  return step(t('此前', 'before'), 'reported', t(['记录于', origin], ['Recorded by ', origin]),
    t('枢纽链核对其证明后转发。本链只有枢纽链的证明。', "The hub checked its proof, and passed it on. This chain has only the hub's proof."));
}

/** @param {unknown} when @param {string} grade @param {unknown} title @param {unknown[]} lines */
const step = (when, grade, title, ...lines) => h('li', h('time', when), icon(grade),
  h('div', h('strong', title), lines.filter(Boolean).map((line) => h('small', line))));

/** @param {{ body: string }} record A router's signed word that it sealed the content anew. */
function resealing({ body }) {
  const { router, from, to, timeMs } = decodeWire(unhex(body), (/** @type {any} */ reader) => ({
    packet: [reader.text(1), reader.uint64(2), reader.bytes(3), reader.bytes(4)],
    router: reader.text(5), from: reader.text(6), opened: reader.bytes(7), to: reader.text(8),
    sealed: [reader.bytes(9), reader.bytes(10)], timeMs: Number(reader.uint64(11)),
  }));
  return step(time(timeMs), 'proven', t('路由重新加密', 'A router re-encrypted it'),
    h('code', `${router} · ${from} → ${to}`),
    t('路由已签名；时间按它的时钟。', 'Signed by the router; the time is by its clock.'));
}

/** @param {any} journey @param {any} proven @param {() => unknown} there Oldest first. */
function way(journey, { value, events, chains }, there) {
  const grade = chains[journey.other] ? 'proven' : 'reported';
  const own = events.map((/** @type {any} */ event) => {
    const words = STEPS[event.operation];
    return step(transactionLink(event, time(event.timeMs)), 'proven',
      words ? t(...words) : h('code', event.operation),
      joined([member(event.actor), [t('本链区块 ', 'block '), blockLink(event.height)]]));
  });
  if (!journey.isSent) {
    const sent = step(time(journey.sentMs), grade, t([there(), '发出'], ['Sent by ', there()]));
    return [sent, ...value.records.map(resealing), ...own];
  }
  if (journey.waits) {
    return [...own, step(t('现在', 'now'), 'sent',
      t(['等', there(), '的回执'], ['Waits for ', there()]),
      t('本链看不到它此刻在哪里。', 'This chain cannot see where it is now.'),
      t('期限 ', 'Due by ') + time(journey.timeoutMs))];
  }
  const { height } = value.outcome;
  const arrival = step(t('其间', 'meanwhile'), journey.failure ? 'mismatch' : grade,
    journey.failure ? t([there(), '没有收'], ['Not accepted by ', there()])
      : t([there(), '收到'], ['Received by ', there()]),
    journey.failure && failureInWords(journey.failure),
    height > 0 && t(`对方区块 ${height}`, `its block ${height}`));
  const ended = events.findIndex((/** @type {any} */ event) =>
    !['send', 'giveUp'].includes(event.operation));
  return [...own.slice(0, ended), arrival, ...own.slice(ended)];
}

/** @param {any} journey @param {() => unknown} there */
function verdict({ isSent, waits, failure, group, ageMs }, there) {
  if (failure) {
    return { tone: 'bad', title: [t('已退回：', 'Returned. '), failureInWords(failure), t('。', '.')] };
  }
  if (!waits) {
    return {
      title: isSent ? t(['已送达', there(), '。'], ['Delivered to ', there(), '.'])
        : t(['已从', there(), '收到。'], ['Received from ', there(), '.']),
    };
  }
  const whom = isSent ? there() : t('收件方', 'its recipient');
  return {
    tone: group === 'held' ? 'wait' : '', below: t('不会丢，不用重发。', 'Not lost; do not resend.'),
    title: t(['等', whom, `答复，已等 ${duration(ageMs)}。`],
      ['Waiting for ', whom, ` for ${duration(ageMs)}.`]),
  };
}

/** @param {{ key: string, every: Function }} visit Its key is `sent:…` or `received:…`. */
export async function packetPage({ key, every }) {
  const [, direction, name] = /^(sent|received):(.+:\d+)$/.exec(key) ?? [];
  const proven = name && await readPacket(direction, name);
  if (!proven || !proven.value?.packet) {
    return heading({
      tone: 'wait', title: t('本链没有这个跨链件。', 'This chain has no such packet.'),
    });
  }
  const journey = journeyOf(proven);
  if (journey.waits) every(5000, redraw);
  const there = () => chainName(proven.chains, journey.other);
  const theirs = (/** @type {string} */ id) => joined([there(), h('code', id)]);
  return [
    ageWarning([proven.proof]),
    heading({
      above: joined([packetTitle(journey), typeInWords(journey.messageType)]),
      ...verdict(journey, there), actions: contentButton(journey),
    }),
    columns(
      section(t('经过', 'Its way'), proofBadge(proven.proof),
        h('ol.timeline', way(journey, proven, there).reverse(), await originStep(journey)),
        note(proven.chains[journey.other]
          ? t('本链核对过对方的步骤，本浏览器核对过本链。',
            "This chain checked the other side's steps, and this browser checked this chain.")
          : t('对方没有链，它的步骤是网关所述。',
            "The other side has no chain: its steps are only reported by the gateway."))),
      section(t('内容', 'Facts'), null, pairs([
        ...await relatedRows(journey), [word('purpose'), purposeOf(journey.purpose)],
        [t('发件方', 'Sender'), (journey.isSent ? member : theirs)(journey.sender)],
        [t('收件方', 'Recipient'), (journey.isSent ? theirs : member)(journey.recipient)],
        [t('期限', 'Due by'), time(journey.timeoutMs)],
        [t('通道与序号', 'Channel and number'), h('code', name)],
      ]))),
  ];
}
