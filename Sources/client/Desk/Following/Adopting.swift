internal import BuiltinContracts
internal import Importing
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout

extension Desk {
  /// J16. Seals what other chains forward to the member under this chain's keys. Each kind has its
  /// own position, so one that is named later begins with the log.
  var adopting: [Follower] {
    Kind.all.filter { configuration.rules.adopt.contains($0.name) }.map { kind in
      follower("adopt-\(kind.name)", of: [kind.assets.namespace]) { [self] events in
        // To adopt is to open, which is an event too: one that fails must not call itself again.
        for value in try await visible(events.filter { $0.event.operation != "use" }.assets).values
        {
          guard let head = Records.head(of: value.value), head.packet != nil,
            head.owner == identity.member
          else { continue }
          try await attempt("adopt", value.asset) { try await adopt(value.asset, head) }
        }
      }
    }
  }

  private func adopt(_ asset: AssetID, _ head: RecordHead) async throws {
    let use = try await ledger.openUnlessPublic([asset], for: "adopt", at: "desk", by: identity)
    try await ledger.submitOne(
      ledger.prepareAdoption(of: asset, head, under: use, by: identity, timeMs: nowMs()),
      by: identity)
  }
}
