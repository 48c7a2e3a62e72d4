#include "checksum.h"

#include <string.h>

/// tables[n][b] is the remainder of the byte b, followed by n zero bytes.
static uint32_t tables[8][256];

__attribute__((constructor)) static void fill_tables(void) {
  for (int byte = 0; byte < 256; byte++) {
    uint32_t rest = byte;
    for (int zeros = 0; zeros < 8; zeros++) {
      for (int bit = 0; bit < 8; bit++) rest = rest >> 1 ^ (rest & 1 ? 0x82f63b78 : 0);
      tables[zeros][byte] = rest;
    }
  }
}

uint32_t yilian_crc32c_plain(uint32_t before, const uint8_t *bytes, size_t count) {
  uint32_t rest = ~before;
  for (; count >= 8; bytes += 8, count -= 8) {
    uint32_t next = 0;
    for (int i = 0; i < 8; i++, rest >>= 8) next ^= tables[7 - i][bytes[i] ^ (rest & 0xff)];
    rest = next;
  }
  for (; count > 0; bytes++, count--) rest = rest >> 8 ^ tables[0][*bytes ^ (rest & 0xff)];
  return ~rest;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) static uint32_t by_instruction(
    uint32_t before, const uint8_t *bytes, size_t count) {
  uint64_t rest = ~before, word;
  for (; count >= sizeof word; bytes += sizeof word, count -= sizeof word) {
    memcpy(&word, bytes, sizeof word);
    rest = __builtin_ia32_crc32di(rest, word);
  }
  return yilian_crc32c_plain(~(uint32_t)rest, bytes, count);
}
#endif

uint32_t yilian_crc32c(uint32_t before, const uint8_t *bytes, size_t count) {
#if defined(__x86_64__)
  if (__builtin_cpu_supports("sse4.2")) return by_instruction(before, bytes, count);
#endif
  return yilian_crc32c_plain(before, bytes, count);
}

#if defined(__x86_64__)
// Debian builds RocksDB for any x86-64, so it sums each byte of its log and blobs by table. This
// stands in for `rocksdb::crc32c::Extend`, the same function. A RocksDB that is linked statically,
// or names it otherwise, keeps its own.
uint32_t _ZN7rocksdb6crc32c6ExtendEjPKcm(uint32_t, const uint8_t *, size_t)
    __attribute__((weak, alias("yilian_crc32c")));
#endif
