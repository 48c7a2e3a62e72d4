#include "sm3_lanes.h"

enum { LANES = 8, BLOCK_BYTES = 64, LENGTH_BYTES = 8, DIGEST_BYTES = 32 };

/// Bytes of a message with its padding: 0x80, zeros, and its length at the end of a block.
static size_t padded(size_t length) {
  return ((length + LENGTH_BYTES) / BLOCK_BYTES + 1) * BLOCK_BYTES;
}

// A message with too large a share of the work would run on beside empty lanes. Leaving it out
// raises the share of the others, so ask again; the work shrinks by that share or more each time.
size_t sm3_lanes_cutoff(const size_t *lengths, size_t count) {
  size_t share = SIZE_MAX;
  for (;;) {
    size_t work = 0, longest = 0;
    for (size_t i = 0; i < count; i++) {
      if (padded(lengths[i]) > share) continue;
      work += padded(lengths[i]);
      if (lengths[i] > longest) longest = lengths[i];
    }
    if (work == 0) return 0;
    share = work / SM3_LANES_BUSY_MIN;
    if (padded(longest) <= share) return longest + 1;
  }
}

#if defined(__x86_64__)

#include <immintrin.h>
#include <string.h>

bool sm3_lanes_available(void) { return __builtin_cpu_supports("avx2"); }

/// Only functions with this mark contain AVX2 instructions.
#define AVX2 __attribute__((target("avx2")))

/// Eight words: mostly the same word of each lane.
typedef uint32_t Words __attribute__((vector_size(32)));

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

AVX2 static inline Words rotated(Words x, int bits) { return x << bits | x >> (32 - bits); }

// Section 4.4, arranged so that one rotation is by a whole byte, which takes one instruction.
AVX2 static inline Words p0(Words x) { return x ^ rotated(x ^ rotated(x, 8), 9); }
AVX2 static inline Words p1(Words x) { return x ^ rotated(x ^ rotated(x, 8), 15); }

/// Reads four words at `offset` of every block, so that block i fills lane i. `swap` puts their
/// bytes in order.
AVX2 static inline void load(Words w[4], const uint8_t *blocks[LANES], int offset, __m128i swap) {
  __m256i rows[4];
  for (int i = 0; i < 4; i++) {
    const void *low = blocks[i] + offset, *high = blocks[i + 4] + offset;
    rows[i] = _mm256_shuffle_epi8(_mm256_loadu2_m128i(high, low), _mm256_set_m128i(swap, swap));
  }
  __m256i front01 = _mm256_unpacklo_epi32(rows[0], rows[1]);
  __m256i front23 = _mm256_unpacklo_epi32(rows[2], rows[3]);
  __m256i back01 = _mm256_unpackhi_epi32(rows[0], rows[1]);
  __m256i back23 = _mm256_unpackhi_epi32(rows[2], rows[3]);
  w[0] = (Words)_mm256_unpacklo_epi64(front01, front23);
  w[1] = (Words)_mm256_unpackhi_epi64(front01, front23);
  w[2] = (Words)_mm256_unpacklo_epi64(back01, back23);
  w[3] = (Words)_mm256_unpackhi_epi64(back01, back23);
}

/// Compresses the block in the first 16 words of `w` into each lane of `v`. Section 5.3, with its
/// names.
AVX2 __attribute__((noinline)) static void sm3_compress(Words *restrict v, Words *restrict w) {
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
AVX2 __attribute__((always_inline)) static inline void hash_all(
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

AVX2 void sm3_lanes_hash(const uint8_t *bytes, const size_t *lengths, size_t count, void *digests) {
  hash_all(0, bytes, NULL, lengths, count, digests);
}

AVX2 void sm3_lanes_hash_ranges(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests) {
  hash_all(domain, bytes, starts, lengths, count, digests);
}

AVX2 void sm3_lanes_hash_pairs(uint8_t domain, const void *pairs, size_t count, void *digests) {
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

#else

bool sm3_lanes_available(void) { return false; }

void sm3_lanes_hash(const uint8_t *bytes, const size_t *lengths, size_t count, void *digests) {
  __builtin_trap();
}

void sm3_lanes_hash_ranges(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests) {
  __builtin_trap();
}

void sm3_lanes_hash_pairs(uint8_t domain, const void *pairs, size_t count, void *digests) {
  __builtin_trap();
}

#endif
