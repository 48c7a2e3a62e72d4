// The messages of proof.proto and ledger.proto. Reading one checks its form only.

import { equal, hex, utf8 } from './bytes.js';
import { check, NotProven } from './errors.js';
import { decode, sized } from './wire.js';

export const VALIDATORS_MAX = 31;
const DESCENDANTS_MAX = 999;
const LINKS_MAX = 10_000;
const NAME_BYTES_MAX = 128;
const RECORD_BYTES_MAX = 256 * 1024;
const SIBLINGS_MAX = 256;
const CONTROL = new RegExp(
  '[\x00-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff'
  + '\ufff9-\ufffb\u{e0000}-\u{e0fff}]', 'u');

/** Items and links stay encoded, so that the first bad one ends the work. */
export function readBundle(r, itemsMax) {
  check(r.uint32(1) === 1, 'malformed', 'this is not a bundle of format 1');
  const signed = r.message(2, readSigned);
  return { signed, items: r.list(3, itemsMax, 'tooLarge'), links: r.list(4, LINKS_MAX) };
}

export const readLink = (r) => ({
  last: r.message(1, readSigned),
  validators: r.list(2, VALIDATORS_MAX).map((record) => decode(record, readValidator)),
});

export function readHeader(r, { id, suiteNumber }) {
  check(r.uint32(1) === 1, 'malformed', "a header's format is not 1");
  const chainId = r.digest(2);
  // Before the suite, as another chain may have another one.
  if (!equal(chainId, id)) {
    const chain = hex(chainId);
    throw Object.assign(new NotProven('otherChain', `a header is of chain ${chain}`), { chain });
  }
  check(r.uint32(3) === suiteNumber, 'malformed', 'a header is of another suite');
  return {
    chainId, epoch: r.uint64(4), height: r.uint64(5), view: r.uint64(6), parent: r.digest(7),
    timeMs: r.uint64(8), batchesRoot: r.digest(9), executed: r.message(10, readExecuted),
    validatorSet: r.digest(11), nextValidatorSet: r.digest(12),
  };
}

export function readItem(r) {
  const item = r.optional(1, readValue) ?? r.optional(2, readAbsence) ?? r.optional(3, readTrail)
    ?? r.optional(4, readLog) ?? r.optional(5, readConsistency) ?? r.optional(6, readPage);
  check(item, 'malformed', 'an item has no proof');
  return item;
}

export function decodeRecord(data, read) {
  check(data.length <= RECORD_BYTES_MAX, 'malformed', `a record has ${data.length} bytes`);
  return decode(data, read);
}

export const readEvent = (r) => ({
  namespace: r.text(1), key: r.text(2), sequence: r.uint64(3), previous: r.digest(4),
  operation: r.text(5), valueDigest: r.digest(6), actor: r.text(7), transactionId: r.digest(8),
  callIndex: r.uint32(9), height: r.uint64(10), timeMs: r.uint64(11), details: r.bytes(12),
  origin: r.optional(13, (r) => ({ chainId: r.digest(1), transactionId: r.digest(2) })),
  previousPosition: r.uint64(14),
});

export function readReceipt(r) {
  const receipt = {
    transactionId: r.digest(1), callIndex: r.uint32(2), height: r.uint64(3), member: r.text(4),
    contract: r.text(5), method: r.text(6),
    success: r.optional(7, (r) => ({ events: r.uint32(1) })),
    refusal: r.optional(8, (r) => ({ code: r.text(1), field: r.text(2), value: r.text(3) })),
  };
  check(!receipt.success !== !receipt.refusal, 'malformed', 'a receipt must have one outcome');
  return receipt;
}

const readValidator = (r) => ({ name: r.text(1), key: r.bytes(2) });
const readSigned = (r) => ({ encoded: r.bytes(1), certificate: r.optional(2, readCertificate) });
const readExecuted = (r) => ({
  height: r.uint64(1), indexRoot: r.digest(2), logRoot: r.digest(3), logSize: r.uint64(4),
});

function readCertificate(r) {
  const subject = { epoch: r.uint64(1), view: r.uint64(2), parentView: r.uint64(3) };
  const block = r.digest(4);
  const signers = r.bytes(5); // Packed numbers below 128 take one byte each.
  const signatures = r.list(6, VALIDATORS_MAX).map((signature) => sized(signature, 64));
  check(signers.length === signatures.length, 'malformed', 'each signer needs one signature');
  const votes = Array.from(signers, (signer, index) => {
    check(signer < VALIDATORS_MAX, 'malformed', `no epoch has a validator ${signer}`);
    const before = signers[index - 1] ?? -1;
    check(before < signer, 'malformed', `signer ${signer} is repeated or out of order`);
    return { signer, signature: signatures[index] };
  });
  return { ...subject, block, votes };
}

const readValue = (r) => ({
  kind: 'value', ...readAsset(r), leaf: r.bytes(3), value: r.bytes(4),
  ...r.message(5, readIndexPath), closed: r.bytes(6), closedDigest: r.bytes(7),
});
const readAbsence = (r) => ({ kind: 'absence', ...readAsset(r), ...r.message(3, readIndexPath) });
const readTrail = (r) => ({
  kind: 'trail', current: r.message(1, readValue), events: readEvents(r, 2), earlier: r.uint64(3),
});
const readPage = (r) => ({ kind: 'page', events: readEvents(r, 1) });
const readLog = (r) => ({
  kind: 'log', type: r.uint32(1), record: r.bytes(2), position: r.uint64(3), path: readPath(r, 4),
});
const readConsistency = (r) => ({
  kind: 'consistency', older: r.message(1, readSigned), path: readPath(r, 2),
  descendants: r.list(3, DESCENDANTS_MAX).map((signed) => decode(signed, readSigned)),
});

const readPath = (r, number) => r.list(number, SIBLINGS_MAX).map((sibling) => sized(sibling, 32));
const readEvents = (r, number) =>
  Array.from(r.each(number), (encoded) => ({ encoded, event: decodeRecord(encoded, readEvent) }));

function readIndexPath(r) {
  const [path, place, digest] = [readPath(r, 1), r.bytes(2), r.bytes(3)];
  const hasLeaf = place.length + digest.length > 0;
  return { path, other: hasLeaf ? { place: sized(place, 32), digest: sized(digest, 32) } : null };
}

function readAsset(r) {
  const [namespace, key] = [r.text(1), r.text(2)];
  check(namespace, 'malformed', 'an asset has no namespace');
  for (const part of [namespace, key]) {
    check(utf8(part).length <= NAME_BYTES_MAX, 'malformed', 'a name is too long');
    // Absence can be proven of any name, also of one that looks like another when shown.
    check(!CONTROL.test(part), 'malformed', 'a name has control characters');
  }
  return { namespace, key };
}
