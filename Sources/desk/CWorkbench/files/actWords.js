// The acts of a proven record in words, for its page and for the checker.

import { actsOf } from './acts.js';
import { joined } from './dom.js';
import { member } from './kinds.js';
import { otherChainOf } from './messages.js';
import { message, recorded } from './parts.js';
import { readDetails } from './verifier/src/description.js';
import { happened, t, yuan } from './words.js';

/** @typedef {import('./acts.js').Act} Act */

/**
 * Each event of an act has the record's own under `raw`.
 * @param {any} record
 */
export function historyOf({ kind, value, complete, events, proof }) {
  // The details of a legacy chain have other schemas.
  const kindName = proof?.legacy ? '' : kind.name;
  return actsOf({ kind: kindName, value, complete }, events.map((/** @type {any} */ raw) =>
    ({ ...raw, ...readDetails(kindName, raw), timeMs: Number(raw.timeMs), raw })));
}

/** Whether it stands for several acts of one sort, such as readings. */
export const isFolded = (/** @type {Act} */ { events, deliveries }) =>
  events.length > 1 && deliveries.length === 0;

/** @param {Act} act @param {any} kind */
export function actTitle(act, kind) {
  const { length } = act.events;
  return [
    happened(act.act, kind), isFolded(act) && t(` ${length}\u00a0次`, `, ${length}\u00a0times`),
    act.fen !== undefined && ` ${yuan(act.fen)}`, act.isUndone && t('（不生效）', ' (without effect)'),
  ];
}

/** @param {Act} act */
export const readersOf = ({ names }) => joined([...new Set(names)].map(member), t('、', ', '));

/**
 * A router only delivers what somebody did on another chain.
 * @param {Act} act
 */
export function actorOf(act) {
  if (act.act === 'use') return readersOf(act);
  if (!act.from) return member(act.actor);
  const chain = otherChainOf(act.from);
  return [t(`来自${chain}`, `from ${chain}`), act.unit && [' ', recorded(act.unit)]];
}

/** @param {any} record */
export function copyNotice({ kind, value }) {
  const { chain, channel } = value?.head?.origin ?? {};
  if (!chain) return null;
  const origin = [recorded(chain.slice(0, 8))];
  const other = otherChainOf(channel);
  const later = kind.name === 'invoice'
    ? t('此后的入账可能只记在那条链上。', 'Later postings may stand only there.')
    : t('此后的变化可能只记在那条链上。', 'Later changes may stand only there.');
  return message('', t(['这是链 ', origin, ` 上记录的副本，由${other}送来。`],
    ['This is a copy from chain ', origin, `, delivered by ${other}. `]), later);
}
