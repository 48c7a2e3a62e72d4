// Reads canonical protobuf and nothing else (docs/spec/01-encoding.md, W2). Protobuf libraries
// accept many encodings of a message, and build all of it before any check.

import { EMPTY } from './bytes.js';
import { check, NotProven } from './errors.js';

const [VARINT, DELIMITED] = [0, 2];
// Without `ignoreBOM` a leading U+FEFF is dropped, and two names would read the same.
const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Returns what `read` makes of a message. It must ask for the fields in order of number. */
export function decode(data, read) {
  const reader = new Reader(data);
  const message = read(reader);
  check(reader.atEnd, 'malformed', 'a field is unknown, repeated or out of order');
  return message;
}

export function sized(data, size) {
  check(data.length === size, 'malformed', `a field has ${data.length} bytes instead of ${size}`);
  return data;
}

/** Takes the next field if it has the number asked for, and else gives the default value. */
class Reader {
  #data;
  #position = 0;

  constructor(data) {
    this.#data = data;
  }

  get atEnd() {
    return this.#position === this.#data.length;
  }

  uint64(number) {
    if (!this.#takeTag(number, VARINT)) return 0n;
    const value = this.#varint();
    check(value !== 0n, 'malformed', 'a zero is written out');
    check(value < 1n << 64n, 'malformed', 'a number is too large for its field');
    return value;
  }

  uint32(number) {
    const value = this.uint64(number);
    check(value < 1n << 32n, 'malformed', 'a number is too large for its field');
    return Number(value);
  }

  *packed(number) {
    const elements = new Reader(this.bytes(number));
    while (!elements.atEnd) yield elements.#varint();
  }

  bytes(number) {
    const content = this.#content(number);
    check(content?.length !== 0, 'malformed', 'an empty field is written out');
    return content ?? EMPTY;
  }

  digest(number) {
    return sized(this.bytes(number), 32);
  }

  text(number) {
    const bytes = this.bytes(number);
    try {
      return UTF8.decode(bytes);
    } catch {
      throw new NotProven('malformed', 'a text is not UTF-8');
    }
  }

  message(number, read) {
    return decode(this.#content(number) ?? EMPTY, read);
  }

  optional(number, read) {
    const content = this.#content(number);
    return content && decode(content, read);
  }

  /** Yields a list's elements one by one, so that the first bad one ends the work. */
  *each(number) {
    for (let content; (content = this.#content(number)); ) yield content;
  }

  list(number, most, fault = 'malformed') {
    const elements = [];
    for (const content of this.each(number)) {
      check(elements.length < most, fault, `a list has more than ${most} elements`);
      elements.push(content);
    }
    return elements;
  }

  #varint() {
    let value = 0n;
    for (let shift = 0n; shift < 64n && !this.atEnd; shift += 7n) {
      const byte = this.#data[this.#position++];
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        check(byte > 0 || shift === 0n, 'malformed', 'a number is padded');
        return value;
      }
    }
    throw new NotProven('malformed', 'a number does not end');
  }

  #content(number) {
    if (!this.#takeTag(number, DELIMITED)) return null;
    const size = Number(this.#varint());
    const content = this.#data.subarray(this.#position, this.#position + size);
    check(content.length === size, 'malformed', 'a field is cut off');
    this.#position += content.length;
    return content;
  }

  #takeTag(number, kind) {
    const start = this.#position;
    if (!this.atEnd && Number(this.#varint()) === ((number << 3) | kind)) return true;
    this.#position = start;
    return false;
  }
}
