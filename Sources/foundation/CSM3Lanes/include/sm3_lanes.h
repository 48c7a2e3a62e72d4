// SM3 (GB/T 32905) of many independent messages, eight at a time, or sixteen with AVX-512.
// Why this is C: docs/internals/decisions.md.
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/// Fewest lanes that must be busy to beat hashing one by one.
enum { SM3_LANES_BUSY_MIN = 4 };

/// Whether the processor and the operating system support AVX2.
bool sm3_lanes_available(void);

/// The length in bytes from which messages of this set are faster hashed alone; 0 if all are.
size_t sm3_lanes_cutoff(const size_t *lengths, size_t count);

/// Hashes `count` messages that lie end to end in `bytes`, and writes 32 bytes for each, in order.
/// Requires `sm3_lanes_available()`.
void sm3_lanes_hash(const uint8_t *bytes, const size_t *lengths, size_t count, void *digests);

/// The same for `domain ‖ message`, where message i begins at `bytes + starts[i]`.
void sm3_lanes_hash_ranges(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests);

/// Hashes `domain ‖ left ‖ right` for `count` pairs of digests. Each digest, also each result, is
/// four uint64_t, the most significant first. Requires `sm3_lanes_available()`.
void sm3_lanes_hash_pairs(uint8_t domain, const void *pairs, size_t count, void *digests);
