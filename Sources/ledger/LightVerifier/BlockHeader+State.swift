internal import Cryptography
public import LedgerModel
internal import Merkle
public import Wire

// What is proven of the state that a header commits to. The header itself must be proven before.

extension BlockHeader {
  /// P2. A value is proven by its leaf's path in the index and its digest in the leaf.
  public func verify(_ proof: WireValueProof) throws(ProofFault) -> ProvenValue {
    let suite = suite.suite
    let asset = try ProofParts.asset(proof.namespace, proof.key)
    let leafBytes = proof.leaf.octets
    let key = asset.indexKey(suite)
    try checkLeaf(of: proof, asset, at: key)
    let leaf: AssetLeaf
    do {
      leaf = try AssetLeaf(decoding: leafBytes)
    } catch {
      throw .malformed(error)
    }
    let value = proof.value.octets
    let closed = try closedDigest(proof, of: key)
    guard suite.valueDigest(value, closed: closed) == leaf.valueDigest else {
      throw .wrongValue(asset)
    }
    return ProvenValue(
      asset: asset, leaf: leaf, value: value,
      closed: proof.closedDigest.isEmpty ? proof.closed.octets : nil)
  }

  /// The index has the proof's leaf under this key.
  func checkLeaf(of proof: WireValueProof, _ asset: AssetID, at key: Digest) throws(ProofFault) {
    let suite = suite.suite
    let path = try ProofParts.path(proof.path)
    guard proof.path.leafKey.isEmpty, proof.path.leafValue.isEmpty else {
      throw .malformedPart("a value's path has no leaf of its own")
    }
    let digest = suite.hash(.indexLeaf, proof.leaf.octets)
    let index = IndexProof(leaf: IndexLeaf(key: key, value: digest), siblings: path)
    guard index.verifyInclusion(key: key, value: digest, root: executed.indexRoot, suite: suite)
    else { throw .notInIndex(asset) }
  }

  /// The digest of the value's closed part, which is here itself or left out.
  private func closedDigest(
    _ proof: WireValueProof, of asset: Digest
  ) throws(ProofFault) -> Digest {
    guard !proof.closedDigest.isEmpty else {
      return suite.suite.closedDigest(proof.closed.octets, of: asset)
    }
    // A value without a closed part has one form.
    guard proof.closed.isEmpty, let digest = Digest(proof.closedDigest.octets), digest != .zero
    else { throw .malformedPart("a closed part is there, or its digest of 32 bytes") }
    return digest
  }

  /// P3. Absence is proven by an empty place in the index, or another asset's leaf there.
  public func verify(_ proof: WireAbsenceProof) throws(ProofFault) -> AssetID {
    let suite = suite.suite
    let asset = try ProofParts.asset(proof.namespace, proof.key)
    guard try lacks(asset.indexKey(suite), by: proof.path) else { throw .absenceNotShown(asset) }
    return asset
  }

  /// Whether a path shows that the index has nothing under this key.
  func lacks(_ key: Digest, by path: WireIndexPath) throws(ProofFault) -> Bool {
    var leaf: IndexLeaf?
    if !path.leafKey.isEmpty || !path.leafValue.isEmpty {
      guard let key = Digest(path.leafKey.octets), let value = Digest(path.leafValue.octets) else {
        throw .malformedPart("the other leaf has no key and value of 32 bytes")
      }
      leaf = IndexLeaf(key: key, value: value)
    }
    return IndexProof(leaf: leaf, siblings: try ProofParts.path(path))
      .verifyAbsence(key: key, root: executed.indexRoot, suite: suite.suite)
  }
}
