// The strip of the paper form for a claim or a batch: every stage, done or still to come.

import { h } from '../dom.js';
import { member } from '../kinds.js';
import { badge } from '../parts.js';
import { operatorOf } from '../timeline.js';
import { us } from '../typed.js';
import { duration, t, time } from '../words.js';

/**
 * @typedef {import('./work.js').Proven<'claim' | 'fund'>} Proven
 * @typedef {{ title: string, post: string, ends: string[] }} Stage
 */

/**
 * The time of the last event that moved a record on.
 * @param {{ events: any[] }} record
 */
export const waitingSince = ({ events }) => [...events].reverse().find(({ operation }) =>
  !['use', 'hit', 'addReader', 'send', 'acknowledge'].includes(operation))?.timeMs;

/**
 * @param {Proven} record
 * @param {Stage[]} stages
 * @param {number} current The stage that is due, or -1 if none is.
 * @param {boolean} isMine
 */
export function stageStrip(record, stages, current, isMine) {
  const { events, kind, proof } = record;
  // After a return the form is filled in anew.
  const since = events.slice(events.map(({ operation }) => operation).lastIndexOf('return') + 1);
  const cells = stages.map(({ title, post, ends }, index) => {
    const event = [...since].reverse().find(({ operation }) => ends.includes(operation));
    /** @type {(tone: string, name: unknown, ...below: unknown[]) => Element} */
    const cell = (tone, name, ...below) =>
      h(`li.${tone}`, h('small', title), h('strong', name), below);
    if (index === current && isMine) {
      return cell('yours', post + t('（您）', ' (you)'), h('small', t('现在由您办理', 'It is your turn')));
    }
    if (index === current) {
      const waited = duration(proof.timeMs - waitingSince(record));
      return cell('wait', post, h('small', t(`已等 ${waited}`, `Waiting for ${waited}`)));
    }
    if (!event || (current >= 0 && index > current)) return cell('later', post);
    const name = us.titles[event.actor] ? h('bdi', us.titles[event.actor]) : member(event.actor);
    return cell('', name, h('small', operatorOf(kind, event)), h('small', time(event.timeMs)),
      record.isReported ? badge('reported', t('工作台记载', 'As the desk reports')) : badge('proven'));
  });
  return h('ol.eyes.stages', { 'aria-label': t('经手', 'Who handled it') }, cells);
}
