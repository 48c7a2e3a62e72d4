// Packs files into a ZIP archive without compression, so that the desk reads them together: a
// package needs the documents beside it, and many records then take one transaction.

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
  return value;
});

const VERSION = 20;
const NAMES_ARE_UTF8 = 0x800;
/** 1 January 1980, the first day that the format has. */
const DAY = 0x21;

/** @param {Uint8Array} bytes */
function crcOf(bytes) {
  let crc = ~0;
  for (let place = 0; place < bytes.length; place += 1) {
    crc = CRC_TABLE[(crc ^ bytes[place]) & 255] ^ (crc >>> 8);
  }
  return ~crc;
}

const short = (/** @type {number} */ number) => [number & 255, (number >>> 8) & 255];
const long = (/** @type {number} */ number) => [...short(number), ...short(number >>> 16)];

/** @param {{ name: string, bytes: Uint8Array }[]} files */
export function zipOf(files) {
  const parts = /** @type {Uint8Array[]} */ ([]);
  const heads = /** @type {Uint8Array[]} */ ([]);
  let offset = 0;
  for (const { name, bytes } of files) {
    const path = new TextEncoder().encode(name);
    const common = [
      ...[VERSION, NAMES_ARE_UTF8, 0, 0, DAY].flatMap(short),
      ...[crcOf(bytes), bytes.length, bytes.length].flatMap(long),
      ...[path.length, 0].flatMap(short),
    ];
    const local = Uint8Array.of(...long(0x04034b50), ...common, ...path);
    heads.push(Uint8Array.of(...long(0x02014b50), ...short(VERSION), ...common,
      ...[0, 0, 0].flatMap(short), ...long(0), ...long(offset), ...path));
    parts.push(local, bytes);
    offset += local.length + bytes.length;
  }
  const headBytes = heads.reduce((sum, head) => sum + head.length, 0);
  const end = Uint8Array.of(...long(0x06054b50),
    ...[0, 0, files.length, files.length].flatMap(short), ...long(headBytes), ...long(offset),
    ...short(0));
  return new Blob([...parts, ...heads, end]);
}
