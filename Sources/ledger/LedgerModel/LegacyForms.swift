package import Cryptography
internal import Wire

// The index of commit 4ac7929 (docs/spec/05-proofs.md, P11).

extension AssetID {
  /// The whole hash of the name, whether the asset is public or not.
  package func legacyIndexKey(_ suite: any CryptoSuite) -> Digest {
    suite.hash(.assetKey, hashedName)
  }
}

extension AssetLeaf {
  /// Reads a leaf that is a protobuf message. A leaf of today's length is never taken for one.
  package init?(legacy bytes: [UInt8]) {
    var reader = WireReader(bytes)
    let sequence = reader.uint64(1) ?? 0
    let (head, value) = (reader.bytes(2) ?? [], reader.bytes(3) ?? [])
    let position = reader.uint64(4) ?? 0
    guard bytes.count != Self.byteCount, reader.isAtEnd, sequence < .max, let head = Digest(head),
      let value = Digest(value)
    else { return nil }
    self.init(sequence: sequence, head: head, valueDigest: value, position: position)
  }
}

extension CryptoSuite {
  /// A legacy value has no closed part.
  package func legacyValueDigest(_ value: [UInt8]) -> Digest { hash(.assetValue, value) }
}
