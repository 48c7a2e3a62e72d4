internal import BuiltinContracts
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// Gives the registry of a legacy chain the values that today's rules expect.
struct LegacyRegistry {
  /// The first version that has `invoice.supply`.
  private static let rulesVersion: UInt64 = 2

  private let trails: Trails
  private var settings: WireSettings = WireSettings()
  private var organisations: [WireOrganisationRecord] = []
  private var proposals: WireOpenProposals = WireOpenProposals()
  private(set) var members: [Member] = []
  private(set) var chains: [WireChainRecord] = []

  init(_ trails: Trails) { self.trails = trails }

  mutating func convert(_ step: inout Step) throws {
    guard let value = step.value else { return }
    switch step.event.namespace {
    case Member.namespace: members.append(try Member(decoding: value))
    case "registry.organisation": organisations.append(try WireOrganisationRecord(stored: value))
    case "registry.chain": chains.append(try WireChainRecord(stored: value))
    case ChainSettings.asset.namespace: settings = try WireSettings(stored: value)
    case Permissions.asset.namespace:
      try step.change(WirePermissions.self) { $0.restrictions = $0.restrictions.map(Self.renamed) }
    case Governance.pending.namespace:
      guard let waiting = try WirePendingChanges(stored: value).decisions.first else { return }
      throw SuccessionFault.refused(
        reason: "decision \(waiting.proposal) is not in force yet: let the old programs run for "
          + "some more blocks")
    case Governance.proposalNamespace:
      let proposal = try WireProposal(stored: value)
      guard proposal.status == .open, proposal.deadlineMs > trails.end.timeMs else { return }
      var entry = WireOpenProposal()
      (entry.proposal, entry.organisation) = (step.event.key, proposal.organisation)
      entry.deadlineMs = proposal.deadlineMs
      proposals.proposals.append(entry)
    default: break
    }
  }

  func finish() throws {
    for var organisation in organisations {
      organisation.members = members.filter { $0.organisation == organisation.id }.map(\.id)
      try trails.found(Registry.organisation(organisation.id), with: organisation)
    }
    if let key = BlindIndexKey.first(of: members) {
      try trails.found(BlindIndexKey.asset, with: key)
    }
    if !proposals.proposals.isEmpty { try trails.found(Governance.open, with: proposals) }
    // Trust in legacy chains expires: today's contract would accept a forged absence from them
    // (P11).
    for var chain in chains {
      (chain.revision, chain.timeMs) = (chain.revision + 1, 0)
      try trails.found(TrustedChain.asset(chain.chainID.octets), with: chain)
    }
    var next = settings
    next.rulesVersion = Self.rulesVersion
    next.heartbeatMs = min(next.heartbeatMs, ChainSettings.Bounds.heartbeatMs.upperBound)
    try trails.found(ChainSettings.asset, with: try ChainSettings(next).wire)
  }

  /// A restriction follows its method to the new name.
  private static func renamed(_ rule: WirePermission) -> WirePermission {
    var rule = rule
    if rule.contract == InvoiceContract.name {
      rule.method = LegacyConversion.renamed[rule.method] ?? rule.method
    }
    return rule
  }
}
