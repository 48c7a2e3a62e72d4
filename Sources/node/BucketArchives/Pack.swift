internal import Cryptography
internal import LedgerModel

/// Values that lie together in one encrypted object (docs/spec/09-storage.md, L14).
///
/// The name and the key both follow from the digest of the values, which only the node has. So no
/// key is managed, and writing the same values again makes the same object.
struct Pack {
  /// A row of the table `packed`: digest of the pack 32 ‖ its length 4 ‖ start 4 ‖ length 4.
  struct Entry {
    let digest: Digest
    let packBytes: Int
    let range: Range<Int>

    var encoded: [UInt8] {
      digest.bytes
        + [packBytes, range.lowerBound, range.count].flatMap { UInt32($0).bigEndianBytes }
    }
  }

  /// Begins every pack, so that its digest is none that the chain shows.
  static let head: [UInt8] = Array("YLPACK01".utf8)
  static let tagBytes: Int = 16

  let digest: Digest
  let suite: any CryptoSuite

  var name: String { derived("name").hex }

  func seal(_ values: [UInt8]) throws(CryptographyFault) -> [UInt8] {
    let head = Self.head
    return try suite.seal(values.span, key: key, nonce: nonce, authenticating: head.span)
  }

  /// The values of an object; `nil` unless they have this pack's digest.
  func open(_ object: [UInt8]) -> [UInt8]? {
    let head = Self.head
    let opened = try? suite.open(object.span, key: key, nonce: nonce, authenticating: head.span)
    guard let values = opened?.copyBytes(), suite.hash(values.span) == digest else { return nil }
    return values
  }

  /// A key encrypts one plaintext only, so the nonce can be fixed.
  private var nonce: [UInt8] { [UInt8](repeating: 0, count: suite.nonceByteCount) }

  private var key: SecretBytes {
    SecretBytes(copying: Array(derived("key").bytes.prefix(suite.symmetricKeyByteCount)))
  }

  private func derived(_ label: String) -> Digest {
    let message = Array(label.utf8)
    return suite.authenticate(message.span, key: SecretBytes(copying: digest.bytes))
  }
}

extension Pack.Entry {
  init?(decoding row: [UInt8]) {
    guard row.count == 44, let digest = Digest(row[..<32]),
      let total = UInt32(bigEndian: row[32..<36]), let start = UInt32(bigEndian: row[36..<40]),
      let count = UInt32(bigEndian: row[40...]), Int(start) + Int(count) <= total
    else { return nil }
    self.init(digest: digest, packBytes: Int(total), range: Int(start)..<Int(start) + Int(count))
  }
}
