// A record's proven events, newest first.

import { h, joined } from './dom.js';
import { inLine, member } from './kinds.js';
import { button, dialog, icon, message, recorded, section, table } from './parts.js';
import { decode, fieldsOf, isMessage } from './Proofs/schemas.js';
import { hex } from './verifier/src/bytes.js';
import { counted, DAY_MS, duration, happened, t, time } from './words.js';

export const REASON = 'yilian.authorisations.v1.Reason';
const COMMON_DETAILS = { use: REASON };
const STEP = 'yilian.records.v1.Step';
/** These repeat the heading, or hold a person's tag. */
const UNSAID = ['record', 'records', 'name', 'code', 'number', 'version', 'authorisation'];

// Events do not name the type of their details, so those of an unknown type stay unread.
function typeOf(kind, { operation, origin }) {
  if (origin) return null;
  const isPlain = kind.steps.some((step) => step.name === operation && step.arguments === STEP);
  return kind.details?.[operation] ?? (isPlain ? STEP : COMMON_DETAILS[operation]);
}

export function detailsOf(kind, event) {
  const type = typeOf(kind, event);
  const fields = fieldsOf(type).filter(({ name }) => !UNSAID.includes(name));
  return fields.length > 0 && inLine(fields, decode(type, event.details));
}

/** The staff number that an event names. That of a new version stands in its draft. */
export function operatorOf(kind, event) {
  const isDraft = !event.origin && ['put', 'update'].includes(event.operation);
  const type = isDraft ? kind.value.replace(/State$/, 'Put') : typeOf(kind, event);
  const details = isMessage(type) ? decode(type, event.details) : {};
  return recorded((details.draft ?? details).operator);
}

export function timeline(record) {
  const { kind, events, complete, isReported } = record;
  const grade = isReported ? 'reported' : 'proven';
  const entries = events.map((event, index) => {
    const pause = event.timeMs - (events[index - 1] ?? event).timeMs;
    const differs = kind.differs?.(event, record);
    return [
      h('li', h('time', time(event.timeMs)), icon(differs ? 'mismatch' : grade), h('div',
        h('strong', happened(event.operation, kind), differs && t('：不符', ': they differ')),
        h('small', joined([member(event.actor), event.origin && t('来自他链', 'from another chain')])),
        h('small', detailsOf(kind, event)))),
      pause >= DAY_MS && h('li.pause', h('div', h('small', duration(pause)))),
    ];
  });
  const title = t(`${events.length} 条原始事件`, counted(events.length, 'raw event'));
  const raw = () => dialog(title, table(
    [t('事件', 'Event'), t('区块', 'Block'), t('交易', 'Transaction')],
    events.map((event) => [
      `${event.sequence}\u00a0${event.operation}`, String(event.height),
      h('code', hex(event.transactionId)),
    ])));
  return section(t('轨迹', 'History'), button(title, raw, { key: 'E', look: 'plain' }),
    h('ol.timeline', entries.reverse()),
    isReported && message('wait', t('这些事件是工作台所述。证明里有调阅用途，只给保管岗和审计岗。',
      "These events are the desk's word: their proof has purposes, which your post does not see.")),
    !complete && message('wait', t('更早的事件不在这份证明里。', 'This proof lacks earlier events.')));
}
