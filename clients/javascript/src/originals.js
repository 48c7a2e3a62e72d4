// Compares files with the versions of a proven record (docs/spec/30-archives.md, F7).

import { bigEndian, hex, join, unbase64, unhex } from './bytes.js';
import { Domain } from './suites.js';

export const PARCEL = 3;
export const LIST = 34;
/** Of SM3 and of SHA-256. */
const BLOCK_BYTES = 64;

/**
 * @typedef {import('./description.js').Fields} Fields
 * @typedef {(message: Uint8Array) => Uint8Array | Promise<Uint8Array>} Digest
 * @typedef {{ digest: Digest, suites: Fields }} Hashes The chain's own hash function, and all suites.
 * @typedef {{ name: string, size?: number, digest?: string }} Listed
 * @typedef {{ number: number, list: { main: string, documents: Listed[] } | null,
 *   blindings: [Fields, string][], isCovered: boolean }} Version
 * @typedef {{ versions: Version[], isCovered: boolean }} Known
 * @typedef {{ verdict: string, versions: number[], document: string | null, newest: boolean }} Finding
 */

/** @type {(digests: string) => string[][]} */
export const linesOf = (digests) =>
  digests.split('\n').map((line) => line.trim()).filter(Boolean).map((line) => line.split(/\s+/));

/**
 * Whether a record's content commits to these bytes (docs/spec/10-sealing.md, C2). The HMAC is that
 * of RFC 2104: browsers have none with SM3.
 * @type {(hashes: Hashes, sealed: Fields, content: Uint8Array, blinding: string) => Promise<boolean>}
 */
export async function opens({ digest }, { schema, commitment }, content, blinding) {
  if (!/^[\da-f]{64}$/i.test(blinding)) return false;
  const key = unhex(blinding);
  const padded = (/** @type {number} */ mask) =>
    Uint8Array.from({ length: BLOCK_BYTES }, (_, at) => key[at] ^ mask);
  const inner = await digest(join(padded(0x36), [Domain.sealing, 1], bigEndian(schema, 4), content));
  return hex(await digest(join(padded(0x5c), inner))) === commitment;
}

/** @type {(hashes: Hashes, sealed: Fields, words: string[]) => Promise<Version['list']>} */
async function provenList(hashes, sealed, [, blinding, encoded = '']) {
  try {
    const text = unbase64(encoded);
    if (!await opens(hashes, sealed, text, blinding)) return null;
    return JSON.parse(new TextDecoder().decode(text));
  } catch {
    return null;
  }
}

/**
 * One version of a record, as far as the disclosed values reveal it.
 * @type {(hashes: Hashes, number: number, contents: Fields[], lines: string[][]) => Promise<Version>}
 */
export async function disclosed(hashes, number, contents, lines) {
  /** @type {Version} */
  const version = { number, list: null, blindings: [], isCovered: false };
  const bare = lines.filter((words) => words.length === 1).flat();
  const areBareEnough = bare.length === lines.length && bare.length >= contents.length;
  let uncovered = contents.length;
  for (const content of contents.filter(({ schema }) => schema !== PARCEL)) {
    const named = lines.filter((words) => words.length > 1 && words[0] === content.commitment);
    if (content.schema === LIST) {
      for (const words of named) version.list ??= await provenList(hashes, content, words);
      continue;
    }
    for (const blinding of [...named.map((words) => words[1]), ...bare]) {
      version.blindings.push([content, blinding]);
    }
    if (named.length > 0 || areBareEnough) uncovered -= 1;
  }
  version.isCovered = version.list !== null || uncovered === 0;
  return version;
}

/**
 * Gives the names that a version's list has for a file; the main file has the empty name.
 * @type {(hashes: Hashes, content: Uint8Array) => (version: Version) => Promise<string[]>}
 */
