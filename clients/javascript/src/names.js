// The name of a record whose number the ledger keeps as a hash (docs/spec/25-records.md, J9).

import { hex, utf8 } from './bytes.js';

const NAME = /^(\d{6}):([^]+)$/;
const NUMBER = /^[\w.-]{1,50}$/;
const IDENTITY_NUMBER = /^\d{6}(18|19|20)\d{2}(0[1-9]|1[0-2])\d{5}[\dXx]$/;

/**
 * Whether no record can have this name, because its number has other characters, or too many.
 * @param {string} key
 */
export function isImpossible(key) {
  const number = NAME.exec(key)?.[2];
  return number !== undefined && !NUMBER.test(number);
}

/**
 * Whether an import files a record of this name under the hash of its number.
 * @param {string} key
 */
export const isHashed = (key) =>
  isImpossible(key) || IDENTITY_NUMBER.test(NAME.exec(key)?.[2] ?? '');

/** @param {string} key @param {SubtleCrypto} subtle */
export async function hashedName(key, subtle) {
  const [, place, number] = NAME.exec(key) ?? [];
  const digest = new Uint8Array(await subtle.digest('SHA-256', utf8(number)));
  return `${place}:${hex(digest).slice(0, 32)}`;
}
