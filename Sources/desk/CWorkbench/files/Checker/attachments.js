// Finds a proof in a file: a bundle itself, or the attachment of a certificate (存证证明).

import { attachments, isPDF } from '../verifier/src/files.js';

/** Bundles have at most 32 MiB, and a certificate adds its pages and font. */
export const FILE_BYTES_MAX = 40 << 20;
/** A bundle of format 1 begins with that number and its header. */
const BUNDLE_START = [0x08, 0x01, 0x12];
const BLINDINGS_MAX = 1000;

/** @typedef {{ bundle: Uint8Array, blindings: string[] }} Found */

/**
 * A certificate that another program saved anew has no proof here.
 * @param {Uint8Array} bytes @param {string} name @returns {Found | null}
 */
export function proofIn(bytes, name) {
  if (!isPDF(bytes)) {
    const isBundle = name.endsWith('.bundle') || BUNDLE_START.every((one, at) => bytes[at] === one);
    return isBundle ? { bundle: bytes, blindings: [] } : null;
  }
  const attached = attachments(bytes).files;
  const bundle = attached.get('proof.bundle');
  const lines = new TextDecoder().decode(attached.get('digests.txt') ?? attached.get('blindings.txt'));
  return bundle ? { bundle, blindings: lines.split('\n', BLINDINGS_MAX).filter(Boolean) } : null;
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  const parts = [];
  for (let at = 0; at < bytes.length; at += 8192) {
    parts.push(String.fromCharCode(...bytes.subarray(at, at + 8192)));
  }
  return btoa(parts.join(''));
}
