// Sums of points on the SM2 curve, four at a time.
// Why this is C: docs/internals/decisions.md.
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { SM2_LANES = 4 };

/// Whether the processor and the operating system support AVX2. All other functions require it.
bool sm2_lanes_available(void);

// A coordinate is four uint64_t, the least significant first, in Montgomery's form for 2²⁵⁶.

/// Computes Σ 2^i · (key[i] + generator[i]) in each lane, for public values.
///
/// `terms` has the x and y of `key_count` and then `generator_count` points for each of `count`
/// lanes, where 0 < `count` ≤ 4 and `generator_count` ≤ `key_count`.
///
/// `sums` gets the Jacobian x and z of all four lanes. A sum is void unless both are below p
/// and z is not zero. It is void whenever an addition met equal or opposite points, or infinity.
void sm2_lanes_sum(
    const void *terms, size_t key_count, size_t generator_count, size_t count, void *sums);

// The steps of a multiplication by secrets. No branch or address depends on a secret.

/// The uint64_t at `sum`, which hold a point for each lane.
enum { SM2_LANES_SUM_WORDS = 108 };

/// Sets each lane to one of the eight points in `block`, or to its negative.
///
/// Byte i of `digits` is for lane i. From 8 to 15 it means the point `digits - 8`, and from 0 to 7
/// the negative of the point `7 - digits`.
void sm2_lanes_begin(void *sum, const void *block, uint32_t digits);

/// Adds such a point to each lane.
void sm2_lanes_add(void *sum, const void *block, uint32_t digits);

void sm2_lanes_double(void *sum);

/// Writes the Jacobian x, y and z of each lane, which are void unless all are below p.
void sm2_lanes_end(const void *sum, void *coordinates);
