// The files of a drop. A browser lists a dropped folder as one file that cannot be read.

import { Problem } from '../api.js';
import { t } from '../words.js';

/** Files and folders of one drop. A slip of the hand may drop a whole disk. */
export const DROPPED_MAX = 5000;

/** @type {WeakMap<File, string>} */
const paths = new WeakMap();

/**
 * A file's name, after the folders in which it was dropped or chosen.
 * @param {File} file
 */
export const pathOfFile = (file) => paths.get(file) ?? (file.webkitRelativePath || file.name);

/**
 * Whether a path leads to something that a file manager leaves behind, and nobody means.
 * @param {string} path
 */
const isLitter = (path) => /(^|\/)(\.|__MACOSX\/|~\$|Thumbs\.db$|desktop\.ini$)/i.test(path);

const tooMany = () => new Problem({
  remedy: t(`一次最多 ${DROPPED_MAX} 个文件。请分几次拖入。`,
    `At most ${DROPPED_MAX} files are taken at once. Drop them in parts.`),
});

/**
 * The files that people mean, in the order of their paths.
 * @param {File[]} files
 */
export function meantFiles(files) {
  if (files.length > DROPPED_MAX) throw tooMany();
  const isMeant = (/** @type {File} */ file) =>
    !isLitter(pathOfFile(file).split('/').slice(1).join('/'));
  return files.filter(isMeant)
    .sort((a, b) => pathOfFile(a).localeCompare(pathOfFile(b), 'en', { numeric: true }));
}

/**
 * All files of a drop, with those in its folders. Call it before the event's first `await`: the
 * browser empties a transfer when its event ends.
 * @param {DataTransfer} dataTransfer
 * @returns {Promise<File[]>}
 */
export async function droppedFiles(dataTransfer) {
  /** @type {File[]} */
  const files = [];
  /** @type {FileSystemEntry[]} */
  const entries = [];
  for (const item of Array.from(dataTransfer.items)) {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory) entries.push(entry);
    else if (file) files.push(file);
  }
  // The list grows while it is walked.
  for (const entry of entries) {
    if (entry.isFile) {
      files.push(await fileOf(/** @type {FileSystemFileEntry} */ (entry)));
      continue;
    }
    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    // A reader gives a hundred entries at a time.
    for (let part = await nextEntries(reader); part.length > 0; part = await nextEntries(reader)) {
      entries.push(...part.filter(({ name, isFile }) => !isLitter(isFile ? name : `${name}/`)));
      if (entries.length > DROPPED_MAX) throw tooMany();
    }
  }
  return meantFiles(files);
}

/**
 * @param {FileSystemDirectoryReader} reader
 * @returns {Promise<FileSystemEntry[]>}
 */
const nextEntries = (reader) => new Promise((give, fail) => { reader.readEntries(give, fail); });

/** @param {FileSystemFileEntry} entry */
async function fileOf(entry) {
  /** @type {File} */
  const file = await new Promise((give, fail) => { entry.file(give, fail); });
  paths.set(file, entry.fullPath.replace(/^\//, ''));
  return file;
}
