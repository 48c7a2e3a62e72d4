// A record's proven events, newest first.

import { hasRole } from './api.js';
import { h, joined } from './dom.js';
import { inLine, member, personOf } from './kinds.js';
import { failureInWords, otherChainOf, packetAddress, packetOf, typeInWords } from './messages.js';
import { blockLink, button, dialog, icon, link, message, section, table } from './parts.js';
import { decode, fieldOf, fieldsOf, isMessage } from './Proofs/schemas.js';
import { hex } from './verifier/src/bytes.js';
import { counted, DAY_MS, duration, happened, t, time, word } from './words.js';

export const REASON = 'yilian.authorisations.v1.Reason';
const COMMON_DETAILS = {
  use: REASON, addReader: 'yilian.records.v1.AddReader',
  removeReader: 'yilian.records.v1.RemoveReader',
};
const STEP = 'yilian.records.v1.Step';
const OF_PACKETS = ['send', 'acknowledge', 'compensate'];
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

/** The details of an event. Its operator is left to the caller if `isOperatorSaid`. */
export function detailsOf(kind, event, isOperatorSaid = false) {
  const type = typeOf(kind, event);
  const fields = fieldsOf(type).filter(({ name }) => ![...UNSAID, 'operator'].includes(name));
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

/** Each event with the packets that left after it, as far as each has come. */
function folded(events) {
  const [steps, packets] = [[], new Map()];
  for (const event of events) {
    const packet = steps.length > 0 && OF_PACKETS.includes(event.operation) && packetOf(event);
    if (!packet) steps.push({ event, packets: [] });
    else if (packets.has(packet.key)) Object.assign(packets.get(packet.key), { packet, event });
    else steps.at(-1).packets.push(packets.set(packet.key, { packet, event }).get(packet.key));
  }
  return steps;
}

function packetLine({ packet, event }) {
  const other = otherChainOf(packet.channel);
  const [tone, words] = {
    send: ['wait', t(`已发往${other}，等回执`, `Sent to ${other}; no answer yet`)],
    acknowledge: ['', t(`已同步${other}`, `Delivered to ${other}`)],
    compensate: ['bad', t(`${other}没有收，已自动撤回`, `Not accepted by ${other}, and undone`)],
  }[event.operation];
  return h(`small.${tone}`, joined([
    seesPackets() ? link(packetAddress({ ...packet, isSent: true }), words) : words,
    packet.type && typeInWords(packet.type), packet.failure && failureInWords(packet.failure),
    time(event.timeMs),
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

export function timeline(record) {
  const { kind, events, complete, isReported } = record;
  const grade = isReported ? 'reported' : 'proven';
  const shown = events.filter((event, index) => !isRepeat(kind, event, events[index - 1]));
  const entries = folded(shown).map(({ event, packets }, index, steps) => {
    const pause = event.timeMs - (steps[index - 1]?.event ?? event).timeMs;
    const differs = kind.differs?.(event, record);
    const arrived = event.origin && event.operation === 'receive' && packetOf(event);
    const origin = arrived ? otherChainOf(arrived.channel) : t('他链', 'another chain');
    return [
      h('li', h('time', transactionLink(event, time(event.timeMs))),
        icon(differs ? 'mismatch' : grade), h('div',
          h('strong', happened(event.operation, kind), differs && t('：不符', ': they differ')),
          h('small', joined([member(event.actor), operatorOf(kind, event),
            event.origin && t(`来自${origin}`, `from ${origin}`),
            arrived?.type && typeInWords(arrived.type)])),
          h('small', detailsOf(kind, event, true)), packets.map(packetLine))),
      pause >= DAY_MS && h('li.pause', h('div', h('small', duration(pause)))),
    ];
  });
  const title = t(`${events.length} 条原始事件`, counted(events.length, 'raw event'));
  const raw = () => dialog(title, table(
    [t('事件', 'Event'), t('区块', 'Block'), t('交易', 'Transaction')],
    events.map((event) => [
      h('code', `${event.sequence}\u00a0${event.operation}`), blockLink(event.height),
      transactionLink(event, h('code', hex(event.transactionId))),
    ])));
  return section(t('轨迹', 'History'), button(title, raw, { key: 'E', look: 'plain' }),
    h('ol.timeline', entries.reverse()),
    isReported && message('wait', t('这些事件是工作台所述。证明里有调阅用途，只给保管岗和审计岗。',
      "These events are unverified: their proof has purposes, which your position does not see.")),
    !complete && message('wait', t('更早的事件不在这份证明里。', 'This proof lacks earlier events.')));
}
