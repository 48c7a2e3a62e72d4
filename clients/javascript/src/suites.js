// The three suites, made from libraries that the caller hands in (docs/spec/01-encoding.md).

import { bigEndian, equal, hex, integer, join, unhex, utf8 } from './bytes.js';

/** The first byte of a hashed message (W4). */
export const Domain = {
  logLeaf: 0x00, logNode: 0x01, indexLeafNode: 0x02, indexNode: 0x03,
  event: 0x10, indexLeaf: 0x11, value: 0x12, receipt: 0x13,
  header: 0x21, genesis: 0x24, validatorSet: 0x25, attachment: 0x26, assetKey: 0x27,
  sealing: 0x2a, closedPart: 0x3c,
};

export const hash = async (suite, domain, ...parts) => suite.digest(join([domain], ...parts));

const sha256 = (subtle) => async (bytes) => new Uint8Array(await subtle.digest('SHA-256', bytes));
const isUncompressed = (key) => key.length === 65 && key[0] === 4;

export function nist({ subtle }) {
  const scheme = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const load = (key) => subtle.importKey('raw', key, scheme, false, ['verify']);
  return {
    digest: sha256(subtle),
    isKey: (key) => isUncompressed(key) && load(key).then(() => true, () => false),
    isSigned: async (key, message, signature) =>
      subtle.verify(scheme, await load(key), signature, message),
  };
}

export function intl({ elliptic, subtle }) {
  const edwards = new elliptic.eddsa('ed25519');
  // Nodes take only points of prime order. Web Crypto takes more, and each engine others.
  function hasPrimeOrder(encoded) {
    try {
      const point = edwards.decodePoint([...encoded]);
      return equal(edwards.encodePoint(point), encoded)
        && !point.isInfinity() && point.mul(edwards.curve.n).isInfinity();
    } catch {
      return false; // The bytes are no point of the curve.
    }
  }
  return {
    digest: sha256(subtle),
    isKey: (key) => key.length === 32 && hasPrimeOrder(key),
    async isSigned(key, message, signature) {
      const loaded = await subtle.importKey('raw', key, 'Ed25519', false, ['verify']);
      return hasPrimeOrder(signature.subarray(0, 32))
        && subtle.verify('Ed25519', loaded, signature, message);
    },
  };
}

/** The curve of GB/T 32918.5. */
const SM2 = {
  p: 'fffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffff',
  a: 'fffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffc',
  b: '28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93',
  n: 'fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123',
  g: [
    '32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7',
    'bc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0',
  ],
};

// Node.js cannot set the signer's id of SM2, and browsers lack SM2. So the equation of
// GB/T 32918.2, section 7, stands here; the arithmetic of points is the library's.
export function sm({ elliptic, sm3 }) {
  const curve = new elliptic.curve.short(SM2);
  const order = integer(unhex(SM2.n));
  const id = utf8('1234567812345678');
  const signer = join(bigEndian(8 * id.length, 2), id, ...[SM2.a, SM2.b, ...SM2.g].map(unhex));
  const point = (key) => curve.decodePoint([...key]);
  return {
    digest: sm3,
    isKey: (key) => isUncompressed(key) && point(key).validate()
      && hex(key.subarray(1, 33)) < SM2.p && hex(key.subarray(33)) < SM2.p,
    async isSigned(key, message, signature) {
      const [r, s] = [integer(signature.subarray(0, 32)), integer(signature.subarray(32))];
      const t = (r + s) % order;
      if (![r, s, t].every((number) => number > 0n && number < order)) return false;
      const e = integer(await sm3(join(await sm3(join(signer, key.subarray(1))), message)));
      const sum = curve.g.mul(s.toString(16)).add(point(key).mul(t.toString(16)));
      return !sum.isInfinity() && (e + integer(sum.getX().toArray())) % order === r;
    },
  };
}
