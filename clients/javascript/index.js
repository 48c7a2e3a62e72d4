export { NotProven } from './src/errors.js';
export { intl, nist, sm } from './src/suites.js';
export { Verifier } from './src/verifier.js';
