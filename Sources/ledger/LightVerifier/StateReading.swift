internal import Cryptography
internal import LedgerModel
internal import Wire

/// Proves values and absences against one header, in today's index or in a legacy one.
///
/// - Source: docs/spec/05-proofs.md, rule P11.
struct StateReading {
  let header: BlockHeader
  let isLegacy: Bool
  /// Whether an item has proven something that no state of today's format can have.
  private(set) var hasShownLegacy: Bool = false

  init(_ header: BlockHeader, isLegacy: Bool) {
    (self.header, self.isLegacy) = (header, isLegacy)
  }

  private var suite: any CryptoSuite { header.suite.suite }

  mutating func verify(_ proof: WireValueProof) throws(ProofFault) -> ProvenValue {
    guard isLegacy else { return try header.verify(proof) }
    let asset = try ProofParts.asset(proof.namespace, proof.key)
    try header.checkLeaf(of: proof, asset, at: asset.legacyIndexKey(suite))
    guard let leaf = AssetLeaf(legacy: proof.leaf.octets), proof.closed.isEmpty,
      proof.closedDigest.isEmpty
    else { throw .malformedPart("a value that is not in the legacy format") }
    hasShownLegacy = true
    guard suite.legacyValueDigest(proof.value.octets) == leaf.valueDigest else {
      throw .wrongValue(asset)
    }
    return ProvenValue(asset: asset, leaf: leaf, value: proof.value.octets, closed: [])
  }

  mutating func verify(_ proof: WireAbsenceProof) throws(ProofFault) -> AssetID {
    guard isLegacy else { return try header.verify(proof) }
    let asset = try ProofParts.asset(proof.namespace, proof.key)
    guard try header.lacks(asset.legacyIndexKey(suite), by: proof.path) else {
      throw .absenceNotShown(asset)
    }
    // Every state of today's format has the settings under this key.
    if try header.lacks(ChainSettings.asset.indexKey(suite), by: proof.path) {
      hasShownLegacy = true
    }
    return asset
  }
}
