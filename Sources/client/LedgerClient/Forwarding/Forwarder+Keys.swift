internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire

// Each opening is an access in the patient's trail, so none is tried that must fail.
extension Forwarder {
  var lackOfKey: Outcome {
    .failed(
      reason: "it is sealed to a former key of \(identity.member): put that beside the key file, "
        + "as NAME.former-1.key, and restart the router")
  }

  /// Whether a content that the member may read is sealed to none of its keys at hand.
  func lacksKey(for head: RecordHead) -> Bool {
    let held = identity.sealingKeys.map {
      Member.keyID(of: $0.publicKey.encoded, suite: ledger.suite)
    }
    return head.contents(readableBy: identity.member).contains {
      !$0.key.keyID.isEmpty && !held.contains($0.key.keyID.octets)
    }
  }

  /// Those of these records for which it lacks a key.
  func withoutKeys(_ records: [AssetID]) async throws -> Set<AssetID> {
    let values = try await ledger.allValues(of: records.filter { !$0.isPublic }).compactMap(\.self)
    return Set(values.filter { Records.head(of: $0.value).map(lacksKey) ?? false }.map(\.asset))
  }
}
