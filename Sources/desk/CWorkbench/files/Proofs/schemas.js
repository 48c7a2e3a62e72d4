// Decodes proven bytes by the contracts' schemas, into the same shape as the desk's JSON.

import { desk } from '../api.js';
import { NotProven } from '../verifier/index.js';
import { hex } from '../verifier/src/bytes.js';

const TEXT = new TextDecoder('utf-8', { ignoreBOM: true });
const NOTHING = new Uint8Array(0);

export const fieldsOf = (type) => desk.schemas[type] ?? [];
export const fieldOf = (type, name) => fieldsOf(type).find((field) => field.name === name);
export const isEnum = (type) => fieldsOf(type)[0]?.type === '-';
export const isMessage = (type) => type in desk.schemas && !isEnum(type);
const isDelimited = (type) => type === 'string' || type === 'bytes' || isMessage(type);

/** Fields that the schema does not know are skipped; an absent message is `null`. */
export function decode(type, bytes) {
  if (!isMessage(type)) throw new NotProven('malformed', `no schema of ${type}`);
  const found = [];
  for (const reader = new Reader(bytes); !reader.atEnd;) found.push(reader.field());
  return Object.fromEntries(fieldsOf(type).map((field) => {
    const values = found.filter(({ number }) => number === field.number)
      .flatMap(({ raw }) => (isDelimited(field.type) ? [raw] : unpack(raw)))
      .map((raw) => convert(field.type, raw));
    return [field.name, field.repeated ? values : values.pop() ?? absent(field.type)];
  }));
}

const absent = (type) => (isMessage(type) ? null : convert(type, isDelimited(type) ? NOTHING : 0n));

function unpack(raw) {
  if (typeof raw === 'bigint') return [raw];
  const numbers = [];
  for (const reader = new Reader(raw); !reader.atEnd;) numbers.push(reader.varint());
  return numbers;
}

function convert(type, raw) {
  if (type === 'string') return TEXT.decode(raw);
  if (type === 'bytes') return hex(raw);
  if (type === 'bool') return raw !== 0n;
  if (isMessage(type)) return decode(type, raw);
  const number = Number(type.startsWith('sint') ? (raw >> 1n) ^ -(raw & 1n) : raw);
  // A rounded amount would not be the proven one.
  if (!Number.isSafeInteger(number)) throw new NotProven('tooLarge', 'a number is too large');
  if (!isEnum(type)) return number;
  return fieldsOf(type).find((entry) => entry.number === number)?.name ?? String(number);
}

class Reader {
  constructor(bytes) {
    this.rest = bytes;
  }

  get atEnd() {
    return this.rest.length === 0;
  }

  take(count) {
    if (count > this.rest.length) throw new NotProven('malformed', 'a field is cut off');
    const taken = this.rest.subarray(0, count);
    this.rest = this.rest.subarray(count);
    return taken;
  }

  varint() {
    for (let value = 0n, shift = 0n; ; shift += 7n) {
      const [byte] = this.take(1);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  field() {
    const tag = Number(this.varint());
    if (![0, 2].includes(tag & 7)) throw new NotProven('malformed', 'a field has an unknown form');
    const value = this.varint();
    return { number: tag >> 3, raw: tag & 7 ? this.take(Number(value)) : value };
  }
}
