// SM3 in vectors of any width. The file that includes this one defines `LANES`, and `WIDE`, which
// enables the instructions for one function. It then defines `load`.
#include <immintrin.h>
#include <string.h>

#include "width.h"

/// A word for each lane: mostly the same word of each message.
typedef uint32_t Words __attribute__((vector_size(4 * LANES)));

/// A message on its way through a lane.
typedef struct {
  const uint8_t *bytes;
  /// 1 if a domain byte comes before `bytes`, else 0. `length` includes it.
  size_t prefix;
  size_t length;
  /// Bytes compressed so far, padding included.
  size_t offset;
  /// Where the result goes; null while the lane is empty.
  uint8_t *digest;
  /// Room for a block that contains padding.
  uint8_t tail[BLOCK_BYTES];
} Lane;

/// Section 4.1.
static const uint32_t initial_value[8] = {
  0x7380166f, 0x4914b2b9, 0x172442d7, 0xda8a0600, 0xa96f30bc, 0x163138aa, 0xe38dee4d, 0xb0fb0e4e,
};

WIDE static inline Words rotated(Words x, int bits) { return x << bits | x >> (32 - bits); }

// Section 4.4, arranged so that one rotation is by a whole byte, which takes one instruction.
WIDE static inline Words p0(Words x) { return x ^ rotated(x ^ rotated(x, 8), 9); }
WIDE static inline Words p1(Words x) { return x ^ rotated(x ^ rotated(x, 8), 15); }

/// Reads four words at `offset` of every block, so that block i fills lane i. `swap` puts their
/// bytes in order.
WIDE static inline void load(Words w[4], const uint8_t *blocks[LANES], int offset, __m128i swap);

/// Compresses the block in the first 16 words of `w` into each lane of `v`. Section 5.3, with its
/// names.
WIDE __attribute__((noinline)) static void sm3_compress(Words *restrict v, Words *restrict w) {
  Words a = v[0], b = v[1], c = v[2], d = v[3], e = v[4], f = v[5], g = v[6], h = v[7];
#pragma clang loop unroll(full)
  for (int j = 0; j < 64; j++) {
    // Expanding here gives the processor work while a round waits for the one before.
    int k = j + 4;
    if (k >= 16) {
      w[k] = p1(w[k - 16] ^ w[k - 9] ^ rotated(w[k - 3], 15)) ^ rotated(w[k - 13], 7) ^ w[k - 6];
    }
    uint32_t t = __builtin_rotateleft32(j < 16 ? 0x79cc4519 : 0x7a879d8a, j % 32);
    Words ff = j < 16 ? a ^ b ^ c : (a & b) | (a & c) | (b & c);
    Words gg = j < 16 ? e ^ f ^ g : (e & f) | (~e & g);
    Words ss1 = rotated(rotated(a, 12) + e + t, 7);
    Words ss2 = ss1 ^ rotated(a, 12);
    Words tt1 = ff + d + ss2 + (w[j] ^ w[k]);
    Words tt2 = gg + h + ss1 + w[j];
    d = c, c = rotated(b, 9), b = a, a = tt1;
    h = g, g = rotated(f, 19), f = e, e = p0(tt2);
  }
  v[0] ^= a, v[1] ^= b, v[2] ^= c, v[3] ^= d, v[4] ^= e, v[5] ^= f, v[6] ^= g, v[7] ^= h;
}

/// Takes the next block of the lane's padded message. Section 5.2.
static inline const uint8_t *next_block(Lane *lane, uint8_t domain) {
  size_t start = lane->offset;
  lane->offset += BLOCK_BYTES;
  bool is_full = lane->offset <= lane->length;
  if (is_full && start >= lane->prefix) return lane->bytes + (start - lane->prefix);
  memset(lane->tail, 0, BLOCK_BYTES);
  size_t from = start, end = is_full ? lane->offset : lane->length;
  if (from < lane->prefix) lane->tail[from++] = domain;
  if (from < end) memcpy(&lane->tail[from - start], &lane->bytes[from - lane->prefix], end - from);
  if (!is_full && start <= end) lane->tail[end - start] = 0x80;
  if (lane->offset == padded(lane->length)) {
    uint64_t bits = __builtin_bswap64(8 * lane->length);
    memcpy(lane->tail + BLOCK_BYTES - LENGTH_BYTES, &bits, LENGTH_BYTES);
  }
  return lane->tail;
}

