// The verifier's cryptography in a browser. Only `sm` works without HTTPS or the loopback address,
// because browsers offer Web Crypto nowhere else.

import { nist } from '../verifier/index.js';
import * as ed25519 from './ed25519.js';
import * as sm2 from './sm2.js';
import { sm3 } from './sm3.js';

const p256 = nist({ subtle: crypto.subtle });

export const suites = {
  sm: { ...sm2, digest: sm3 },
  intl: { ...ed25519, digest: p256.digest },
  nist: p256,
};
