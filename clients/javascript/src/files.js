// Finds the bundle in a certificate, and names the kinds of proof that a library does not take.

import { equal, utf8 } from './bytes.js';
import { check } from './errors.js';
import { decode } from './wire.js';

/** What the pages and the font of a certificate add to its bundle, at most. */
const PAGES_BYTES_MAX = 8 << 20;
const EVIDENCE_START = [0x80, 0x01, 0x01, 0x8a, 0x01];
const END_OF_STREAM = '\nendstream\nendobj\n';
const TRAILER = /^xref\n[\dfn \n]*trailer\n<<[^\n]*>>\nstartxref\n\d+\n%%EOF\s*$/;
/** One letter for each byte, so that places in the text are places in the file. */
const LETTERS = new TextDecoder('latin1');

/** @type {(file: Uint8Array, start: ArrayLike<number>) => boolean} */
const beginsWith = (file, start) => equal(file.subarray(0, start.length), start);
export const isPDF = (/** @type {Uint8Array} */ file) => beginsWith(file, utf8('%PDF-'));

/**
 * A file's bundle, and the lines with which a certificate compares originals.
 * @param {Uint8Array} file @param {number} bytesMax
 * @returns {{ bundle: Uint8Array, digests: string | null }}
 */
export function unpacked(file, bytesMax) {
  if (!isPDF(file)) return { bundle: file, digests: null };
  const isSmall = file.length <= bytesMax + PAGES_BYTES_MAX;
  check(isSmall, 'tooLarge', `the certificate has ${file.length} bytes`);
  const { files: attached, isAsIssued } = attachments(file);
  const bundle = isAsIssued ? attached.get('proof.bundle') : undefined;
  check(bundle, 'otherKind', 'this PDF file is no certificate as it was issued: `yilian verify` '
    + 'also reads one that another program saved');
  const lines = attached.get('digests.txt') ?? attached.get('blindings.txt');
  return { bundle: new Uint8Array(bundle ?? []), digests: lines ? LETTERS.decode(lines) : null };
}

/**
 * Throws for a proof that is no bundle.
 * @param {Uint8Array} file
 */
export function refuseOtherKind(file) {
  const kind = (beginsWith(file, EVIDENCE_START) && "a foreign chain's evidence")
    || (hasAll(file, (r) => [r.uint64(1), r.text(2), r.uint64(3), r.bytes(4).length, r.bytes(5).length])
      && "a packet's proof")
    || (hasAll(file, (r) => [r.bytes(1).length, r.bytes(2).length]) && 'an audit export');
  check(!kind, 'otherKind', `this is ${kind}: check it with \`yilian verify\``);
}

/** @type {(file: Uint8Array, read: (r: any) => unknown[]) => boolean} */
function hasAll(file, read) {
  try {
    return decode(file, read).every(Boolean);
  } catch {
    return false;
  }
}

/**
 * Goes from object to object: a search would also find what users wrote into the proof.
 * @param {Uint8Array} pdf
 */
export function attachments(pdf) {
  const text = LETTERS.decode(pdf);
  const object = /(\d+) 0 obj\n(<<[^]*?>>)\n(?:stream|endobj)\n/y;
  const streams = new Map();
  /** @type {Map<string, Uint8Array>} */
  const files = new Map();
  object.lastIndex = Math.max(0, text.indexOf('1 0 obj\n'));
  let place = 0;
  for (let found = object.exec(text); found; found = object.exec(text)) {
    const [, number, entries] = found;
    const length = /\/Length (\d{1,10}) >>$/.exec(entries)?.[1];
    const named = /^<< \/Type \/Filespec \/F \(([\w.]+)\)[^<]*<< \/F (\d+) 0 R/.exec(entries);
    if (length) {
      const end = object.lastIndex + Number(length);
      streams.set(number, pdf.subarray(object.lastIndex, end));
      object.lastIndex = end + END_OF_STREAM.length;
    } else if (named) {
      files.set(named[1], streams.get(named[2]) ?? new Uint8Array(0));
    }
    place = object.lastIndex;
  }
  // Another program's additions may replace an attachment.
  return { files, isAsIssued: TRAILER.test(text.slice(place)) };
}
