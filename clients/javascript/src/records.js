// A proven record as a program reads it (docs/spec/41-desk.md, "Client libraries").

import { readDetails, readValue } from './description.js';
import { NotProven } from './errors.js';
import { moneyOf } from './money.js';

/** @typedef {import('./description.js').Fields} Fields */

/** @type {(kind: string, events: any[]) => Fields[]} */
export const trailOf = (kind, events) => events.map((event) => {
  const { sequence, timeMs, operation, actor } = event;
  const { details, packet } = readDetails(kind, event);
  return { sequence, timeMs, operation, actor, details, packet };
});

/**
 * @param {import('./description.js').Description} description @param {string} kind
 * @param {{ fact: any, header: any, proof: Uint8Array, digests?: string | null }} proven
 */
export function readRecord(description, kind, { fact, header, proof, digests = null }) {
  const { current = fact, events = [], complete = false } = fact;
  const { key } = current;
  let value;
  try {
    value = readValue(description, kind, current.value);
  } catch {
    throw new NotProven('otherKind',
      `'${kind}/${key}' is proven, but its schemas do not fit it: use a later library`);
  }
  const { chain, channel } = value.head?.origin ?? {};
  return {
    key, value, events, complete, header, proof, kind, trail: trailOf(kind, events),
    money: moneyOf(kind, value), origin: chain ? { chain, channel } : null, digests,
  };
}
