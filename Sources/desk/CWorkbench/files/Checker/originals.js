// Compares dropped files with every version of a proven record (docs/spec/30-archives.md, F7).

import { chain } from '../Proofs/ledger.js';
import * as originals from '../verifier/src/originals.js';
import { trailOf } from '../verifier/src/records.js';

/** The ledger holds no larger file. */
const CONTENT_BYTES_MAX = 2 << 20;
/** A browser hashes a file in its memory. `yilian verify` takes any size. */
const HASHED_BYTES_MAX = 256 << 20;

/**
 * @typedef {{ name: string, size?: number, digest?: string }} Listed
 * @typedef {{ number: number, list: { main: string, documents: Listed[] } | null }} Version
 * @typedef {{ versions: Version[], isCovered: boolean }} Known
 * @typedef {{ name: string, verdict: 'original' | 'foreign' | 'notComparable' | 'tooLarge' | 'misnamed',
 *   versions: number[], document?: string }} Finding
 */

const hashes = () => /** @type {any} */ (chain.verifier).hashes;

/**
 * @param {any} record @param {string[]} lines Of `digests.txt` or `blindings.txt`.
 * @returns {Promise<Known>}
 */
export const knownOf = ({ kind, value, events, complete }, lines) =>
  originals.knownOf(hashes(), { value, complete, trail: trailOf(kind.name, events) }, lines.join('\n'));

/** @param {Known} known @param {Blob} file @param {string} name @returns {Promise<Finding>} */
export async function compare(known, file, name) {
  const { versions, isCovered } = known;
  const hasSize = versions.some(({ list }) => list?.documents.some(({ size }) => size === file.size));
  if (!hasSize && file.size > CONTENT_BYTES_MAX) {
    return { name, verdict: isCovered ? 'foreign' : 'notComparable', versions: [] };
  }
  if (file.size > HASHED_BYTES_MAX) return { name, verdict: 'tooLarge', versions: [] };
  const content = new Uint8Array(await file.arrayBuffer());
  return { name, ...await originals.compare(hashes(), known, content, name) };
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
