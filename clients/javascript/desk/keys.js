// Turns a key as the product prints it into the key under which the ledger has the record.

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
  if (!REGIONAL.includes(kind) || !/^[\w.-]+$/.test(key)) return key;
  const code = await region();
  // The counter and applications name a record after its province.
  return /^\d{6}$/.test(code) ? `${code.slice(0, 2)}0000:${key}` : key;
}
