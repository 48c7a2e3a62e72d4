// Proves a bundle's items against its header, which is proven (P2 to P6).

import { equal, integer, ZERO } from './bytes.js';
import { check, NotProven } from './errors.js';
import { decodeRecord, readEvent, readItem, readReceipt } from './messages.js';
import { Domain, hash } from './suites.js';
import { checkConsistency, checkInclusion, indexKey, indexRoot, indexSides } from './trees.js';
import { decode, sized } from './wire.js';

const [EVENT, RECEIPT] = [1, 2];
const PROVERS = {
  value: proveValue, absence: proveAbsence, trail: proveTrail, log: proveRecord,
  consistency: proveConsistency,
};

/** Items that fail in today's format count in the legacy one, if they show it (P11). */
export async function proveInAnyFormat(trusted, items, legacy) {
  try {
    return { facts: await proveItems({ ...trusted, legacy }, items), legacy };
  } catch (error) {
    if (legacy || !(error instanceof NotProven)) throw error;
    const older = { ...trusted, legacy: true, hasShownLegacy: false };
    const facts = await proveItems(older, items).catch((other) => {
      throw older.hasShownLegacy ? other : error;
    });
    if (!older.hasShownLegacy) throw error;
    return { facts, legacy: true };
  }
}

/** Returns the facts of encoded items; `trusted` has the suite, the epochs and the header. */
export async function proveItems(trusted, items) {
  const facts = [];
  for (const encoded of items) {
    const item = decode(encoded, readItem);
    if (item.kind === 'page') {
      check(facts.at(-1)?.kind === 'trail', 'malformed', 'a page has no trail');
      await takePage(trusted, facts.at(-1), item.events);
    } else {
      facts.push(await PROVERS[item.kind](trusted, item));
    }
  }
  for (const fact of facts) if (fact.kind === 'trail') fact.events.reverse();
  return facts;
}

const readLeaf = (encoded) => ({
  sequence: integer(encoded.subarray(0, 8)), position: integer(encoded.subarray(8, 16)),
  head: encoded.subarray(16, 48), valueDigest: encoded.subarray(48, 80),
});

function readLegacyLeaf({ leaf, closed, closedDigest }) {
  const isLegacy = leaf.length !== 80 && closed.length + closedDigest.length === 0;
  check(isLegacy, 'malformed', 'a value is not in the legacy format');
  return decode(leaf, (r) => ({
    sequence: r.uint64(1), head: r.digest(2), valueDigest: r.digest(3), position: r.uint64(4),
  }));
}

async function proveValue(trusted, proof) {
  const { suite, header, legacy } = trusted;
  const { namespace, key, value } = proof;
  check(!proof.other, 'malformed', "a value's path has a leaf of its own");
  const place = await indexKey(suite, namespace, key, legacy);
  const digest = await hash(suite, Domain.indexLeaf, proof.leaf);
  const node = await hash(suite, Domain.indexLeafNode, place, digest);
  const isThere = equal(await indexRoot(suite, place, node, proof.path), header.executed.indexRoot);
  check(isThere, 'notInIndex', `'${namespace}/${key}' is not in the index as claimed`);
  const leaf = legacy ? readLegacyLeaf(proof) : readLeaf(sized(proof.leaf, 80));
  if (legacy) trusted.hasShownLegacy = true;
  check(leaf.sequence + 1n < 1n << 64n, 'malformed', 'a leaf has too many events');
  let { closed, closedDigest } = proof;
  if (closedDigest.length > 0) {
    check(closed.length === 0, 'malformed', 'a closed part comes with its digest');
    check(!equal(sized(closedDigest, 32), ZERO), 'malformed', 'a closed digest is zero');
    closed = null;
  } else if (!legacy) {
    closedDigest = closed.length > 0 ? await hash(suite, Domain.closedPart, place, closed) : ZERO;
  }
  const isSame = equal(await hash(suite, Domain.value, closedDigest, value), leaf.valueDigest);
  check(isSame, 'wrongValue', `'${namespace}/${key}' has another value on the ledger`);
  return { kind: 'value', namespace, key, leaf, value, closed };
}

