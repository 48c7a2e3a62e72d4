// Reads proven values by the schemas of `GET /v1/desk`, into the desk's spelling.

import { hex } from '../src/bytes.js';
import { decode } from '../src/wire.js';

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const exact = (n) => (Number.isSafeInteger(Number(n)) ? Number(n) : n);
const NUMBERS = new Map([
  ['bool', Boolean], ['uint32', exact], ['uint64', exact],
  ['sint64', (n) => exact((n >> 1n) ^ -(n & 1n))],
]);
const TEXTS = new Map([['string', (bytes) => UTF8.decode(bytes)], ['bytes', hex]]);
const ENUMERATED = '-';

/** Refuses a field that the schema lacks: leaving one out must not hide it. */
export function readValue({ kinds, schemas }, kind, data) {
  return readContent(schemas, kinds.find(({ name }) => name === kind).value, data);
}

/** Tells whether a claim has all that is proven. A newer desk may know further fields. */
export function agrees(proven, claimed) {
  if (typeof proven === 'bigint') return Number(proven) === claimed; // As `JSON.parse` rounds it.
  if (typeof proven !== 'object') return proven === claimed;
  if (Array.isArray(proven) && proven.length !== claimed?.length) return false;
  return Object.entries(proven).every(([name, value]) => agrees(value, claimed?.[name]));
}

function readContent(schemas, type, data) {
  if (TEXTS.has(type)) return TEXTS.get(type)(data);
  const fields = [...schemas[type]].sort((a, b) => a.number - b.number);
  const read = (r) => fields.map((field) => [field.name, readField(schemas, r, field)]);
  return Object.fromEntries(decode(data, read).filter(([, value]) => value !== null));
}

function readField(schemas, r, { number, type, repeated }) {
  if (NUMBERS.has(type) || schemas[type]?.[0]?.type === ENUMERATED) {
    const name = (n) => schemas[type].find((each) => each.number === Number(n))?.name ?? `${n}`;
    const spell = NUMBERS.get(type) ?? name;
    return repeated ? Array.from(r.packed(number), spell) : spell(r.uint64(number));
  }
  const values = Array.from(r.each(number), (content) => readContent(schemas, type, content));
  return repeated ? values : values.at(-1) ?? (TEXTS.has(type) ? '' : null);
}
