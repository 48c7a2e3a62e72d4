// The hash function of GB/T 32905, which browsers lack. The names are the standard's.

const START = [
  0x7380166f, 0x4914b2b9, 0x172442d7, 0xda8a0600, 0xa96f30bc, 0x163138aa, 0xe38dee4d, 0xb0fb0e4e,
];

const rotate = (word, bits) => (word << bits) | (word >>> (32 - bits));
const p0 = (word) => word ^ rotate(word, 9) ^ rotate(word, 17);
const p1 = (word) => word ^ rotate(word, 15) ^ rotate(word, 23);

export function sm3(message) {
  const padded = new Uint8Array(Math.ceil((message.length + 9) / 64) * 64);
  const view = new DataView(padded.buffer);
  padded.set(message);
  padded[message.length] = 0x80;
  view.setBigUint64(padded.length - 8, 8n * BigInt(message.length));
  let state = START;
  for (let offset = 0; offset < padded.length; offset += 64) state = compress(state, view, offset);
  state.forEach((word, index) => view.setInt32(4 * index, word));
  return padded.slice(0, 32);
}

function compress(state, view, offset) {
  const w = new Int32Array(68);
  for (let j = 0; j < 68; j++) {
    w[j] = j < 16 ? view.getInt32(offset + 4 * j)
      : p1(w[j - 16] ^ w[j - 9] ^ rotate(w[j - 3], 15)) ^ rotate(w[j - 13], 7) ^ w[j - 6];
  }
  let [a, b, c, d, e, f, g, h] = state;
  for (let j = 0; j < 64; j++) {
    const ss1 = rotate(rotate(a, 12) + e + rotate(j < 16 ? 0x79cc4519 : 0x7a879d8a, j), 7);
    const ff = j < 16 ? a ^ b ^ c : (a & b) | (a & c) | (b & c);
    const gg = j < 16 ? e ^ f ^ g : (e & f) | (~e & g);
    const tt1 = (ff + d + (ss1 ^ rotate(a, 12)) + (w[j] ^ w[j + 4])) | 0;
    const tt2 = (gg + h + ss1 + w[j]) | 0;
    [a, b, c, d, e, f, g, h] = [tt1, a, rotate(b, 9), c, p0(tt2), e, rotate(f, 19), g];
  }
  return [a, b, c, d, e, f, g, h].map((word, index) => word ^ state[index]);
}
