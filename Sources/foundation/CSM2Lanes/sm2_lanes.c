#include "sm2_lanes.h"

#if defined(__x86_64__)

#include <immintrin.h>

bool sm2_lanes_available(void) { return __builtin_cpu_supports("avx2"); }

/// Only functions with one of these marks contain AVX2 instructions.
#define AVX2 __attribute__((target("avx2")))
#define INLINE AVX2 __attribute__((always_inline)) static inline
#define UNROLLED _Pragma("clang loop unroll(full)")

enum { LIMBS = 9, BITS = 29, MASK = (1 << BITS) - 1, WORDS = 4 };
/// The shift that turns Montgomery's form for 2²⁵⁶ into that for R.
enum { TO_R = LIMBS * BITS - 256 };

/// The same limb or word of each lane.
typedef int64_t Limb __attribute__((vector_size(32), aligned(8)));
typedef uint64_t Word __attribute__((vector_size(32)));

/// A number modulo p in each lane, as Σ limb[i] · 2^(29 i), in Montgomery's form for R = 2²⁶¹.
///
/// Numbers are signed and not reduced, so sums and differences need no carries. Two bounds hold:
/// - A limb is at most about `weight` · 2²⁹ in size. Products and carried numbers have weight 1
///   and limbs from about 0 up, so the difference of two has weight 1, and their sum weight 2.
/// - A number is at most 32 p in size, so its top limb has weight 1.
typedef struct { Limb limb[LIMBS]; } Number;

/// The point (x / z², y / z³), with |x| ≤ 7 p, |y| ≤ 5 p and |z| ≤ 1.5 p.
typedef struct { Number x, y, z; } Point;
_Static_assert(sizeof(Point) == SM2_LANES_SUM_WORDS * sizeof(uint64_t), "callers keep points");

/// Sets each limb i of a number to an expression.
#define SET(number, expression) \
  UNROLLED for (int i = 0; i < LIMBS; i++) (number).limb[i] = (expression)

/// Gives a number the weight 1.
INLINE void carry(Number *a) {
  Limb carried = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    Limb limb = a->limb[i];
    a->limb[i] = (i < LIMBS - 1 ? limb & MASK : limb) + carried;
    carried = limb >> BITS;
  }
}

/// Multiplies the low 32 bits, with their signs.
INLINE Limb times(Limb a, Limb b) { return (Limb)_mm256_mul_epi32((__m256i)a, (__m256i)b); }

/// Writes the product, which lies between a · b / R and that plus p. The weights' product is at
/// most 3, so a column stays below 28 · 2⁵⁸ < 2⁶³. For a square, b is twice a.
INLINE void reduce(Number *restrict result, const Number *a, const Number *b, bool is_square) {
  // AVX2 shifts 64 bits without their sign only, so 2⁶³ is added to each column.
  const uint64_t bias = 1ull << 63;
  Word m[LIMBS], carried = (Word){0} + (bias >> BITS);
  UNROLLED for (int k = 0; k < 2 * LIMBS - 1; k++) {
    Limb products = {0};
    UNROLLED for (int i = 0; i < LIMBS; i++) {
      int j = k - i;
      if (j < 0 || j >= LIMBS || (is_square && j < i)) continue;
      products += times(a->limb[i], is_square && i == j ? a->limb[j] : b->limb[j]);
    }
    // Adding m · p clears a limb m, and later columns gain m · (2⁶⁴ − 2⁹⁶ − 2²²⁴ + 2²⁵⁶).
    Word column = (Word)products + (bias - (bias >> BITS));
    if (k >= 2 && k - 2 < LIMBS) column += m[k - 2] << (64 - 2 * BITS);
    if (k >= 3 && k - 3 < LIMBS) column -= m[k - 3] << (96 - 3 * BITS);
    if (k >= 7 && k - 7 < LIMBS) column -= m[k - 7] << (224 - 7 * BITS);
    if (k >= 8) column += m[k - 8] << (256 - 8 * BITS);
    column += carried;
    carried = column >> BITS;
    if (k < LIMBS) m[k] = column & MASK;
    else result->limb[k - LIMBS] = (Limb)(column & MASK);
  }
  result->limb[LIMBS - 1] = (Limb)(carried - (bias >> BITS));
}

AVX2 __attribute__((noinline)) static Number product(const Number *a, const Number *b) {
  Number result;
  reduce(&result, a, b, false);
  return result;
}

