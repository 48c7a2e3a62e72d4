extension [UInt8] {
  /// FNV-1a in 32 hexadecimal digits. It tells documents apart in readers, and proves nothing.
  var fingerprint: String {
    let prime: UInt128 = 1 << 88 + 0x13B
    var hash: UInt128 = 0x6C62_272E_07BB_0142_62B8_2175_6295_C58D
    for byte in self { hash = (hash ^ UInt128(byte)) &* prime }
    return hash.padded(to: 32, radix: 16)
  }
}
