internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// J16. Seals what another chain forwarded to the member under this chain's keys.
  static let adopt = Rule(
    name: "adopt", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { desk, job in try await !desk.arrivals(among: job.assets).isEmpty },
    perform: { desk, job in
      for (asset, head) in try await desk.arrivals(among: job.assets) {
        try await desk.session.submit(desk.session.adopt(asset, head, for: "adopt", at: "desk"))
      }
    })
}

extension Desk {
  /// Each kind has its own position, so one that is named later begins with the log.
  func adopting(_ rules: Rules) -> [Follower] {
    Kind.all.filter { rules.adopt.contains($0.name) }.map { kind in
      follower("adopt-\(kind.name)", of: [kind.assets.namespace]) { [self] events in
        for (asset, _) in try await arrivals(among: events.withoutOpenings.assets) {
          try await follow(Job(.adopt, [asset]))
        }
      }
    }
  }

  /// The member's records whose contents are still sealed as those of a packet.
  fileprivate func arrivals(among assets: [AssetID]) async throws -> [(AssetID, RecordHead)] {
    try await visible(assets).values.compactMap { value in
      guard let head = Records.head(of: value.value), head.packet != nil,
        head.owner == identity.member
      else { return nil }
      return (value.asset, head)
    }
  }
}
