// The strip of the paper form: who has handled a record, and whose turn it is.

import { h, joined } from './dom.js';
import { member } from './kinds.js';
import { badge } from './parts.js';
import { offers } from './steps.js';
import { operatorOf } from './timeline.js';
import { happened, listed, stepWord, t, time, word } from './words.js';

/** Statuses in which a record waits for somebody. In the others a step is possible, but not due. */
export const waitingIn = (kind) => kind.waiting ?? ['PROPOSED', 'REQUESTED'];

const cell = (tone, above, title, ...below) =>
  h(`li.${tone}`, h('small', above), h('strong', title), below);

function turn(step, record) {
  const name = stepWord(step, record.kind);
  const post = listed(step.roles.map((role) => word(role)));
  if (record.turn.hasHandled) {
    return cell('wait', name, post, h('small', t(
      '本岗位已经办这一件，须由另一岗位办理。', 'This member handled it; another one must take this step.')));
  }
  if (!offers(record, step.name)) {
    const since = time(record.events.at(-1).timeMs);
    return cell('wait', name, post,
      h('small', t(`${since} 起等候`, `Waiting since ${since}`)));
  }
  return cell('yours', name, post + t('（您）', ' (you)'),
    h('small', t('本岗位没有经手过，可以办理。', 'Your position has not handled it, so you may.')));
}

/** Nothing unless a second member is due, or has acted on the present version. */
export function fourEyes(record) {
  const { kind, value, events } = record;
  const stepOf = ({ operation }) => kind.steps.find((step) => step.name === operation && step.to);
  const start = Math.max(0, events
    .map(({ operation }) => ['put', 'update', 'propose'].includes(operation)).lastIndexOf(true));
  const taken = events.slice(start).filter((event, index) => index === 0 || stepOf(event));
  const status = kind.waitsAs?.(record) ?? value.status;
  const due = waitingIn(kind).includes(status)
    && kind.steps.find((step) => step.needsAnother && step.from.includes(status));
  if (!due && !taken.some((event) => stepOf(event)?.needsAnother)) return null;
  return h('ol.eyes', { 'aria-label': t('经手', 'Who handled it') },
    taken.map((event) => cell('', happened(event.operation, kind), member(event.actor),
      h('small', joined([operatorOf(kind, event), time(event.timeMs)])),
      record.isReported ? badge('reported', t('工作台记载', 'As the desk reports')) : badge('proven'))),
    due && turn(due, record));
}
