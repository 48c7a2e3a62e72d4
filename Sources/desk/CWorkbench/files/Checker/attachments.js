// Finds a proof in a file: a bundle itself, or the attachment of a certificate (存证证明).

/** Bundles have at most 32 MiB, and a certificate adds its pages and font. */
export const FILE_BYTES_MAX = 40 << 20;
/** A bundle of format 1 begins with that number and its header. */
const BUNDLE_START = [0x08, 0x01, 0x12];
const BLINDINGS_MAX = 1000;
/** One letter for each byte, so that places in the text are places in the file. */
const LETTERS = new TextDecoder('latin1');

/** @typedef {{ bundle: Uint8Array, blindings: string[] }} Found */

/**
 * Reads only what PDFWriter.swift writes. A file that another program saved anew has no proof here.
 * @param {Uint8Array} pdf @param {string} text @param {string} name
 */
function attachment(pdf, text, name) {
  const named = text.indexOf(`/Type /Filespec /F (${name})`);
  if (named < 0) return null;
  const number = /\/EF << \/F (\d+) 0 R/.exec(text.slice(named, named + 200))?.[1];
  const object = text.indexOf(`\n${number} 0 obj\n<< /Type /EmbeddedFile `);
  const head = object < 0 ? null
    : /\/Length (\d+) >>\nstream\n/.exec(text.slice(object, object + 200));
  if (!head) return new Uint8Array(0);
  const start = object + head.index + head[0].length;
  return pdf.subarray(start, start + Number(head[1]));
}

/** @param {Uint8Array} bytes @param {string} name @returns {Found | null} */
export function proofIn(bytes, name) {
  if (LETTERS.decode(bytes.subarray(0, 5)) !== '%PDF-') {
    const isBundle = name.endsWith('.bundle') || BUNDLE_START.every((one, at) => bytes[at] === one);
    return isBundle ? { bundle: bytes, blindings: [] } : null;
  }
  const text = LETTERS.decode(bytes);
  const bundle = attachment(bytes, text, 'proof.bundle');
  const attached = attachment(bytes, text, 'digests.txt') ?? attachment(bytes, text, 'blindings.txt');
  const lines = LETTERS.decode(attached ?? undefined);
  return bundle && { bundle, blindings: lines.split('\n', BLINDINGS_MAX).filter(Boolean) };
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  const parts = [];
  for (let at = 0; at < bytes.length; at += 8192) {
    parts.push(String.fromCharCode(...bytes.subarray(at, at + 8192)));
  }
  return btoa(parts.join(''));
}
