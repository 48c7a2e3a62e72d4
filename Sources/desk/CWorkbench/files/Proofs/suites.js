// The verifier's cryptography in a browser. Only `sm` works without HTTPS or the loopback address,
// because browsers offer Web Crypto nowhere else.

import { nist } from '../verifier/index.js';
import { hex } from '../verifier/src/bytes.js';
import * as ed25519 from './ed25519.js';
import * as sm2 from './sm2.js';
import { sm3 } from './sm3.js';

const VERDICTS_MAX = 4096;

// The proofs of one page mostly share their certificate and their links between epochs.
function remembering(suite) {
  const verdicts = new Map();
  function isSigned(...parts) {
    const name = parts.map(hex).join();
    if (verdicts.size >= VERDICTS_MAX) verdicts.clear();
    if (!verdicts.has(name)) verdicts.set(name, suite.isSigned(...parts));
    return verdicts.get(name);
  }
  return { ...suite, isSigned };
}

const p256 = nist({ subtle: crypto.subtle });

export const suites = {
  sm: remembering({ ...sm2, digest: sm3 }),
  intl: remembering({ ...ed25519, digest: p256.digest }),
  nist: remembering(p256),
};