export function namesOf({ suites }, content) {
  const digests = new Map();
  return async ({ list }) => {
    // A copy's list has the digests of its origin's suite.
    const algorithm = list?.main.split(':')[0];
    const suite = algorithm === 'SM3' ? suites.sm : suites.intl ?? suites.nist;
    if (!list) return [];
    if (!suite) throw new TypeError(`the documents have digests of ${algorithm}: pass its suite`);
    if (!digests.has(algorithm)) digests.set(algorithm, hex(await suite.digest(content)));
    const digest = `${algorithm}:${digests.get(algorithm)}`;
    const listed = list.documents.filter((one) => one.digest === digest).map(({ name }) => name);
    return digest === list.main ? ['', ...listed] : listed;
  };
}

/**
 * The contents by version, the newest last, and whether these are all versions.
 * @param {{ value: Fields, trail: Fields[], complete?: boolean }} record
 */
export function versionsOf({ value: { head }, trail, complete }) {
  const start = trail.map(({ operation }) => operation).lastIndexOf('put');
  /** @type {Map<number, Fields[]>} */
  const contents = new Map();
  for (const { operation, details } of trail.slice(Math.max(0, start))) {
    if (!details?.draft || !['put', 'update'].includes(operation)) continue;
    const former = operation === 'put' ? head.after : details.draft.version;
    contents.set(former + 1, details.draft.contents);
  }
  const isWhole = start >= 0 || (complete && contents.size === 0);
  const hasAll = head.version <= head.after + 1 || Boolean(isWhole && !head.origin);
  contents.set([...contents.keys()].at(-1) ?? head.version, head.contents);
  return { contents, hasAll };
}

/**
 * The versions of a record, with what the lines of `digests.txt` or `blindings.txt` disclose.
 * @type {(hashes: Hashes, record: any, digests: string) => Promise<Known>}
 */
export async function knownOf(hashes, record, digests) {
  const lines = linesOf(digests);
  const named = lines.filter((words) => words.length > 1);
  const { contents, hasAll } = versionsOf(record);
  // Bare blindings are those of the newest version.
  const versions = await Promise.all([...contents].map(([number, sealed], place) =>
    disclosed(hashes, number, sealed, place === contents.size - 1 ? lines : named)));
  // A line of another commitment is of a version that came after the proof.
  const commitments = new Set([...contents.values()].flat().map(({ commitment }) => commitment));
  const isCurrent = named.every(([commitment]) => commitments.has(commitment));
  return { versions, isCovered: hasAll && isCurrent && versions.every((one) => one.isCovered) };
}

/** @type {(hashes: Hashes, known: Known, content: Uint8Array, name: string) => Promise<Finding>} */
export async function compare(hashes, { versions, isCovered }, content, name) {
  /** @type {Finding} */
  const finding = {
    verdict: isCovered ? 'foreign' : 'notComparable', versions: [], document: null, newest: false,
  };
  const fileName = (/** @type {string} */ path) => path.split(/[/\\]/).at(-1);
  const isNamedSo = (/** @type {string} */ path) => fileName(path) === fileName(name);
  const namesIn = namesOf(hashes, content);
  let isRightlyNamed = false;
  let isNameTaken = false;
  for (const version of versions) {
    const names = await namesIn(version);
    let isThere = names.length > 0;
    for (const [sealed, blinding] of version.blindings) {
      isThere ||= await opens(hashes, sealed, content, blinding);
    }
    if (!isThere) continue;
    finding.verdict = 'original';
    finding.versions.push(version.number);
    finding.newest = version === versions.at(-1);
    finding.document = names.find(isNamedSo) ?? names[0] ?? null;
    isRightlyNamed ||= names.some(isNamedSo);
    isNameTaken ||= Boolean(version.list?.documents.some((one) => isNamedSo(one.name)));
  }
  const isMisnamed = finding.document && isNameTaken && !isRightlyNamed;
  return isMisnamed ? { ...finding, verdict: 'misnamed' } : finding;
}
