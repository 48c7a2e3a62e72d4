// The three suites for Node.js. No other file of the library needs Node.js.

import { createHash, webcrypto } from 'node:crypto';
import { createRequire } from 'node:module';
import { intl, nist, sm } from './index.js';

// `import` does not search the folder of Debian's packages; `require` does.
const elliptic = createRequire(import.meta.url)('elliptic');
const { subtle } = webcrypto;

export const suites = {
  sm: sm({ elliptic, sm3: (message) => createHash('sm3').update(message).digest() }),
  intl: intl({ elliptic, subtle }),
  nist: nist({ subtle }),
};
