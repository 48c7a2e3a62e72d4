// The sums of points that SM2 verifications need, four at a time. For public values only.
// Why this is C: docs/internals/decisions.md.
#pragma once

#include <stdbool.h>
#include <stddef.h>

enum { SM2_LANES = 4 };

/// Whether the processor and the operating system support AVX2.
bool sm2_lanes_available(void);

/// Computes Σ 2^i · (key[i] + generator[i]) in each lane. Requires `sm2_lanes_available()`.
///
/// A coordinate is four uint64_t, the least significant first, in Montgomery's form for 2²⁵⁶.
/// `terms` has the x and y of `key_count` and then `generator_count` points for each of `count`
/// lanes, where 0 < `count` ≤ 4 and `generator_count` ≤ `key_count`.
///
/// `sums` gets the Jacobian x and z of each of these lanes. A sum is void unless both are below p
/// and z is not zero. That is so whenever an addition meets equal points, opposite ones or infinity.
void sm2_lanes_sum(
    const void *terms, size_t key_count, size_t generator_count, size_t count, void *sums);
