// CRC-32C (RFC 3720, appendix B.4). In C because Swift cannot choose instructions at run time.
#pragma once

#include <stddef.h>
#include <stdint.h>

/// The checksum of the bytes that had the checksum `before`, followed by these. It is 0 for none.
uint32_t yilian_crc32c(uint32_t before, const uint8_t *bytes, size_t count);

/// The same on any processor.
uint32_t yilian_crc32c_plain(uint32_t before, const uint8_t *bytes, size_t count);
