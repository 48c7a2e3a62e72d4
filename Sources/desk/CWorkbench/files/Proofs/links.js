// The links between epochs that this page has proven. The desk leaves them out of its proofs, and
// the page puts them back, so that the verifier and each saved file get a whole proof.

import { standingHeaders } from '../api.js';
import { hex, join } from '../verifier/src/bytes.js';
import { readBundle, readLink } from '../verifier/src/messages.js';
import { decode } from '../verifier/src/wire.js';

/** The tag of a link in a bundle, whose last field they are. */
const LINK_TAG = 0x22;

/**
 * From the first epoch on, each as a field of a bundle.
 * @type {Uint8Array[]}
 */
let known = [];

/** @param {number} number @returns {number[]} */
const varint = (number) => (number < 128 ? [number] : [number | 128, ...varint(number >> 7)]);

/** @param {Uint8Array} link @returns {Uint8Array} */
const field = (link) => join([LINK_TAG, ...varint(link.length)], link);

/**
 * Adds the first links, which a bundle lacks.
 * @param {Uint8Array} bundle @returns {Uint8Array}
 */
export function whole(bundle) {
  const { signed, links } = decode(bundle, (/** @type {unknown} */ r) => readBundle(r, Infinity));
  const missing = Number(signed.certificate?.epoch ?? 0) - links.length;
  if (missing <= 0) return bundle;
  const start = bundle.length - join(...links.map(field)).length;
  return join(bundle.subarray(0, start), ...known.slice(0, missing), bundle.subarray(start));
}

/**
 * Keeps the links of a proven bundle.
 * @param {Uint8Array[]} links @returns {void}
 */
export function keep(links) {
  if (links.length <= known.length) return;
  known = links.map(field);
  const { block } = decode(links.at(-1), readLink).last.certificate;
  standingHeaders['Yilian-Known-Epoch'] = hex(block);
}
