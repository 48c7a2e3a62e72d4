#include "width.h"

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

bool sm3_lanes_available(void) { return __builtin_cpu_supports("avx2"); }

static const Width *width_for(size_t count) {
  bool is_wide = count > 8 && __builtin_cpu_supports("avx512bw");
  return is_wide ? &sm3_sixteen_lanes : &sm3_eight_lanes;
}

#else

bool sm3_lanes_available(void) { return false; }

static const Width *width_for(size_t count) { __builtin_trap(); }

#endif

void sm3_lanes_hash(const uint8_t *bytes, const size_t *lengths, size_t count, void *digests) {
  width_for(count)->hash(bytes, lengths, count, digests);
}

void sm3_lanes_hash_ranges(
    uint8_t domain, const uint8_t *bytes, const size_t *starts, const size_t *lengths, size_t count,
    void *digests) {
  width_for(count)->hash_ranges(domain, bytes, starts, lengths, count, digests);
}

void sm3_lanes_hash_pairs(uint8_t domain, const void *pairs, size_t count, void *digests) {
  width_for(count)->hash_pairs(domain, pairs, count, digests);
}
