// The functions of sm3_lanes.h for one width of vectors.
#pragma once

#include "sm3_lanes.h"

enum { BLOCK_BYTES = 64, LENGTH_BYTES = 8, DIGEST_BYTES = 32 };

/// Bytes of a message with its padding: 0x80, zeros, and its length at the end of a block.
static inline size_t padded(size_t length) {
  return ((length + LENGTH_BYTES) / BLOCK_BYTES + 1) * BLOCK_BYTES;
}

typedef struct {
  typeof(sm3_lanes_hash) *hash;
  typeof(sm3_lanes_hash_ranges) *hash_ranges;
  typeof(sm3_lanes_hash_pairs) *hash_pairs;
} Width;

extern const Width sm3_eight_lanes, sm3_sixteen_lanes;
