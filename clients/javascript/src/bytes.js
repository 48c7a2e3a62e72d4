export const EMPTY = new Uint8Array(0);
export const ZERO = new Uint8Array(32);

export const utf8 = (text) => new TextEncoder().encode(text);
const PAIRS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
export function hex(bytes) {
  let text = '';
  for (const byte of bytes) text += PAIRS[byte];
  return text;
}
export const unhex = (text) => Uint8Array.from(text.match(/../g), (pair) => parseInt(pair, 16));
export function unbase64(text) {
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = letters.charCodeAt(at);
  return bytes;
}
export const equal = (a, b) => a.length === b.length && a.every((byte, index) => byte === b[index]);
export const integer = (bytes) => BigInt(`0x${hex(bytes)}`);
export const bigEndian = (number, size) => unhex(number.toString(16).padStart(2 * size, '0'));

export function join(...parts) {
  const joined = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
  let position = 0;
  for (const part of parts) {
    joined.set(part, position);
    position += part.length;
  }
  return joined;
}