async function proveAbsence(trusted, proof) {
  const [{ suite, legacy }, { namespace, key }] = [trusted, proof];
  const isAbsent = await lacks(trusted, await indexKey(suite, namespace, key, legacy), proof);
  check(isAbsent, 'absenceNotShown', `'${namespace}/${key}' may exist`);
  if (legacy) {
    // Every state of today's format has the settings under this key.
    const settings = await indexKey(suite, 'governance.settings', 'current');
    trusted.hasShownLegacy ||= await lacks(trusted, settings, proof);
  }
  return { kind: 'absence', namespace, key };
}

async function lacks({ suite, header }, place, { path, other }) {
  let node = ZERO;
  if (other) {
    const isBeside = equal(indexSides(other.place, path), indexSides(place, path));
    if (equal(other.place, place) || !isBeside) return false;
    node = await hash(suite, Domain.indexLeafNode, other.place, other.digest);
  }
  return equal(await indexRoot(suite, place, node, path), header.executed.indexRoot);
}

async function proveTrail(trusted, proof) {
  const current = await proveValue(trusted, proof.current);
  const trail = { kind: 'trail', current, events: [], complete: false };
  await takePage(trusted, trail, proof.events);
  const [newest, count] = [trail.events[0], BigInt(proof.events.length) + proof.earlier];
  const [fault, name] = ['brokenTrail', `the trail of '${current.namespace}/${current.key}'`];
  check(count - 1n === current.leaf.sequence, fault, `${name} does not have ${count} events`);
  check(equal(newest.valueDigest, current.leaf.valueDigest), fault, `${name} has another value`);
  return trail;
}

/** A trail grows backwards, as each event names the one before; `proveItems` turns it round. */
async function takePage({ suite }, trail, page) {
  const { current, events } = trail;
  const fault = 'brokenTrail';
  check(page.length > 0, fault, 'a page has no events');
  for (const { encoded, event } of page.reverse()) {
    const sequence = current.leaf.sequence - BigInt(events.length);
    const named = events.at(-1)?.previous ?? current.leaf.head;
    const name = `event ${sequence} of '${current.namespace}/${current.key}'`;
    const digest = await hash(suite, Domain.event, encoded);
    check(equal(digest, named), fault, `${name} is not the one on the ledger`);
    check(event.namespace === current.namespace, fault, `${name} has another namespace`);
    check(event.key === current.key, fault, `${name} has another key`);
    check(event.sequence === sequence, fault, `${name} has another sequence`);
    check(sequence !== 0n || equal(event.previous, ZERO), fault, `${name} names one before it`);
    events.push(event);
    trail.complete = sequence === 0n;
  }
}

async function proveRecord({ suite, header }, { type, record, position, path }) {
  check(type === EVENT || type === RECEIPT, 'malformed', `a record is of kind ${type}`);
  const digest = await hash(suite, type === EVENT ? Domain.event : Domain.receipt, record);
  const leaf = await hash(suite, Domain.logLeaf, [type], digest);
  await checkInclusion(suite, header.executed, leaf, position, path);
  return type === EVENT
    ? { kind: 'event', position, event: decodeRecord(record, readEvent) }
    : { kind: 'receipt', position, receipt: decodeRecord(record, readReceipt) };
}

async function proveConsistency({ suite, epochs, header }, proof) {
  const isProvenOnce = !proof.older.certificate || proof.descendants.length === 0;
  check(isProvenOnce, 'malformed', 'a header is proven twice');
  const older = await epochs.prove([proof.older, ...proof.descendants]);
  const isOlder = older.height <= header.height;
  check(isOlder, 'notConsistent', `header ${older.height} is newer than the bundle's`);
  await checkConsistency(suite, older.executed, header.executed, proof.path);
  return { kind: 'consistency', older };
}
