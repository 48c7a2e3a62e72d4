// Turns a key as people have it into the key under which the ledger has the record.

import { hashedName, isHashed, isImpossible } from './names.js';

const REGIONAL = [
  'archive', 'budget', 'claim', 'fund', 'payment', 'publication', 'settlement', 'statement',
];

/**
 * What cannot be completed stays as it is.
 * @param {string} kind
 * @param {string} namespace
 * @param {string} given
 * @param {() => Promise<string>} region Called only for a bare number, as it may ask the desk.
 */
export async function completed(kind, namespace, given, region) {
  const prefix = [`${kind}/`, `${namespace}/`].find((one) => given.startsWith(one)) ?? '';
  const key = given.slice(prefix.length);
  if (!REGIONAL.includes(kind) || !/^[^:]+$/.test(key)) return key;
  const code = await region();
  // The counter and applications name a record after its province.
  return /^\d{6}$/.test(code) ? `${code.slice(0, 2)}0000:${key}` : key;
}

/**
 * The ledger keeps some numbers as their hashes.
 * @param {string} kind
 * @param {string} key
 * @param {(key: string) => Promise<boolean>} exists Called only for a number that may be an identity
 *   number, which can have either name.
 */
export async function filed(kind, key, exists) {
  if (!REGIONAL.includes(kind) || !isHashed(key)) return key;
  // Node.js 18 has no global `crypto`.
  // @ts-ignore: the types of Node.js are not installed.
  const { subtle } = globalThis.crypto ?? (await import('node:crypto')).webcrypto;
  const hashed = await hashedName(key, subtle);
  return isImpossible(key) || (await exists(hashed) && !await exists(key)) ? hashed : key;
}
