// Web Crypto checks the signature. It takes more points than nodes do, so those are checked here.

import { integer } from '../verifier/src/bytes.js';
import { divide, mod, power, repeat } from './arithmetic.js';

const P = 2n ** 255n - 19n;
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
const D = divide(-121665n, 121666n, P);
const ROOT_OF_MINUS_ONE = power(2n, (P - 1n) / 4n, P);

// RFC 8032, 5.1.4.
function add([x1, y1, z1, t1], [x2, y2, z2, t2]) {
  const [a, b] = [(y1 - x1) * (y2 - x2), (y1 + x1) * (y2 + x2)];
  const [c, d] = [(2n * D * t1 * t2) % P, 2n * z1 * z2];
  const [e, f, g, h] = [b - a, d - c, d + c, b + a];
  return [e * f, g * h, f * g, e * h].map((coordinate) => mod(coordinate, P));
}

function hasPrimeOrder(encoded) {
  // The top bit chooses between a point and its opposite, which have the same order.
  const y = BigInt.asUintN(255, integer([...encoded].reverse()));
  const square = divide(y * y - 1n, D * y * y + 1n, P);
  const root = power(square, (P + 3n) / 8n, P);
  const x = [root, root * ROOT_OF_MINUS_ONE].find((guess) => (guess * guess) % P === square);
  if (y >= P || !x) return false;
  const multiple = repeat([x, y, 1n, x * y], ORDER, add, [0n, 1n, 1n, 0n]);
  return multiple[0] === 0n && multiple[1] === multiple[2];
}

export const isKey = (key) => key.length === 32 && hasPrimeOrder(key);

export async function isSigned(key, message, signature) {
  const loaded = await crypto.subtle.importKey('raw', key, 'Ed25519', false, ['verify']);
  return hasPrimeOrder(signature.subarray(0, 32))
    && crypto.subtle.verify('Ed25519', loaded, signature, message);
}
