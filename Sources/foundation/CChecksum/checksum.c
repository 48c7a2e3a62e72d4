#include "checksum.h"

#include <isa-l/crc.h>
#include <limits.h>

uint32_t yilian_crc32c(uint32_t before, const uint8_t *bytes, size_t count) {
  uint32_t rest = ~before;
  while (count > 0) {
    int part = count < INT_MAX ? (int)count : INT_MAX;
    rest = crc32_iscsi((unsigned char *)bytes, part, rest);
    bytes += part;
    count -= part;
  }
  return ~rest;
}

#if defined(__x86_64__)
// Debian builds RocksDB for any x86-64, so it sums each byte of its log and blobs by table. This
// stands in for `rocksdb::crc32c::Extend`, the same function. A RocksDB that is linked statically,
// or names it otherwise, keeps its own.
uint32_t _ZN7rocksdb6crc32c6ExtendEjPKcm(uint32_t, const uint8_t *, size_t)
    __attribute__((weak, alias("yilian_crc32c")));
#endif
