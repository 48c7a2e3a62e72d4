// Compares files with every version of a proven record (docs/spec/30-archives.md, F7). As in
// OriginalComparison.swift.

import { fromBase64 } from '../api.js';
import { isOriginal } from '../Proofs/commitment.js';
import { suites } from '../Proofs/suites.js';
import { hex } from '../verifier/src/bytes.js';
import { draftOf } from './history.js';

const [PARCEL, LIST] = [3, 34];
/** The ledger holds no larger file. */
const CONTENT_BYTES_MAX = 2 << 20;
/** A browser hashes a file in its memory. `yilian verify` takes any size. */
const HASHED_BYTES_MAX = 256 << 20;

/**
 * @typedef {{ name: string, size?: number, digest?: string }} Listed
 * @typedef {{ number: number, list: { main: string, documents: Listed[] } | null,
 *   contents: { content: any, blinding: string }[], isCovered: boolean }} Version
 * @typedef {{ versions: Version[], isCovered: boolean }} Known
 * @typedef {{ name: string, verdict: 'original' | 'foreign' | 'notComparable' | 'tooLarge' | 'misnamed',
 *   versions: number[], document?: string }} Finding
 */

/** @type {(content: any, bytes: Uint8Array, blinding: string) => Promise<boolean>} */
const opens = (content, bytes, blinding) =>
  isOriginal({ value: { head: { contents: [content] } } }, bytes, blinding);

/** @param {any} content @param {string[]} words A line of `digests.txt`. */
async function provenList(content, [, blinding, encoded = '']) {
  try {
    const json = fromBase64(encoded);
    return await opens(content, json, blinding) ? JSON.parse(new TextDecoder().decode(json)) : null;
  } catch {
    return null;
  }
}

/** @param {number} number @param {any[]} contents @param {string[][]} lines */
async function versionOf(number, contents, lines) {
  /** @type {Version} */
  const version = { number, list: null, contents: [], isCovered: false };
  const bare = lines.filter((words) => words.length === 1).flat();
  const plain = contents.filter(({ schema }) => schema !== LIST);
  let uncovered = plain.length;
  for (const content of contents.filter(({ schema }) => schema !== PARCEL)) {
    const named = lines.filter((words) => words.length > 1 && words[0] === content.commitment);
    if (content.schema === LIST) {
      version.list = named.length > 0 ? await provenList(content, named[0]) : null;
      continue;
    }
    const blindings = [...named.map((words) => words[1]), ...bare];
    version.contents.push(...blindings.map((blinding) => ({ content, blinding })));
    if (named.length > 0 || (bare.length >= plain.length && bare.length === lines.length)) {
      uncovered -= 1;
    }
  }
  version.isCovered = Boolean(version.list) || (uncovered === 0 && plain.length === contents.length);
  return version;
}

/**
 * The versions of a record, with what the lines of a certificate disclose of each.
 * @param {any} record @param {string[]} text The lines of `digests.txt` or `blindings.txt`.
 * @returns {Promise<Known>}
 */
export async function knownOf({ value: { head }, events, complete }, text) {
  const lines = text.map((line) => line.trim().split(' '));
  const start = events.findLastIndex((/** @type {any} */ { operation }) => operation === 'put');
  /** @type {{ number: number, contents: any[] }[]} */
  const drafts = events.slice(Math.max(0, start)).flatMap((/** @type {any} */ event) => {
    const draft = draftOf(event);
    const number = (event.operation === 'put' ? head.after : draft?.version) + 1;
    return draft ? [{ number, contents: draft.contents }] : [];
  });
  const present = { number: drafts.at(-1)?.number ?? head.version, contents: head.contents };
  const versions = await Promise.all([...drafts.slice(0, -1), present]
    .map(({ number, contents }) => versionOf(number, contents, lines)));
  const isWhole = start >= 0 || (complete && events.length > 0 && drafts.length === 0);
  const hasAll = !(head.version > head.after + 1) || (isWhole && !head.origin);
  // Bare blindings are those of the present version alone.
  const isBare = versions.length > 1 && lines.every((words) => words.length === 1);
  return { versions, isCovered: hasAll && !isBare && versions.every((one) => one.isCovered) };
}

/** @param {Known} known @param {Blob} file @param {string} name @returns {Promise<Finding>} */
export async function compare({ versions, isCovered }, file, name) {
  /** @type {Finding} */
  const finding = { name, verdict: isCovered ? 'foreign' : 'notComparable', versions: [] };
  const hasSize = versions.some(({ list }) => list?.documents.some(({ size }) => size === file.size));
  if (!hasSize && file.size > CONTENT_BYTES_MAX) return finding;
  if (file.size > HASHED_BYTES_MAX) return { ...finding, verdict: 'tooLarge' };
  const bytes = new Uint8Array(await file.arrayBuffer());
  /** @type {Record<string, string>} */
  const digests = {};
  const isNamedSo = (/** @type {Listed} */ one) => one.name.split('/').pop() === name.split('/').pop();
  let [isRightlyNamed, hasOthersName] = [false, false];
  for (const { number, list, contents } of versions) {
    const [algorithm] = list?.main.split(':') ?? [];
    if (algorithm && !digests[algorithm]) {
      const { digest } = algorithm === 'SM3' ? suites.sm : suites.intl;
      digests[algorithm] = `${algorithm}:${hex(await digest(bytes))}`;
    }
    const listed = list?.documents.filter(({ digest }) => digest === digests[algorithm]) ?? [];
    let isThere = listed.length > 0 || Boolean(list && list.main === digests[algorithm]);
    for (const { content, blinding } of file.size > CONTENT_BYTES_MAX ? [] : contents) {
      isThere ||= await opens(content, bytes, blinding);
    }
    if (!isThere) continue;
    finding.verdict = 'original';
    finding.versions.push(number);
    finding.document = (listed.find(isNamedSo) ?? listed[0])?.name;
    isRightlyNamed ||= listed.some(isNamedSo);
    hasOthersName ||= listed.length > 0 && Boolean(list?.documents.some(isNamedSo));
  }
  return hasOthersName && !isRightlyNamed ? { ...finding, verdict: 'misnamed' } : finding;
}

/**
 * The version that has most of the files, and those of its documents that are not among them.
 * @param {Known} known @param {Finding[]} findings
 */
export function nearest({ versions }, findings) {
  const of = (/** @type {Version} */ { number }) =>
    findings.filter((one) => one.versions.includes(number));
  const version = versions.reduce((best, one) => (of(one).length >= of(best).length ? one : best));
  const documents = version.list?.documents ?? [];
  const digests = new Map(documents.map(({ name, digest }) => [name, digest]));
  // Two equal pages need two files.
  const spare = of(version).flatMap(({ document = '' }) => digests.get(document) ?? []);
  const missing = documents.filter(({ digest = '' }) => {
    const place = spare.indexOf(digest);
    if (place >= 0) spare.splice(place, 1);
    return place < 0;
  });
  return {
    number: version.number, isNewest: version === versions.at(-1),
    missing: missing.map(({ name }) => name),
  };
}
