package import Cryptography
package import Wire

extension WireProofBundle {
  /// The same proof with only the digest of each closed part, for whoever is handed it as a file.
  /// A closed part links a person's records.
  /// - Source: docs/spec/04-state.md, rule S7.
  package func withoutClosedParts(_ suite: any CryptoSuite) -> WireProofBundle {
    func close(_ value: inout WireValueProof) {
      guard !value.closed.octets.isEmpty else { return }
      let key = AssetID(namespace: value.namespace, key: value.key).indexKey(suite)
      value.closedDigest = suite.closedDigest(value.closed.octets, of: key).bytes.data
      value.closed = [UInt8]().data
    }
    var bundle = self
    for place in items.indices {
      switch items[place].proof {
      case .value: close(&bundle.items[place].value)
      case .trail: close(&bundle.items[place].trail.current)
      default: break
      }
    }
    return bundle
  }
}
