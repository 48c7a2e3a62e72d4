internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

// The gate's checks that concern other chains, and claims from before the chain's upgrade.

extension ClaimGate.Candidate {
  /// The paper invoices whose postings another chain has not compared yet. Before the decision no
  /// posting is expected, so only an older chain is a finding then (I45).
  mutating func waitingPapers() async throws -> [LedgerClientFault] {
    let assets = claim.postedInvoices.map(Invoices.asset)
    let invoices = try await values(including: assets).filter { assets.contains($0.asset) }
      .compactMap { InvoiceState(stored: $0.value) }
    let approves = step.isApproval
    return try await session.paperWaits(of: name, among: invoices)
      .filter { approves || $0.cause != .unreported }.map(\.refusal)
  }

  /// The refusal of a reviewer who made the claim. A claim that version 1 of the rules returned has
  /// forgotten its makers, but its trail has them (CL10).
  func earlierMaker() async throws -> LedgerClientFault? {
    let member = session.identity.member
    // Submitting, accepting and assessing give a claim that was never returned this version.
    let plainVersion: UInt32 = 3
    guard session.ledger.genesis.settings.rulesVersion == 1, claim.head.version > plainVersion,
      !claim.isGranted, try await session.member().roles.contains(AccountContract.handler)
    else { return nil }
    let events = try await unlessLost {
      try await session.ledger.events(of: Claims.asset(name), since: 0)
    }
    guard events?.makersOfClaim.contains(member) == true else { return nil }
    return .foreseen("record.same_member", "member", member)
  }
}

extension [AssetEvent] {
  /// The members who made or assessed the claim of this trail.
  var makersOfClaim: Set<String> {
    Set(filter { ["submit", "update", "assess"].contains($0.operation) }.map(\.actor))
  }
}
