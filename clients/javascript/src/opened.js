// Checks the files that a desk has opened against their record (docs/spec/41-desk.md).

import { hex, unbase64 } from './bytes.js';
import { check } from './errors.js';
import { disclosed, linesOf, LIST, namesOf, opens, PARCEL } from './originals.js';
import { Domain, hash } from './suites.js';

/**
 * @typedef {import('./description.js').Fields} Fields
 * @typedef {import('./originals.js').Hashes} Hashes
 * @typedef {{ type: string, content: Uint8Array, proven: boolean, name: string | null }} File
 */

/**
 * @param {Hashes} hashes @param {{ kind: string, key: string, value: Fields }} record
 * @param {Fields[] | undefined} contents Of the version that was opened, if a proof has them.
 * @param {Fields} answer
 * @returns {Promise<File[]>}
 */
export async function checkedFiles(hashes, { kind, key, value: { head } }, contents, answer) {
  const sealed = contents ?? [];
  if (kind === 'publication') return publicFiles(hashes, sealed, answer.files);
  check(answer.files.length > 0, 'otherCommitment', 'the answer has no file');
  // A packet's content has the commitment of its packet, and no blinding.
  const isOfPacket = (head.origin && !head.origin.adopted) || head.copies.length > 0;
  const version = await disclosed(hashes, 0, sealed, linesOf(answer.digests ?? ''));
  const files = [];
  for (const [place, { type, name = null, blinding, ...file }] of answer.files.entries()) {
    const content = unbase64(file.content);
    const isMain = place === 0;
    const candidates = isMain ? sealed.slice(0, 1) : sealed.slice(1);
    const isListed = (await namesOf(hashes, content)(version)).includes(isMain ? '' : name);
    let proven = isListed;
    for (const one of candidates) proven ||= await opens(hashes, one, content, blinding ?? '');
    const canLackBlinding = isOfPacket || isUnlistedParcel(candidates, sealed);
    const isExcused = !contents || (canLackBlinding && blinding === undefined);
    check(proven || isExcused, 'otherCommitment', `file ${place + 1} is not the one that '${key}' records`);
    files.push({ type, content, proven, name: isListed || !proven ? name : null });
  }
  return files;
}

/**
 * A parcel has one commitment for all its files, and the main file may share it with others.
 * @type {(candidates: Fields[], contents: Fields[]) => boolean}
 */
const isUnlistedParcel = (candidates, contents) =>
  [...contents.slice(0, 1), ...candidates].some(({ schema }) => schema === PARCEL)
  && contents.every(({ schema }) => schema !== LIST);

/** @type {(hashes: Hashes, contents: Fields[], files: Fields[]) => Promise<File[]>} */
async function publicFiles(hashes, contents, files) {
  const found = files.map(({ type, content }) =>
    ({ type, content: unbase64(content), proven: true, name: null }));
  const digests = await Promise.all(found.map(async ({ content }) =>
    hex(await hash(hashes, Domain.attachment, content))));
  const areRecorded = digests.join() === contents.map(({ attachment }) => attachment).join();
  check(areRecorded, 'otherCommitment', 'these are not the files that were published');
  return found;
}
