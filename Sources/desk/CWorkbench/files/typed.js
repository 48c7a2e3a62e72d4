// The types of shared parts whose optional fields the type checker cannot infer.

import { desk } from './api.js';
import * as parts from './parts.js';
import * as ledger from './Proofs/ledger.js';

/**
 * The desk's declaration, which has no fields before the login.
 * @type {any}
 */
export const us = desk;

/**
 * @param {{ title: unknown, above?: unknown, answer?: unknown, below?: unknown, tone?: string,
 *   actions?: unknown }} fields
 */
export const heading = (fields) => parts.heading(/** @type {any} */ (fields));

/** @type {(text: unknown, act: () => unknown, more?: { key?: string, look?: string }) => Element} */
export const button = (text, act, more) => parts.button(text, act, /** @type {any} */ (more));

/** @type {(kind: object, query: object) => Promise<{ records: any[], cursor?: string }>} */
export const search = (kind, query) => ledger.search(kind, /** @type {any} */ (query));
