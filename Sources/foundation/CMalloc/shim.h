// The settings of the C library's allocator, which the module Glibc lacks.
#include <malloc.h>

/// Lets freed memory serve the next block or portion. By default buffers of megabytes go back to
/// the kernel, which must clear each page again for the next one.
static inline void yilian_keep_freed_memory(void) {
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
  mallopt(M_TRIM_THRESHOLD, 64 << 20);
  mallopt(M_TOP_PAD, 4 << 20);
}
