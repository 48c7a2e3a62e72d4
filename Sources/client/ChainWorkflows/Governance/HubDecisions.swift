internal import Cryptography
internal import LedgerClient
package import LedgerModel
package import Wire
internal import Wording

// The decisions that make a running chain a hub, or link it to other chains through one (G13).
extension JointDecision {
  /// Makes this chain a hub.
  /// - Returns: `nil` if it is one already.
  package func becomeHub(
    runBy organisation: String, hours: UInt64, by governors: [Governor],
    show: (WireRegister) -> Void
  ) async throws -> DecisionView? {
    try await checkRulesHaveHubs()
    guard try await !ledger.registers().registers.isHub else { return nil }
    let change = WireChange(.give(Registers.hub, "", to: organisation))
    return try await settle(
      "hub", [change], because: "to pass records on between other chains", hours: hours,
      by: governors, agrees: { $0 == [change] }, show: { _ in show(change.setRegister) })
  }

  /// Takes a chain's records and postings through the hub at the other end of a channel.
  /// - Parameter ranges: The registers of that chain.
  /// - Returns: The last decision; `nil` if all of it is in force already.
  package func follow(
    _ origin: Genesis, _ ranges: Registers, through channel: String, hours: UInt64,
    by governors: [Governor], show: (WireRegister) -> Void
  ) async throws -> DecisionView? {
    try await checkRulesHaveHubs()
    try ledger.checkMayAdmit(origin)
    let terms = try await ledger.existingTerms(channel)
    let ownRegisters = try await ledger.registers().registers
    let id = origin.lineageID
    guard !terms.leadsToPlace, terms.remoteChain.octets != id.bytes, id != ledger.genesis.lineageID
    else {
      throw Objection.usage(
        "channel \(channel) leads to no hub between this chain and \(origin.name): name a channel "
          + "to a third chain")
    }
    guard !ownRegisters.followsDirectly(id.bytes) else {
      throw Objection(
        "this chain takes the records of \(origin.name) directly, and a direct link wins: go on "
          + "using its channel ('yilian register list')")
    }
    let missing = try ownRegisters.following(ranges, of: origin, on: ledger.genesis, through: terms)
    var decision: DecisionView?
    for registers in missing.chunks(of: Governance.changesPerProposal)
    where decision?.inForce ?? true {
      let changes = registers.map { WireChange(.setRegister($0)) }
      decision = try await settle(
        "follow-\(origin.name.prefix(24))-\(id.hex.prefix(8))", changes,
        because: "to reach \(origin.name) through the hub", hours: hours, by: governors,
        agrees: { $0 == changes }, show: { _ in registers.forEach(show) })
    }
    return decision
  }

  private func checkRulesHaveHubs() async throws {
    guard try await ledger.standing().settings.rulesVersion == 1 else { return }
    throw Objection(
      "chain \(ledger.genesis.name) has protocol version 1, and a hub needs version 2: first "
        + "run 'yilian chain upgrade'")
  }
}
