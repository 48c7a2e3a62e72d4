// Sends files to a kind's import, and notes what became of each.

import { call, Problem } from '../api.js';
import { t } from '../words.js';
import { pathOfFile } from './dropped.js';
import { zipOf } from './zip.js';

/**
 * @typedef {{ code?: string, field?: string, value?: string, remedy?: string }} Fault
 * @typedef {{ file: string, outcome: string, key?: string, fault?: Fault, notes?: string[] }} Row
 *   Beside the desk's outcomes there are `unknown`, for a lost answer, and `enclosure`.
 * @typedef {{ name: string, keepsFolders?: boolean }} Kind
 * @typedef {Record<string, string>} Options
 */

/** The desk takes 1,024 files in 32 MiB. Fewer show progress sooner. */
const PORTION = { files: 200, bytes: 30 * 2 ** 20 };
/** In a folder, so that no file's name makes the archive look like an OFD file or a workbook. */
const FOLDER = 'files/';

const isZip = (/** @type {File} */ file) => /\.zip$/i.test(file.name);
export const isPrint = (/** @type {File} */ file) => /\.(pdf|png|jpe?g|tiff?)$/i.test(file.name);

/**
 * The files in the groups that are sent together.
 * @param {Kind} kind
 * @param {File[]} files
 */
export function portionsOf(kind, files) {
  const loose = files.filter((file) => !isZip(file));
  const zips = files.filter(isZip).map((file) => [file]);
  if (kind.keepsFolders) return loose.length > 0 ? [loose, ...zips] : zips;
  // A print is filed with its record, which must be there first.
  return [...divided(loose.filter((file) => !isPrint(file))), ...zips,
    ...divided(loose.filter(isPrint))];
}

/** @param {File[]} files */
function divided(files) {
  const portions = /** @type {File[][]} */ ([]);
  let bytes = Infinity;
  for (const file of files) {
    if (bytes + file.size > PORTION.bytes
      || portions[portions.length - 1].length >= PORTION.files) {
      portions.push([]);
      bytes = 0;
    }
    portions[portions.length - 1].push(file);
    bytes += file.size;
  }
  return portions;
}

/**
 * The same outcome for each of some files.
 * @param {File[]} files
 * @param {string} outcome
 * @param {Fault} [fault]
 * @returns {Row[]}
 */
export const rowsOfAll = (files, outcome, fault) =>
  files.map((file) => ({ file: pathOfFile(file), outcome, fault }));

/** @param {Fault} problem */
const faultOf = ({ code, field, value, remedy }) => ({ code, field, value, remedy });

/**
 * Imports one portion. Whatever happens, each file has at least one row.
 * @param {Kind} kind
 * @param {File[]} files
 * @param {Options} options
 * @returns {Promise<Row[]>}
 */
export async function importPortion(kind, files, options) {
  if (files.reduce((sum, { size }) => sum + size, 0) > PORTION.bytes) {
    return rowsOfAll(files, 'refused', { remedy: t('一次最多 30 兆字节。请分成几份再交。',
      'At most 30 MiB are taken at once. Divide them.') });
  }
  const contents = await Promise.all(files.map((file) => file.arrayBuffer().catch(() => null)));
  const readable = files.filter((_, place) => contents[place]);
  const lost = rowsOfAll(files.filter((_, place) => !contents[place]), 'refused', {
    remedy: t('浏览器读不到这个文件，它可能已被移走或改动。请重新选择。',
      'The browser cannot read this file: it may have been moved or changed. Choose it again.'),
  });
  // Without one of its documents a package would be recorded incomplete.
  if (lost.length > 0 && kind.keepsFolders) {
    return [...lost, ...rowsOfAll(readable, 'refused', { remedy: t('同一批里有文件读不到，整批没有交。',
      'Another file of this folder cannot be read, so none was sent.') })];
  }
  if (readable.length === 0) return lost;
  const bytes = contents.flatMap((content) => (content ? [new Uint8Array(content)] : []));
  return [...lost, ...await send(kind, readable, bytes, options)];
}

/**
 * @param {Kind} kind
 * @param {File[]} files
 * @param {Uint8Array[]} bytes
 * @param {Options} options
 * @returns {Promise<Row[]>}
 */
async function send(kind, files, bytes, options) {
  const { person, ...query } = options;
  const paths = files.map(pathOfFile);
  const isAlone = files.length === 1;
  // Addresses end up in logs, and the desk needs only this of a name.
  if (isAlone && paths[0].endsWith('.jsonl')) query.name = '.jsonl';
  const body = isAlone ? new Blob(bytes)
    : zipOf(paths.map((path, place) => ({ name: FOLDER + path, bytes: bytes[place] })));
  const headers = person ? { 'Yilian-About': encodeURIComponent(person) } : {};
  const answer = await call('POST', `/${kind.name}?${new URLSearchParams(query)}`, body, headers)
    .catch((error) => {
      if (error instanceof Problem) return error;
      throw error;
    });
  if (answer.status === 413 && !isAlone && !kind.keepsFolders) {
    // The lines of all files count together. Nothing was recorded.
    const half = Math.ceil(files.length / 2);
    return [...await send(kind, files.slice(0, half), bytes.slice(0, half), options),
      ...await send(kind, files.slice(half), bytes.slice(half), options)];
  }
  if (!answer.records?.length) {
    return rowsOfAll(files, answer.isUndecided ? 'unknown' : 'refused', faultOf(answer));
  }
  const named = (/** @type {string} */ text) => (isAlone
    ? text.replace(/^body(\.jsonl)?/, () => paths[0]) : text.replaceAll(`body/${FOLDER}`, ''));
  /** @type {Row[]} */
  const rows = answer.records.map((/** @type {Row} */ { file, outcome, key, fault, notes = [] }) =>
    ({ file: named(file), outcome, key, fault: fault && faultOf(fault), notes: notes.map(named) }));
  const silent =
    files.filter((_, place) => !rows.some(({ file }) => file.startsWith(paths[place])));
  return [...rows, ...rowsOfAll(silent, 'enclosure')];
}
