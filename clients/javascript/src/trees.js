// Paths in the index and in the operation log (docs/spec/04-state.md).

import { EMPTY, equal, join, utf8 } from './bytes.js';
import { check } from './errors.js';
import { Domain, hash } from './suites.js';

const PUBLIC = /^(registry|governance|public)\.|^relay\.(client|epoch|header|channel|identity)$/;

/** Returns an asset's place in the index; public assets lie in the first half (S1). */
export async function indexKey(suite, namespace, key, legacy = false) {
  const encoded = utf8(namespace);
  const digest = await hash(suite, Domain.assetKey, [encoded.length], encoded, utf8(key));
  if (legacy) return digest;
  return join([PUBLIC.test(namespace) ? digest[0] & 0x7f : digest[0] | 0x80], digest.subarray(1));
}

/** Tells for each sibling, nearest first, whether it is on the left. */
export const indexSides = (place, path) =>
  path.map((_, bit) => ((place[bit >> 3] << bit % 8) & 0x80) !== 0).reverse();

export const indexRoot = (suite, place, node, path) =>
  climb(suite, Domain.indexNode, node, indexSides(place, path), path);

/** Checks that a state's log has the leaf (RFC 9162, 2.1.3.2). */
export async function checkInclusion(suite, state, leaf, position, path) {
  const [fault, reason] = ['notInLog', `the record is not in the log at position ${position}`];
  check(position < state.logSize, fault, reason);
  const sides = logSides(position, state.logSize - 1n);
  check(path.length === sides.length, fault, reason);
  check(equal(await climb(suite, Domain.logNode, leaf, sides, path), state.logRoot), fault, reason);
}

/** Checks that a state's log begins with the old one's (RFC 9162, 2.1.4.2). */
export async function checkConsistency(suite, old, state, path) {
  const fault = 'notConsistent';
  const reason =
    `the log of height ${state.height} does not begin with that of height ${old.height}`;
  check(old.logSize <= state.logSize, fault, reason);
  if (old.logSize === state.logSize || old.logSize === 0n) {
    const root = old.logSize === state.logSize ? state.logRoot : await suite.digest(EMPTY);
    check(path.length === 0, fault, reason);
    check(equal(old.logRoot, root), fault, reason);
    return;
  }
  // The path starts at the old log's last complete subtree, and omits it if that is the whole log.
  let [index, last] = [old.logSize - 1n, state.logSize - 1n];
  while (index & 1n) [index, last] = [index >> 1n, last >> 1n];
  const nodes = index ? path : [old.logRoot, ...path];
  const sides = logSides(index, last);
  check(nodes.length === sides.length + 1, fault, reason);
  const [start, ...siblings] = nodes;
  const lefts = siblings.filter((_, step) => sides[step]);
  const oldRoot = await climb(suite, Domain.logNode, start, sides.filter(Boolean), lefts);
  const newRoot = await climb(suite, Domain.logNode, start, sides, siblings);
  check(equal(oldRoot, old.logRoot), fault, reason);
  check(equal(newRoot, state.logRoot), fault, reason);
}

function logSides(index, last) {
  const sides = [];
  for (; last > 0n; index >>= 1n, last >>= 1n) {
    // The last node of a level has no sibling on its right.
    if (index & 1n || index !== last) sides.push((index & 1n) === 1n);
  }
  return sides;
}

async function climb(suite, domain, node, sides, path) {
  for (const [step, isLeft] of sides.entries()) {
    node = await hash(suite, domain, ...(isLeft ? [path[step], node] : [node, path[step]]));
  }
  return node;
}
