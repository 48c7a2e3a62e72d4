package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
package import LedgerClient
package import LedgerModel
package import RecordWorkflows
internal import Wording

extension Statements: RecordDomain {
  package static let recorder = "insurance"
  package static let partyLists = [
    PartyLists(party: "recipient", isByInsurance: false, period: .day)
  ]
  package typealias Reading = CaseReading

  package static func applyMeanings(to records: inout [NewRecord], on ledger: RemoteLedger)
    async throws -> [LedgerClientFault]
  {
    for place in records.indices {
      guard var call = records[place].call as? StatementIssue else { continue }
      try await call.nameArchives(on: ledger)
      records[place].call = call
    }
    return []
  }

  package static func addReader(_ member: String, to record: AssetID, in session: Session)
    async throws -> Plan
  {
    try await session.checkReader(member, ofList: record.key)
    return try await session.addReader(member, to: record)
  }

  package static func share(_ names: [String], on ledger: RemoteLedger, by identity: Identity)
    async throws
  {
    let tables = names.filter { CaseRecord(naming: $0)?.isTable == true }.map(asset)
    guard !tables.isEmpty else { return }
    try await ledger.share(tables: ledger.read(StatementState.self, tables), by: identity)
  }
}

extension Claims: RecordDomain {
  package static let recorder = "insurance"
  package static let partyLists = [
    PartyLists(party: "agency", isByInsurance: true, period: .day),
    PartyLists(party: "institution", isByInsurance: true, period: .year),
  ]
  package static let table: RecordTable? = ClaimTable.form
  package typealias Reading = LinesAndTables

  package static func isLaterState(_ record: any Recorded, of call: any Recording) -> Bool {
    var facts = (record as? ClaimState)?.facts
    facts?.clearAssessment()
    return facts != nil && facts == (call as? ClaimSubmit)?.facts
  }

  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? {
    guard let claim = record as? ClaimState else { return nil }
    if step == "accept", session.dryRun == nil {
      try await share([name], on: session.ledger, by: session.identity)
    }
    guard let gated = ClaimStep(rawValue: step) else { return nil }
    if gated == .decide { try await session.ledger.require(.payeeChecks) }
    return try await ClaimGate.plan(gated, with: claim, named: name, decision, in: session)
  }

  package static func share(
    _ names: [String], on ledger: RemoteLedger, by identity: Identity
  ) async throws {
    try await ledger.letReviewersRead(names.map(asset), by: identity)
  }
}

extension Funds: RecordDomain {
  package static let recorder = "treasurer"
  package static let partyLists = [PartyLists(party: "bank", isByInsurance: true, period: .day)]

  package static func plan(
    _ step: String, with name: String, _ record: any Recorded, _ decision: Decision,
    in session: Session
  ) async throws -> Plan? {
    guard session.dryRun == nil else {
      var decision = decision
      if ["approve", "order"].contains(step) {
        try await session.requireUpgraded(toPay: name)
        let isDue = contract.method(step)?.transition?.from.contains(record.statusName) ?? false
        if isDue, let batch = record as? FundState {
          decision = try await session.heedingSilence(decision, of: name, batch)
        }
      }
      var plan = session.step(step, with: asset(name), record.head, decision)
      // These checks open the payee table.
      if ["review", "recheck", "approve", "order"].contains(step) {
        plan.skipped = ["fund.other_table", "fund.other_payee"]
      }
      if ["review", "recheck", "approve"].contains(step), let batch = record as? FundState {
        plan.warnings = try await session.budgetWarnings(of: batch, named: name)
        plan.warnings += session.dateWarnings(of: batch)
      }
      return plan
    }
    switch step {
    case "accept": try await share([name], on: session.ledger, by: session.identity)
    case "review", "recheck", "approve":
      return try await session.review(batch: name, step: step, decision)
    case "order":
      return try await session.order(batch: name, decision, overrides: decision.despiteSuspensions)
    default: break
    }
    return nil
  }

  package static func finish(
    _ step: String, with name: String, _ decision: Decision, in session: Session
  ) async throws {
    guard ["return", "revoke"].contains(step) else { return }
    try await session.releasePayments(of: name, decision)
  }

  package static func share(
    _ names: [String], on ledger: RemoteLedger, by identity: Identity
  ) async throws {
    for name in names { try await ledger.setTerms(of: name, payer: nil, by: identity) }
    try await ledger.letReviewersRead(names.map(asset), by: identity)
  }
}

extension Payments: RecordDomain {
  package static let recorder = Funds.recorder
  package static let partyLists = [
    PartyLists(party: "batch", isByInsurance: false, period: .record),
    PartyLists(party: "institution", isByInsurance: false, period: .year),
  ]

  package static func list(ofRecord name: String, on ledger: RemoteLedger) async throws -> AssetID?
  {
    guard let batch = try await ledger.record(Funds.asset(name)).record as? FundState else {
      throw RecordFault(reason: "there is no batch \(name)")
    }
    return FundContract.payments(of: name, bank: batch.facts.bank)
  }
}

extension Budgets: RecordDomain {
  package static let recorder = Funds.recorder
}
