internal import CGcrypt

/// The digest of a file that comes in pieces, by any algorithm that libgcrypt has.
///
/// It compares the checksums that other systems state, so weak algorithms such as MD5 are among
/// them. Nothing that the ledger proves rests on those.
package struct RunningHash: ~Copyable {
  private let handle: gcry_md_hd_t
  private let byteCount: Int

  /// - Parameter algorithm: In capitals without marks, such as `SHA256` or `SM3`.
  /// - Returns: `nil` for an algorithm that is not known.
  package init?(_ algorithm: String) {
    _ = Libraries.gcrypt
    let isThirdSHA = algorithm.hasPrefix("SHA3") && algorithm != "SHA384"
    let number = gcry_md_map_name(isThirdSHA ? "SHA3-\(algorithm.dropFirst(4))" : algorithm)
    let byteCount = Int(gcry_md_get_algo_dlen(number))
    var opened: gcry_md_hd_t?
    guard byteCount > 0, gcry_md_open(&opened, number, 0) == 0, let opened else { return nil }
    handle = opened
    self.byteCount = byteCount
  }

  deinit { gcry_md_close(handle) }

  package mutating func add(_ piece: [UInt8]) { gcry_md_write(handle, piece, piece.count) }

  package consuming func finish() -> [UInt8] {
    Array(UnsafeBufferPointer(start: gcry_md_read(handle, 0), count: byteCount))
  }
}