/// Without `starts` the messages lie end to end, and have no domain before them.
WIDE __attribute__((always_inline)) static inline void hash_all(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests) {
  Lane lanes[LANES] = {0};
  union {
    Words vectors[8];
    uint32_t words[8][LANES];
  } state = {0};
  for (size_t begun = 0, ended = 0, joined = 0; ended < count;) {
    const uint8_t *blocks[LANES];
    for (int i = 0; i < LANES; i++) {
      Lane *lane = &lanes[i];
      if (!lane->digest && begun < count) {
        lane->prefix = starts != NULL;
        lane->bytes = bytes + (starts ? starts[begun] : joined);
        lane->length = lane->prefix + lengths[begun];
        lane->offset = 0;
        lane->digest = (uint8_t *)digests + DIGEST_BYTES * begun;
        for (int j = 0; j < 8; j++) state.words[j][i] = initial_value[j];
        joined += lengths[begun++];
      }
      // An empty lane computes something that nobody reads.
      blocks[i] = lane->digest ? next_block(lane, domain) : lane->tail;
    }
    Words w[68];
    const __m128i swap = _mm_setr_epi8(3, 2, 1, 0, 7, 6, 5, 4, 11, 10, 9, 8, 15, 14, 13, 12);
    for (int j = 0; j < 16; j += 4) load(w + j, blocks, 4 * j, swap);
    sm3_compress(state.vectors, w);
    for (int i = 0; i < LANES; i++) {
      Lane *lane = &lanes[i];
      if (!lane->digest || lane->offset < padded(lane->length)) continue;
      for (int j = 0; j < 8; j++) {
        uint32_t word = __builtin_bswap32(state.words[j][i]);
        memcpy(lane->digest + j * sizeof word, &word, sizeof word);
      }
      lane->digest = NULL;
      ended++;
    }
  }
}

WIDE static void hash(const uint8_t *bytes, const size_t *lengths, size_t count, void *digests) {
  hash_all(0, bytes, NULL, lengths, count, digests);
}

WIDE static void hash_ranges(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests) {
  hash_all(domain, bytes, starts, lengths, count, digests);
}

WIDE static void hash_pairs(uint8_t domain, const void *pairs, size_t count, void *digests) {
  const __m128i swap = _mm_setr_epi8(4, 5, 6, 7, 0, 1, 2, 3, 12, 13, 14, 15, 8, 9, 10, 11);
  const Words zero = {0};
  for (size_t first = 0; first < count; first += LANES) {
    size_t busy = count - first < LANES ? count - first : LANES;
    const uint8_t *blocks[LANES];
    for (size_t i = 0; i < LANES; i++) {
      blocks[i] = (const uint8_t *)pairs + BLOCK_BYTES * (first + (i < busy ? i : 0));
    }
    Words pair[16], v[8], w[68];
    for (int j = 0; j < 16; j += 4) load(pair + j, blocks, 4 * j, swap);
    for (int j = 0; j < 8; j++) v[j] = zero + initial_value[j];
    // The domain moves each byte on by one, and the last one into the second block.
    for (int j = 0; j < 16; j++) w[j] = (j ? pair[j - 1] : zero + domain) << 24 | pair[j] >> 8;
    sm3_compress(v, w);
    for (int j = 1; j < 15; j++) w[j] = zero;
    w[0] = pair[15] << 24 | 0x800000, w[15] = zero + 8 * (1 + BLOCK_BYTES);
    sm3_compress(v, w);
    uint32_t words[8][LANES];
    memcpy(words, v, sizeof words);
    for (size_t i = 0; i < busy; i++) {
      uint64_t *digest = (uint64_t *)digests + 4 * (first + i);
      for (int j = 0; j < 4; j++) digest[j] = (uint64_t)words[2 * j][i] << 32 | words[2 * j + 1][i];
    }
  }
}
