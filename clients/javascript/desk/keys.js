// Turns a key as the product prints it into the key under which the ledger has the record.

import { Refused } from './connection.js';

const REGIONAL = [
  'archive', 'budget', 'claim', 'fund', 'payment', 'publication', 'settlement', 'statement',
];
const FORMS = new Map(REGIONAL.map((kind) => [kind, 'REGION:NUMBER']))
  .set('invoice', 'CODE:NUMBER');

/**
 * Refuses what cannot be a key: the ledger would prove it absent, though the record is there.
 * @param {string} kind
 * @param {string} namespace
 * @param {string} given
 * @param {() => Promise<string>} region Called only for a claim's number, as it may ask the desk.
 */
export async function completed(kind, namespace, given, region) {
  /** @param {string} remedy */
  const refusal = (remedy) =>
    new Refused(400, { status: 400, code: 'request.invalid', field: 'key', value: given, remedy });
  const [printed, prefix] = /^([^:/]*)\//.exec(given) ?? ['', kind];
  if (prefix !== kind && prefix !== namespace) {
    throw refusal(`it begins with '${prefix}': give a key of the kind '${kind}'`);
  }
  const key = given.slice(printed.length);
  if (key.includes(':') || !FORMS.has(kind)) return key;
  if (kind !== 'claim' || !/^[\w.-]+$/.test(key)) throw refusal(`write it as ${FORMS.get(kind)}`);
  const code = await region();
  if (!/^\d{6}$/.test(code)) {
    throw refusal("write it as REGION:NUMBER, or give the option 'region' its six digits");
  }
  // The counter and applications name a claim after its province.
  return `${code.slice(0, 2)}0000:${key}`;
}
