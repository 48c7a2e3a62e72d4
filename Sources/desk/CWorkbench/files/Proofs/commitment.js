// Whether a file is the one that was recorded (docs/spec/10-sealing.md, C2).

import { opens } from '../verifier/src/originals.js';
import { chain } from './ledger.js';

/** Whether the proven record commits to these bytes. The desk gives the `blinding`. */
export async function isOriginal({ value }, bytes, blinding = '') {
  for (const content of value.head?.contents ?? []) {
    if (await opens(chain.verifier.hashes, content, bytes, blinding)) return true;
  }
  return false;
}
