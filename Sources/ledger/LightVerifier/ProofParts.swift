internal import Cryptography
internal import LedgerModel
internal import Merkle
internal import Wire

/// Reads the parts that proofs have in common.
enum ProofParts {
  static func asset(_ namespace: String, _ key: String) throws(ProofFault) -> AssetID {
    guard 1...AssetID.byteLimit ~= namespace.utf8.count, key.utf8.count <= AssetID.byteLimit else {
      throw .malformedPart("an asset's name is longer than \(AssetID.byteLimit) bytes")
    }
    // Absence can be proven of any name, also of one that reads like another proof.
    guard namespace.isPlain, key.isPlain else {
      throw .malformedPart("an asset's name with control characters")
    }
    return AssetID(namespace: namespace, key: key)
  }

  static func path(_ path: WireIndexPath) throws(ProofFault) -> [Digest] {
    try digests(path.siblings, "index path")
  }

  static func digests(_ parts: [WireBytes], _ what: String) throws(ProofFault) -> [Digest] {
    guard parts.count <= IndexProof.siblingsMax else {
      throw .malformedPart("\(what) of \(parts.count) digests")
    }
    var digests: [Digest] = []
    digests.reserveCapacity(parts.count)
    for part in parts {
      guard let digest = part.withOctets({ Digest(span: $0) }) else {
        throw .malformedPart("\(what) with a digest of \(part.octets.count) bytes")
      }
      digests.append(digest)
    }
    return digests
  }
}
