#if defined(__x86_64__)

#define LANES 8
#define WIDE __attribute__((target("avx2")))
#include "lanes.h"

WIDE static inline void load(Words w[4], const uint8_t *blocks[LANES], int offset, __m128i swap) {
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

const Width sm3_eight_lanes = {hash, hash_ranges, hash_pairs};

#endif