/// For weight 1.
AVX2 __attribute__((noinline)) static Number square(const Number *a) {
  Number result, twice;
  SET(twice, 2 * a->limb[i]);
  reduce(&result, a, &twice, true);
  return result;
}

// The formulas are those of `JacobianPoint`. Each multiplies z, so a z of zero stays zero.
// The comments give sizes in multiples of p: a product has at most 1 + |a| · |b| / 32.

AVX2 static void double_point(Point *p) {
  Number two_y, four_yy, below, above, slope, distance;
  SET(two_y, 2 * p->y.limb[i]);                                 // 10
  Number zz = square(&p->z), two_yy = product(&two_y, &p->y);   // 1.1, 2.6
  SET(below, p->x.limb[i] - zz.limb[i]);
  SET(above, p->x.limb[i] + zz.limb[i]);
  SET(four_yy, 2 * two_yy.limb[i]);
  Number third = product(&below, &above);                       // 3.1
  Number scaled_x = product(&p->x, &four_yy);                   // −1.2 to 2.2
  SET(slope, 3 * third.limb[i]);                                // 9.3
  carry(&slope);
  Number half_scaled_y = square(&two_yy);                       // 0 to 1.3
  Number slope_square = square(&slope);                         // 0 to 3.8
  Number z = product(&two_y, &p->z);                            // 1.5
  SET(p->z, z.limb[i]);
  SET(p->x, slope_square.limb[i] - 2 * scaled_x.limb[i]);       // −4.4 to 6.2
  carry(&p->x);
  SET(distance, scaled_x.limb[i] - p->x.limb[i]);
  Number tangent = product(&slope, &distance);                  // −2.2 to 3.2
  SET(p->y, tangent.limb[i] - 2 * half_scaled_y.limb[i]);       // 4.8
  carry(&p->y);
}

/// Adds an affine point whose x lies between 0 and 32 p.
AVX2 static void add_point(Point *p, const Number *x, const Number *y) {
  Number zz = square(&p->z), yz = product(y, &p->z);            // 1.1, 2.5
  Number run = product(x, &zz), rise = product(&yz, &zz);
  SET(run, run.limb[i] - p->x.limb[i]);                         // 9.1
  SET(rise, rise.limb[i] - p->y.limb[i]);                       // 6.1
  Number run_square = square(&run);                             // 0 to 3.6
  Number rise_square = square(&rise);                           // 0 to 2.2
  Number cube = product(&run_square, &run);                     // −1.1 to 2.1
  Number scaled_x = product(&p->x, &run_square);                // −0.8 to 1.8
  Number z = product(&p->z, &run), distance;                    // 1.5
  SET(p->z, z.limb[i]);
  SET(p->x, rise_square.limb[i] - cube.limb[i] - 2 * scaled_x.limb[i]);  // −5.7 to 4.9
  carry(&p->x);
  SET(distance, scaled_x.limb[i] - p->x.limb[i]);
  Number chord = product(&rise, &distance);                     // −1.5 to 2.5
  Number scaled_y = product(&p->y, &cube);                      // −0.4 to 1.4
  SET(p->y, chord.limb[i] - scaled_y.limb[i]);                  // 2.9
  carry(&p->y);
}

/// Splits the number in `words`, times 2^`shift`, into limbs.
INLINE Number unpacked(const Word words[WORDS], int shift) {
  Number result;
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    Word limb = {0};
    UNROLLED for (int j = 0; j < WORDS; j++) {
      int up = 64 * j + shift - BITS * i;
      if (up > -64 && up < BITS) limb |= up < 0 ? words[j] >> -up : words[j] << up;
    }
    result.limb[i] = (Limb)(limb & MASK);
  }
  return result;
}

/// 2²⁵⁶ − p, which is below 2²²⁵, times 2^`shift`.
INLINE Number beyond_prime(int shift) {
  const Word zero = {0}, words[WORDS] = {zero + 1, zero + 0xffffffff, zero, zero + (1ull << 32)};
  return unpacked(words, shift);
}

INLINE Point jacobian(Number x, Number y) {
  Number one = beyond_prime(TO_R);
  return (Point){product(&x, &one), product(&y, &one), one};
}

