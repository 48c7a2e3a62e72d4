// Proofs of a chain that runs the programs of commit 4ac7929 (docs/spec/05-proofs.md, P11).

import { desk } from '../api.js';
import { chain } from '../Proofs/ledger.js';
import { decode } from '../Proofs/schemas.js';

const INVOICE = 'legacy.State';
/** The fields that the page shows. Today's schema gives their numbers to others. */
const SCHEMAS = {
  [INVOICE]: [
    { name: 'facts', number: 1, type: 'legacy.Facts' },
    { name: 'owner', number: 2, type: 'string' },
    { name: 'isReversed', number: 6, type: 'bool' },
    { name: 'origin', number: 14, type: 'yilian.records.v1.Origin' },
  ],
  'legacy.Facts': [
    { name: 'code', number: 1, type: 'string' },
    { name: 'number', number: 2, type: 'string' },
    { name: 'amountFen', number: 3, type: 'sint64' },
    { name: 'issueDate', number: 4, type: 'uint32' },
    { name: 'institution', number: 5, type: 'string' },
    { name: 'region', number: 6, type: 'string' },
  ],
};

/**
 * An invoice's value in today's shape. A legacy chain has no other kind of record.
 * @param {Uint8Array} bytes
 */
export function legacyInvoice(bytes) {
  Object.assign(/** @type {any} */ (desk).schemas, SCHEMAS);
  const { facts, owner, isReversed, origin } = decode(INVOICE, bytes);
  const empty = (/** @type {string} */ type) => decode(`yilian.${type}`, new Uint8Array(0));
  return {
    ...empty('invoices.v1.State'), status: isReversed ? 'REVERSED' : 'RECORDED',
    facts: { ...empty('invoices.v1.Facts'), ...facts },
    head: { ...empty('records.v1.Head'), owner, origin },
  };
}

/**
 * The names whose absence a bundle shows only if the chain is a legacy one.
 * @param {Uint8Array} bundle @returns {Promise<string[]>}
 */
export async function absentIfLegacy(bundle) {
  const { verifier } = /** @type {any} */ (chain);
  const { facts } = await verifier.verify(bundle, { legacy: true }).catch(() => ({ facts: [] }));
  return facts.filter((/** @type {any} */ fact) => fact.kind === 'absence')
    .map((/** @type {any} */ fact) => `${fact.namespace}/${fact.key}`);
}
