internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
package import Wording

/// The decisions that move a chain to the newest protocol version with all safeguards. Each follows
/// from the ledger alone, so any governor can repeat them at any time.
///
/// - Source: docs/spec/16-governance.md, "Moving a chain".
package struct ChainUpgrade {
  /// A channel that carries the first type needs the others to compare papers and shares.
  private static let companionTypes: KeyValuePairs<String, [String]> = [
    "invoice.post": ["invoice.reserve", "bill.report", "bill.status"],
    "settlement.upload": ["settlement.reserve"],
    "settlement.share": ["settlement.hold", "claim.between"],
  ]
  private static let reason: String = "to prevent wrong payments and readings"

  private let decision: JointDecision
  private let governors: [Governor]
  private let hours: UInt64
  private var ledger: RemoteLedger { decision.ledger }

  package init(_ decision: JointDecision, by governors: [Governor], hours: UInt64) {
    self.decision = decision
    self.governors = governors
    self.hours = hours
  }

  /// Decides the version and the safeguards. What holds up payments is decided first.
  /// - Returns: The decision that lacks votes; `nil` once the chain has moved.
  package func move() async throws -> DecisionView? {
    try await decision.awaitOthers()
    // An older version does not know all safeguards.
    if try await ledger.settings().rulesVersion < ChainSettings.safeRulesVersion,
      let open = try await decideVersion()
    {
      return open
    }
    if let open = try await decideSafeguards() { return open }
    return try await decideVersion()
  }

  private func decideVersion() async throws -> DecisionView? {
    let version = BuiltinContracts.rules.newest
    guard try await ledger.settings().rulesVersion < version else { return nil }
    let last = WireChange.with { $0.setSettings.rulesVersion = version }
    try await ledger.checkRules(of: [last])
    try await checkValidators(know: version)
    let changes = try await ledger.skippedVersions(before: [last]) + [last]
    let view = try await decide("upgrade-rules-\(version)", changes)
    return view.inForce ? nil : view
  }

  private func decideSafeguards() async throws -> DecisionView? {
    let off = try await ledger.settings().safeguardsOff
    guard !off.isEmpty else { return nil }
    try await holdSuccessor()
    let change = WireChange.with { $0.setSettings.safeguards = off.map(\.rawValue) }
    let view = try await decide("upgrade-safeguards", [change])
    return view.inForce ? nil : view
  }

  /// Adds the missing message types to each channel whose other chain can take them.
  /// - Parameter version: Gives the protocol version of the chain with a lineage id; `nil` if that
  ///   chain cannot be asked.
  /// - Returns: A sentence for each channel that still waits.
  package func openChannels(asking version: ([UInt8]) async -> UInt64?) async throws -> [Words] {
    guard let channels = try await unlessLost({ try await ledger.channelsToChains() }) else {
      return [
        "no node has the history that lists the channels: add their message types with 'yilian "
          + "channel open --types'"
      ]
    }
    var waiting: [Words] = []
    for var terms in channels {
      let missing = Self.companionTypes.filter { terms.messageTypes.contains($0.key) }
        .flatMap(\.value).filter { !terms.messageTypes.contains($0) }
      guard !missing.isEmpty else { continue }
      let theirs = await version(terms.remoteChain.octets)
      guard let theirs, theirs >= ChainSettings.safeRulesVersion else {
        waiting.append(try await wait(of: terms, for: missing, atVersion: theirs))
        continue
      }
      terms.messageTypes += missing
      let name = "upgrade-channel-\(terms.id.prefix(40))"
      let view = try await decide(name, [WireChange(.setChannel(terms))])
      if let votes = view.missing { waiting.append("channel \(terms.id): \(votes)") }
    }
    return waiting
  }

  private func decide(_ name: String, _ changes: [WireChange]) async throws -> DecisionView {
    try await decision.settle(
      name, changes, because: Self.reason, hours: hours, by: governors, agrees: { $0 == changes },
      show: { $0.map(\.words).forEach(decision.say) })
  }

  /// A validator whose program lacks the version would stop when it applies.
  private func checkValidators(know version: UInt64) async throws {
    func lacking() async throws -> [WirePeerState] {
      try await ledger.connection.status().peers.filter {
        $0.isLinked && !$0.name.isEmpty && $0.rulesKnown < version
      }
    }
    var older = try await lacking()
    // A validator that has just been linked has not told its versions yet.
    for _ in 1..<RemoteLedger.looksMax where older.contains(where: { $0.rulesKnown == 0 }) {
      try await Task.sleep(for: RemoteLedger.lookInterval)
      older = try await lacking()
    }
    guard !older.isEmpty else { return }
    throw Objection(
      "the programs of \(older.map(\.name).joined(separator: ", ")) lack protocol version "
        + "\(version), and would stop: install this release there, and repeat this command")
  }

  /// A successor that began before holds existed may have forgotten payments (funds.FU17). It gets
  /// its holds before the decision that lets it pay.
  private func holdSuccessor() async throws {
    let genesis = ledger.genesis
    guard genesis.predecessor != nil, !genesis.settings.has(.successorChecks) else { return }
    let comparison = try await ChainComparison(decision, by: governors, hours: hours)
    let registers = try await ledger.registers().registers
    let holders = try await ledger.roster().active.filter(registers.letHold)
    guard !holders.isEmpty, try await comparison.session.comparison().round == 0 else { return }
    guard try await holders.contains(comparison.session.member().organisation) else {
      throw Objection(
        "this successor chain must first hold its payments until it is compared: a governor of "
          + "\(holders.joined(separator: ", ")) runs this command, and then the others repeat it")
    }
    try await comparison.begin()
    try await comparison.session.comparison().lines.forEach(decision.say)
  }

  private func wait(of terms: WireChannelRecord, for types: [String], atVersion version: UInt64?)
    async throws -> Words
  {
    let id = Digest(terms.remoteChain.octets) ?? .zero
    let chain = try await ledger.trustedChain(id).record?.name ?? id.hex
    let lack: Words = "channel \(terms.id) lacks \(types.joined(separator: " "))"
    guard let version else {
      return "\(lack), and \(chain) was not reached: once that chain has moved, repeat this "
        + "command with --other URL GENESIS, or add the types with 'yilian channel open --types'"
    }
    return "\(lack), and waits for \(chain), which has protocol version \(version): repeat this "
      + "command once that chain has moved"
  }
}
