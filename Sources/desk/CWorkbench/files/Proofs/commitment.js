// Whether a file is the one that was recorded (docs/spec/10-sealing.md, C2).

import { bigEndian, hex, join, unhex } from '../verifier/src/bytes.js';
import { chain } from './ledger.js';
import { suites } from './suites.js';

const DOMAIN = [0x2a, 0x01];
/** Of SM3 and of SHA-256. */
const BLOCK_BYTES = 64;

// RFC 2104, for a key that is shorter than a block.
async function hmac(digest, key, message) {
  const padded = (mask) => Uint8Array.from({ length: BLOCK_BYTES }, (_, at) => key[at] ^ mask);
  return digest(join(padded(0x5c), await digest(join(padded(0x36), message))));
}

/** Whether the proven record commits to these bytes. The desk gives the `blinding`. */
export async function isOriginal({ value }, bytes, blinding) {
  if (!/^[\da-f]{64}$/.test(blinding)) return false;
  const { digest } = suites[chain.genesis.suite];
  for (const { schema, commitment } of value.head?.contents ?? []) {
    const message = join(DOMAIN, bigEndian(schema, 4), bytes);
    if (hex(await hmac(digest, unhex(blinding), message)) === commitment) return true;
  }
  return false;
}
