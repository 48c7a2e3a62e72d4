#if defined(__x86_64__)

#define LANES 16
#define WIDE __attribute__((target("avx512bw,evex512")))
#include "lanes.h"

WIDE static inline void load(Words w[4], const uint8_t *blocks[LANES], int offset, __m128i swap) {
  __m512i rows[4];
  for (int i = 0; i < 4; i++) {
    const void *first = blocks[i] + offset, *second = blocks[i + 4] + offset;
    const void *third = blocks[i + 8] + offset, *fourth = blocks[i + 12] + offset;
    __m512i low = _mm512_castsi256_si512(_mm256_loadu2_m128i(second, first));
    __m512i row = _mm512_inserti64x4(low, _mm256_loadu2_m128i(fourth, third), 1);
    rows[i] = _mm512_shuffle_epi8(row, _mm512_broadcast_i32x4(swap));
  }
  __m512i front01 = _mm512_unpacklo_epi32(rows[0], rows[1]);
  __m512i front23 = _mm512_unpacklo_epi32(rows[2], rows[3]);
  __m512i back01 = _mm512_unpackhi_epi32(rows[0], rows[1]);
  __m512i back23 = _mm512_unpackhi_epi32(rows[2], rows[3]);
  w[0] = (Words)_mm512_unpacklo_epi64(front01, front23);
  w[1] = (Words)_mm512_unpackhi_epi64(front01, front23);
  w[2] = (Words)_mm512_unpacklo_epi64(back01, back23);
  w[3] = (Words)_mm512_unpackhi_epi64(back01, back23);
}

const Width sm3_sixteen_lanes = {hash, hash_ranges, hash_pairs};

#endif
