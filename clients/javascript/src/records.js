// A proven record as a program reads it (docs/spec/41-desk.md, "Client libraries").

import { readDetails, readValue } from './description.js';
import { NotProven } from './errors.js';
import { hasEnded, moneyOf } from './money.js';

/** @typedef {import('./description.js').Fields} Fields */

const ENDED = ['ANNULLED', 'REVOKED', 'WITHDRAWN', 'REFUSED'];
const QUALITIES = ['authentic', 'complete', 'usable', 'secure'];

/** @type {(kind: string, value: Fields, nowMs: bigint) => string[]} */
function warningsOf(kind, value, nowMs) {
  if (kind === 'invoice') {
    if (hasEnded(value)) return ['ended'];
    return value.hold?.expiresMs > nowMs || value.use?.lockedUntilMs > nowMs ? ['locked'] : [];
  }
  const warnings = ENDED.includes(value.status) ? ['ended'] : [];
  const check = kind === 'archive' && value.checks.at(-1);
  if (check && !QUALITIES.every((quality) => check[quality])) warnings.push('checkFailed');
  return warnings;
}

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
    warnings: warningsOf(kind, value, header.timeMs),
  };
}
