package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
package import Wording

// Publications as a kind of record: their steps, and how documents are published.

extension Publications: RecordDomain {
  package static let recorder = "insurance"

  /// Shows the cells that an approval takes, and checks a plan for points.
  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? {
    guard step == "approve" else { return nil }
    try session.requireVersion(for: step, with: asset(name), decision)
    var plan = session.step(step, with: asset(name), record.head, decision)
    if let state = record as? PublicationState {
      plan.warnings = try await session.checkProposedPlan(name, state, by: decision.person)
    }
    let codesMax = session.asks(about: decision) ? .max : ProposedChanges.pageCodes
    for line in try await ProposedChanges(of: name, most: codesMax, on: session.ledger)?.lines ?? []
    {
      session.notify(line)
    }
    return plan
  }

  package static func result(
    of step: String, with name: String, _ record: any Recorded, on ledger: RemoteLedger
  ) async throws -> Words? {
    guard let state = record as? PublicationState else { return nil }
    let hasAuthors = try await ledger.standing().settings.safeguards.contains(.authors)
    switch step {
    case "discard": return "the proposed changes to \(name) are discarded"
    case "approve" where state.proposal.withdraws: return "the withdrawal of \(name) is approved"
    case "withdraw" where state.withdrawalWaits(needsApproval: hasAuthors):
      return
        "the withdrawal of \(name) waits for approval: proposed"
    default: return nil
    }
  }
}

extension PublicationFacts {
  package init(_ sort: Sort, title: String, document: String, from: UInt32, until: UInt32) {
    self.init()
    self.sort = sort
    self.title = title
    self.document = document
    fromDate = from
    untilDate = until
  }
}

extension Session {
  /// Publishes documents for everybody to read, or their next version.
  package func publish(
    _ name: String, _ facts: PublicationFacts, documents: [[UInt8]], by person: String = ""
  ) async throws -> Plan {
    try await checkPlan(name, facts, documents: documents)
    try await RightsTable.check(name, facts, documents, in: self)
    let known = try await ledger.record(Publications.asset(name)).record
    var put = PublicationPut()
    put.facts = facts
    put.draft.name = name
    put.draft.operator = person
    put.draft.version = known?.head.version ?? 0
    return Plan(
      ledger.preparePublic(
        known == nil ? "put" : "update", of: Publications.name, put,
        documents: documents.map { PlainContent(schema: 0, $0) }))
  }
}
