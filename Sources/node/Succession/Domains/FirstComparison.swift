internal import BuiltinContracts
internal import LedgerModel
internal import Wire

/// SC8. No folder shows whether its data is the newest, so a successor begins with a comparison.
struct FirstComparison {
  private var banks: Set<String> = []
  private var channels: [String: WireChannelRecord] = [:]

  /// Collects the predecessor's banks and channels.
  mutating func note(_ step: Step) throws {
    guard let value = step.value else { return }
    if step.asset == Channel.asset(step.asset.key) {
      let terms: WireChannelRecord = try WireChannelRecord(strict: value, limit: value.count)
      channels[step.asset.key] = terms
    } else if step.asset == Member.asset(step.asset.key) {
      let member = try WireMemberRecord(stored: value)
      if member.roles.contains(FundContract.bank) { banks.insert(member.organisation) }
    }
  }

  /// Adds them to the holds that the predecessor had, if its rules know any.
  /// - Returns: Whether the successor has a hold.
  func finish(in trails: Trails) throws -> Bool {
    let settings = try trails.value(of: ChainSettings.asset, as: WireSettings.self)
    guard settings?.rulesVersion ?? 0 >= RuleChange.successorChecks.since else { return false }
    var state = try trails.value(of: FundContract.comparison, as: FundComparison.self) ?? .init()
    state.round += 1
    state.banks = banks.union(state.banks).sorted()
    for (id, terms) in channels.sorted(by: { $0.key < $1.key }) {
      let channel = try trails.value(of: RelayContract.channel(id), as: RelayChannelState.self)
      state.add(terms, at: channel ?? RelayChannelState())
    }
    try trails.found(FundContract.comparison, with: state)
    return !state.holds.isEmpty
  }
}
