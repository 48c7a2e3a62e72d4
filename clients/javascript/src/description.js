// Reads proven values and the details of events by their schemas, into the desk's spelling.

import { hex, unhex } from './bytes.js';
import { SCHEMAS } from './Generated/schemas.js';
import { decode } from './wire.js';

/**
 * @typedef {Record<string, any>} Fields
 * @typedef {{ kinds: Fields, schemas: Record<string, any[][]> }} Description
 */

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const exact = (/** @type {bigint} */ n) => (Number.isSafeInteger(Number(n)) ? Number(n) : n);
/** @type {Record<string, (n: bigint) => unknown>} */
const NUMBERS = {
  bool: Boolean, uint32: exact, uint64: exact, sint64: (n) => exact((n >> 1n) ^ -(n & 1n)),
};
/** @type {Record<string, (bytes: Uint8Array) => string>} */
const TEXTS = { string: (bytes) => UTF8.decode(bytes), bytes: hex };
const ENUMERATED = '-';

/** @type {Description & Fields} */
export const GENERATED = SCHEMAS;

/**
 * Reads an answer to `GET /v1/desk`.
 * @param {{ kinds: Fields[], schemas: Record<string, Fields[]> }} answer
 * @returns {Description}
 */
export function descriptionOf({ kinds, schemas }) {
  const listed = (/** @type {Fields[]} */ fields) => fields
    .map(({ number, name, type, repeated }) => [number, name, type, repeated])
    .sort((a, b) => a[0] - b[0]);
  return {
    kinds: Object.fromEntries(kinds.map((kind) => [kind.name, kind])),
    schemas: Object.fromEntries(Object.entries(schemas).map(([type, all]) => [type, listed(all)])),
  };
}

/**
 * Refuses a field that the schema lacks: leaving one out must not hide it.
 * @type {(description: Description, kind: string, data: Uint8Array) => Fields}
 */
export const readValue = ({ kinds, schemas }, kind, data) =>
  readContent(schemas, kinds[kind].value, data);

/**
 * An event's packet and its details, each maybe `null`, and their form (spec 25, "Reading a trail").
 * @param {string} kind @param {{ key: string, operation: string, details: Uint8Array }} event
 * @returns {{ packet: Fields | null, details: Fields | null, form?: string }}
 */
export function readDetails(kind, { key, operation, details }) {
  const { kinds, bodies, messageTypes, otherwise } = GENERATED;
  if (!Object.hasOwn(kinds, kind)) return { packet: null, details: null };
  const { body, ...packet } = unlessOther(GENERATED.packet, details) ?? {};
  // A record's own step has the same first fields, but begins with the record's name.
  if (!messageTypes.includes(packet.messageType) || packet.channel === key) {
    const form = kinds[kind].details[operation] ?? otherwise;
    return { packet: null, details: unlessOther(form, details), form };
  }
  const form = bodies[packet.messageType];
  return { packet, details: form && body ? unlessOther(form, unhex(body)) : null, form };
}

/** @type {(type: string, data: Uint8Array) => Fields | null} */
function unlessOther(type, data) {
  try {
    return readContent(GENERATED.schemas, type, data);
  } catch {
    return null;
  }
}

/** @type {(schemas: Description['schemas'], type: string, data: Uint8Array) => any} */
function readContent(schemas, type, data) {
  if (type in TEXTS) return TEXTS[type](data);
  return decode(data, (/** @type {any} */ r) => Object.fromEntries(schemas[type]
    .map((field) => [field[1], readField(schemas, r, field)])
    .filter(([, value]) => value !== null)));
}

/** @type {(schemas: Description['schemas'], r: any, field: any[]) => unknown} */
function readField(schemas, r, [number, , type, isRepeated]) {
  if (type in NUMBERS || schemas[type]?.[0]?.[2] === ENUMERATED) {
    const name = (/** @type {bigint} */ n) =>
      schemas[type].find(([own]) => own === Number(n))?.[1] ?? `${n}`;
    const spell = NUMBERS[type] ?? name;
    return isRepeated ? Array.from(r.packed(number), spell) : spell(r.uint64(number));
  }
  const values = [...r.each(number)].map((content) => readContent(schemas, type, content));
  return isRepeated ? values : values.at(-1) ?? (type in TEXTS ? '' : null);
}
