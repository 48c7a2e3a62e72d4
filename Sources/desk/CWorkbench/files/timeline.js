// A record's proven history: one entry for each act, the newest first.

import { actorOf, actTitle, copyNotice, historyOf, isFolded, readersOf } from './actWords.js';
import { hasRole } from './api.js';
import { h, joined } from './dom.js';
import { inLine, member, personOf } from './kinds.js';
import { failureInWords, otherChainOf, packetAddress, typeInWords } from './messages.js';
import { blockLink, button, dialog, icon, link, message, recorded, section, table } from './parts.js';
import { decode, fieldOf, fieldsOf, isMessage } from './Proofs/schemas.js';
import { hex } from './verifier/src/bytes.js';
import { counted, DAY_MS, duration, t, time, word } from './words.js';

export const REASON = 'yilian.authorisations.v1.Reason';
const COMMON_DETAILS = {
  use: REASON, addReader: 'yilian.records.v1.AddReader',
  removeReader: 'yilian.records.v1.RemoveReader',
};
const STEP = 'yilian.records.v1.Step';
/** Events of methods that take files, and so are not among a kind's steps: their details. */
const FIRST_STEPS = { submit: 'Submit', generate: 'Generate', issue: 'Issue' };
/** These repeat the heading or a section, or hold a person's tag or keys. */
const UNSAID = ['record', 'records', 'name', 'code', 'number', 'version', 'authorisation', 'keys',
  'codes', 'withdraws'];

// Events do not name the type of their details, so those of an unknown type stay unread.
function typeOf(kind, { operation, origin }) {
  if (origin) return null;
  const isPlain = kind.steps.some((step) => step.name === operation && step.arguments === STEP);
  return kind.details?.[operation] ?? (isPlain ? STEP : COMMON_DETAILS[operation]);
}

/** The details of an event. Its operator is left to the caller if `isOperatorSaid`, as is `said`. */
export function detailsOf(kind, event, isOperatorSaid = false, said = []) {
  const type = typeOf(kind, event);
  const fields = fieldsOf(type).filter(({ name }) => ![...UNSAID, ...said, 'operator'].includes(name));
  const operator = !isOperatorSaid && operatorOf(kind, event);
  const parts = joined([fields.length > 0 && inLine(fields, decode(type, event.details)),
    operator && [word('operator'), t('：', ': '), operator]]);
  return parts.length > 0 && parts;
}

/** The person whom an event names, in its details or in their draft. */
export function operatorOf(kind, event) {
  const { operation, origin, details, actor } = event;
  const isDraft = ['put', 'update'].includes(operation);
  const type = typeOf(kind, event) ?? kind.steps.find(({ name }) => name === operation)?.arguments
    ?? [FIRST_STEPS[operation], isDraft && 'Put', isDraft && 'Submit']
      .map((name) => name && kind.value.replace(/State$/, name)).find(isMessage);
  if (origin || !['operator', 'draft'].some((name) => fieldOf(type, name))) return '';
  try {
    const named = decode(type, details);
    return personOf((named.draft ?? named).operator, actor);
  } catch {
    return ''; // Another contract's event of the same name has other details.
  }
}

function deliveryLine({ channel, sequence, type, outcome, failure, event }) {
  const other = otherChainOf(channel);
  const [tone, words] = {
    // A shared record's trail gets no event for the answer, unless that is a refusal.
    sent: event.operation === 'share' ? ['', t(`已发往${other}`, `Sent to ${other}`)]
      : ['wait', t(`已发往${other}，等回执`, `Sent to ${other}; no answer yet`)],
    delivered: ['', t(`已同步${other}`, `Delivered to ${other}`)],
    refused: ['bad', t(`${other}没有收，已自动撤回`, `Not accepted by ${other}, and undone`)],
  }[outcome];
  const address = packetAddress({ key: `${channel}:${sequence}`, isSent: true });
  return h(`small.${tone}`, joined([
    seesPackets() ? link(address, words) : words, typeInWords(type),
    outcome === 'refused' && failureInWords(failure), time(event.timeMs),
  ]));
}

const seesPackets = () => ['clerk', 'keeper'].some(hasRole);

export const transactionLink = ({ transactionId }, ...text) =>
  link(`/transaction/${hex(transactionId)}`, text);

// An import makes an event for each 64 codes.
function isRepeat(kind, event, before) {
  if (!kind.repeats?.includes(event.operation) || event.operation !== before?.operation) return false;
  const [own, other] = [event, before].map((one) => decode(kind.details[one.operation], one.details));
  return event.actor === before.actor && own.operator === other.operator
    && event.timeMs - before.timeMs < 60_000 && own.codes.length > 0 && other.codes.length > 0;
}

/** What an act says beside its title and who did it. */
function particulars(kind, act) {
  const [first] = act.events;
  const isOwn = first && !first.packet && !isFolded(act);
  const own = isOwn && detailsOf(kind, first.raw, true, ['amountFen']);
  const readers = act.act !== 'use' && readersOf(act);
  const isOfPosting = ['post', 'unpost', 'reportPayment'].includes(act.act);
  const voucher = isOfPosting && act.reference
    && [word('postingId'), t('：', ': '), recorded(act.reference)];
  const type = act.act === 'receive' && first.packet && typeInWords(first.packet.messageType);
  const red = act.act === 'reverse' && act.reference && recorded(act.reference);
  return own || joined([readers.length > 0 && readers, voucher, type, red]);
}

function entry(record, act) {
  const { kind, isReported } = record;
  const first = act.events[0]?.raw;
  const dated = isFolded(act) ? act.events.at(-1).raw : first;
  const differs = first && kind.differs?.(first, record);
  const grade = isReported ? 'reported' : 'proven';
  const operator = first && !act.from && !isFolded(act) && operatorOf(kind, first);
  return h('li', h('time', dated ? transactionLink(dated, time(act.timeMs)) : time(act.timeMs)),
    icon(differs ? 'mismatch' : grade), h('div',
      h('strong', actTitle(act, kind), differs && t('：不符', ': they differ')),
      h('small', joined([actorOf(act), operator, first?.origin && t('来自前身链', 'from its predecessor')])),
      h('small', particulars(kind, act)), act.deliveries.map(deliveryLine)));
}

export function timeline(record) {
  const { kind, events, complete, isReported } = record;
  const shown = events.filter((event, index) => !isRepeat(kind, event, events[index - 1]));
  const entries = historyOf({ ...record, events: shown }).map((act, index, acts) => {
    const pause = act.timeMs - (acts[index - 1] ?? act).timeMs;
    return [entry(record, act), pause >= DAY_MS && h('li.pause', h('div', h('small', duration(pause))))];
  });
  const title = t(`${events.length} 条原始事件`, counted(events.length, 'raw event'));
  const raw = () => dialog(title, table(
    [t('事件', 'Event'), t('区块', 'Block'), t('交易', 'Transaction'), t('内容', 'Details')],
    events.map((event) => [
      h('code', `${event.sequence}\u00a0${event.operation}`), blockLink(event.height),
      transactionLink(event, h('code', hex(event.transactionId))),
      joined([member(event.actor), time(event.timeMs), detailsOf(kind, event)]),
    ])));
  return section(t('轨迹', 'History'), button(title, raw, { key: 'E', look: 'plain' }),
    copyNotice(record), h('ol.timeline', entries.reverse()),
    isReported && message('wait', t('这些事件是工作台所述。证明里有调阅用途，只给保管岗和审计岗。',
      "These events are unverified: their proof has purposes, which your position does not see.")),
    !complete && message('wait', t('更早的事件不在这份证明里。', 'This proof lacks earlier events.')));
}
