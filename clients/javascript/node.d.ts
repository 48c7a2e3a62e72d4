import type { Suites } from './index.js';

/** All three suites, from Node.js's own cryptography and the package `elliptic`. */
export const suites: Required<Suites>;
