// The QR code of a certificate or a printed page. No proof fits into one, so it names its proof:
// the chain, the block and the record.

import { chain } from '../Proofs/ledger.js';

const MARK = 'YILIAN-PROOF-1';
const FORM = new RegExp(`^${MARK},([\\da-f]{16}),(\\d{1,15}),([\\da-f]{64}),([\\w.]+),(.*)$`, 'i');

/**
 * @typedef {{ chain: string, height: number, digest: string, namespace: string,
 *   key: string }} Sheet
 */

/**
 * A key that is a person's tag is never shown or printed.
 * @param {string} key
 */
export const publicKey = (key) => (/^[\da-f]{64}/.test(key) ? '' : key);

/**
 * As in Certificates.swift.
 * @param {any} record
 */
export const sheetText = ({ kind, key, proof }) =>
  [MARK, chain.id.slice(0, 16), proof.height, proof.digest, kind.namespace, publicKey(key)].join();

/** @param {string} scanned @returns {Sheet | null} */
export function readSheet(scanned) {
  // Chinese input methods give full-width digits and signs.
  const parts = FORM.exec(scanned.trim()) ?? FORM.exec(scanned.normalize('NFKC').trim());
  return parts && {
    chain: parts[1].toLowerCase(), height: Number(parts[2]), digest: parts[3].toLowerCase(),
    namespace: parts[4], key: parts[5],
  };
}
