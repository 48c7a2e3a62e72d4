internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import NetworkLayout
internal import Workflows

extension Rule {
  /// J16. Seals what another chain forwarded to the member under this chain's keys.
  static let adopt: Rule = Rule(
    name: "adopt", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in try await !context.arrivals(among: job.assets).isEmpty },
    perform: { context, job in
      for (asset, head) in try await context.arrivals(among: job.assets) {
        try await context.session.submit(
          context.session.adopt(asset, head, for: "adopt", at: "desk"))
      }
    })
}

extension FlowContext {
  /// Each kind has its own position, so one that is named later begins with the log.
  func adopting(_ rules: Rules) -> [Follower] {
    Rules.adoptableContracts.filter { rules.adopt.contains($0.name) }.map { kind in
      follower("adopt-\(kind.name)", of: Set(kind.assets.prefix(1).map(\.namespace))) { events in
        for (asset, _) in try await arrivals(among: events.withoutOpenings.assets) {
          try await follow(Job(.adopt, [asset]))
        }
      }
    }
  }

  /// The member's records whose contents are still sealed as those of a packet.
  fileprivate func arrivals(among assets: [AssetID]) async throws -> [(AssetID, RecordHead)] {
    try await session.visible(assets).values.compactMap { value in
      guard let head = Records.head(of: value.value), head.packet != nil,
        head.owner == identity.member
      else { return nil }
      return (value.asset, head)
    }
  }
}

extension Rules {
  fileprivate static let adoptableContracts: [Contract] = BuiltinContracts.all.filter {
    $0.method("adopt") != nil && !$0.facts.isEmpty
  }
  /// The kinds that `adopt` may name.
  package static let adoptable: [String] = adoptableContracts.map(\.name)
}
