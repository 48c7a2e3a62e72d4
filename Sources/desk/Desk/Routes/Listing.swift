internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire

// The safeguard `listing`: what a search shows, and who sees the purposes of accesses.

extension Desk {
  private static let auditor: String = "auditor"

  /// The records that the member may list. The projection may be older than the safeguard.
  func listable(
    _ values: [ProvenValue], of kind: Kind, _ standing: Standing
  ) async throws -> [ProvenValue] {
    guard standing.settings.safeguards.contains(.listing) else { return values }
    let member = try await ledger.member(identity.member)
    guard !member.roles.contains(Self.auditor) else { return values }
    return values.filter { value in
      var question = AssetKind.Question(
        asker: member, asset: value.asset, value: value.value, standing: standing)
      question.isUnnamed = true
      return kind.assets.answers(question)
    }
  }

  /// Whether the operator sees the purposes of accesses.
  func showsPurposes(to user: DeskOperator) async throws -> Bool {
    guard !user.has([[DeskOperator.Role.keeper.rawValue, Self.auditor]]) else { return true }
    return try await !ledger.standing().settings.safeguards.contains(.listing)
  }
}

extension WireProofBundle {
  /// The same proof of values, without their trails.
  var withoutTrails: WireProofBundle {
    var bundle = self
    for (place, item) in items.enumerated() {
      if case .trail(let trail) = item.proof { bundle.items[place].value = trail.current }
    }
    // Further pages of a long trail have purposes too.
    bundle.items.removeAll { if case .page = $0.proof { true } else { false } }
    return bundle
  }
}
