public import Cryptography

/// A place in the index: all keys that begin with the same half-bytes.
public struct IndexPlace: Hashable, Sendable {
  /// The place of all keys.
  public static let root = IndexPlace(path: .zero, nibbleCount: 0)

  /// The half-bytes, padded with zero.
  let path: Digest
  /// Half-bytes that lead there, 0 ... `NodeKey.nibblesMax`.
  public let nibbleCount: Int

  private init(path: Digest, nibbleCount: Int) {
    self.path = path
    self.nibbleCount = nibbleCount
  }

  /// Whether a key begins with these half-bytes.
  public func holds(_ key: Digest) -> Bool {
    (0..<nibbleCount).allSatisfy { key.nibble($0) == path.nibble($0) }
  }

  /// The least and the greatest key that there can be.
  public var keys: ClosedRange<Digest> {
    var last = path.bytes
    for index in last.indices.dropFirst(nibbleCount / 2) { last[index] = .max }
    if !nibbleCount.isMultiple(of: 2) { last[nibbleCount / 2] = path.bytes[nibbleCount / 2] | 15 }
    return path...(Digest(last) ?? path)
  }

  /// The place one half-byte further.
  package func child(_ nibble: Int) -> IndexPlace {
    precondition(nibbleCount < NodeKey.nibblesMax, "a key ends here")
    var bytes = path.bytes
    bytes[nibbleCount / 2] |= UInt8(nibbleCount.isMultiple(of: 2) ? nibble << 4 : nibble)
    return IndexPlace(path: Digest(bytes) ?? .zero, nibbleCount: nibbleCount + 1)
  }

  /// The place one half-byte before; `nil` for the root.
  var parent: IndexPlace? {
    guard nibbleCount > 0 else { return nil }
    var bytes = path.bytes
    bytes[(nibbleCount - 1) / 2] &= nibbleCount.isMultiple(of: 2) ? 0xf0 : 0
    return IndexPlace(path: Digest(bytes) ?? .zero, nibbleCount: nibbleCount - 1)
  }

  /// The node there that a version wrote.
  func node(of version: IndexVersion) -> NodeKey {
    NodeKey(version: version, prefixOf: path, nibbleCount: nibbleCount)
  }

  /// `number of half-bytes ‖ half-bytes`, two to a byte, the earlier one high.
  public var encoded: [UInt8] { [UInt8(nibbleCount)] + path.bytes.prefix((nibbleCount + 1) / 2) }

  /// Reads what `encoded` writes.
  /// - Throws: `MerkleDecodingFault` for any other bytes.
  public init(decoding bytes: [UInt8]) throws(MerkleDecodingFault) {
    var reader = ByteReader(bytes)
    nibbleCount = Int(try reader.byte())
    let packed = reader.rest()
    guard nibbleCount <= NodeKey.nibblesMax, packed.count == (nibbleCount + 1) / 2 else {
      throw .malformed(.pathLength)
    }
    if nibbleCount % 2 == 1, let last = packed.last, last & 15 != 0 {
      throw .malformed(.pathPadding)
    }
    let padding = [UInt8](repeating: 0, count: Digest.byteCount - packed.count)
    path = Digest(packed + padding) ?? .zero
  }
}
