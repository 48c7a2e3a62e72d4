// CRC-32C (RFC 3720, appendix B.4). ISA-L computes it. In C because RocksDB calls it too.
#pragma once

#include <stddef.h>
#include <stdint.h>

/// The checksum of the bytes that had the checksum `before`, followed by these. It is 0 for none.
uint32_t yilian_crc32c(uint32_t before, const uint8_t *bytes, size_t count);
