// Verifies signatures of GB/T 32918.2, which browsers lack.

import { bigEndian, integer, join, utf8 } from '../verifier/src/bytes.js';
import { divide, mod, repeat } from './arithmetic.js';
import { sm3 } from './sm3.js';

const P = 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn;
const B = 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n;
const N = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const GX = 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n;
const GY = 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n;
const SIGNER = join(
  [0, 128], utf8('1234567812345678'), ...[P - 3n, B, GX, GY].map((n) => bigEndian(n, 32)));

// The complete formula of Renes, Costello and Batina (2016) for a = -3. It also holds for equal
// and opposite points and for infinity, so a forger finds no special case to aim at.
function add([x1, y1, z1], [x2, y2, z2]) {
  const [xx, yy, zz] = [x1 * x2, y1 * y2, z1 * z2];
  const [xy, yz, xz] = [x1 * y2 + x2 * y1, y1 * z2 + y2 * z1, x1 * z2 + x2 * z1];
  const u = (3n * (B * zz - xz)) % P;
  const v = (3n * (B * xz - xx - 3n * zz)) % P;
  const w = 3n * (xx - zz);
  return [xy * (yy - u) - yz * v, w * v + (yy + u) * (yy - u), yz * (yy + u) + xy * w]
    .map((coordinate) => coordinate % P);
}

const times = ([x, y], count) => repeat([x, y, 1n], count, add, [0n, 1n, 0n]);
const halves = (bytes) => [integer(bytes.subarray(-64, -32)), integer(bytes.subarray(-32))];

export function isKey(key) {
  if (key.length !== 65 || key[0] !== 4) return false;
  const [x, y] = halves(key);
  return x < P && y < P && mod(x * x * x - 3n * x + B - y * y, P) === 0n;
}

export function isSigned(key, message, signature) {
  const [r, s] = halves(signature);
  const t = (r + s) % N;
  if (![r, s, t].every((number) => number > 0n && number < N)) return false;
  const e = integer(sm3(join(sm3(join(SIGNER, key.subarray(1))), message)));
  const [x, , z] = add(times([GX, GY], s), times(halves(key), t));
  return z !== 0n && (e + divide(x, z, P)) % N === r;
}