/// Writes a coordinate for each lane, `stride` coordinates apart.
AVX2 static void store(const Number *number, uint64_t *coordinates, size_t stride) {
  // Back to the form for 2²⁵⁶. This product is less than 2²²³ outside of 0 to p, so if it is
  // outside, its lowest 256 bits are p or more.
  Number factor = beyond_prime(0), small = product(number, &factor);
  UNROLLED for (int j = 0; j < WORDS; j++) {
    Word word = {0};
    UNROLLED for (int i = 0; i < LIMBS; i++) {
      int up = BITS * i - 64 * j;
      Word limb = (Word)small.limb[i];
      if (up > -BITS && up < 64) word |= up < 0 ? limb >> -up : limb << up;
    }
    UNROLLED for (int lane = 0; lane < SM2_LANES; lane++) {
      coordinates[WORDS * stride * lane + j] = word[lane];
    }
  }
}

// Public values.

/// Reads the coordinate at `index` of each lane.
INLINE Number coordinate(const uint64_t *lanes[SM2_LANES], size_t index) {
  Word words[WORDS];
  UNROLLED for (int j = 0; j < WORDS; j++) {
    size_t at = WORDS * index + j;
    words[j] = (Word){lanes[0][at], lanes[1][at], lanes[2][at], lanes[3][at]};
  }
  return unpacked(words, TO_R);
}

AVX2 static void add_term(Point *sum, const uint64_t *lanes[SM2_LANES], size_t term) {
  Number x = coordinate(lanes, 2 * term), y = coordinate(lanes, 2 * term + 1);
  add_point(sum, &x, &y);
}

AVX2 void sm2_lanes_sum(
    const void *terms, size_t key_count, size_t generator_count, size_t count, void *sums) {
  const uint64_t *lanes[SM2_LANES];
  size_t lane_words = 2 * WORDS * (key_count + generator_count);
  // An empty lane repeats the first.
  for (size_t i = 0; i < SM2_LANES; i++) {
    lanes[i] = (const uint64_t *)terms + lane_words * (i < count ? i : 0);
  }
  size_t column = key_count - 1;
  Point sum = jacobian(coordinate(lanes, 2 * column), coordinate(lanes, 2 * column + 1));
  for (;;) {
    if (column < generator_count) add_term(&sum, lanes, key_count + column);
    if (column-- == 0) break;
    double_point(&sum);
    add_term(&sum, lanes, column);
  }
  store(&sum.x, sums, 2);
  store(&sum.z, (uint64_t *)sums + WORDS, 2);
}

// Secrets.

/// Reads all eight points, and keeps the one that each lane wants.
AVX2 static void choose(Number *x, Number *y, const uint64_t *block, uint32_t digits) {
  Limb own = ((Limb){0} + digits) >> (Limb){0, 8, 16, 24};
  Limb negative = (own >> 3 & 1) - 1, wanted = (own ^ negative) & 7;
  Word words[2 * WORDS] = {0};
  UNROLLED for (int point = 0; point < 8; point++) {
    Word mask = (Word)(wanted == point);
    UNROLLED for (int j = 0; j < 2 * WORDS; j++) words[j] |= block[2 * WORDS * point + j] & mask;
  }
  *x = unpacked(words, TO_R);
  *y = unpacked(words + WORDS, TO_R);
  SET(*y, (y->limb[i] ^ negative) - negative);
}

AVX2 void sm2_lanes_begin(void *sum, const void *block, uint32_t digits) {
  Number x, y;
  choose(&x, &y, block, digits);
  *(Point *)sum = jacobian(x, y);
}

AVX2 void sm2_lanes_add(void *sum, const void *block, uint32_t digits) {
  Number x, y;
  choose(&x, &y, block, digits);
  add_point(sum, &x, &y);
}

AVX2 void sm2_lanes_double(void *sum) { double_point(sum); }

AVX2 void sm2_lanes_end(const void *sum, void *coordinates) {
  const Point *point = sum;
  store(&point->x, coordinates, 3);
  store(&point->y, (uint64_t *)coordinates + WORDS, 3);
  store(&point->z, (uint64_t *)coordinates + 2 * WORDS, 3);
}

#else

bool sm2_lanes_available(void) { return false; }

void sm2_lanes_sum(
    const void *terms, size_t key_count, size_t generator_count, size_t count, void *sums) {
  __builtin_trap();
}

void sm2_lanes_begin(void *sum, const void *block, uint32_t digits) { __builtin_trap(); }
void sm2_lanes_add(void *sum, const void *block, uint32_t digits) { __builtin_trap(); }
void sm2_lanes_double(void *sum) { __builtin_trap(); }
void sm2_lanes_end(const void *sum, void *coordinates) { __builtin_trap(); }

#endif
