internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

// The log says which years an institution's account must calculate (PT9).

extension RemoteLedger {
  /// The case tables and years' statements of all years, the oldest first.
  /// - Parameter institutions: `nil` for all.
  func calculatedStatements(to institutions: Set<String>?) async throws -> Named<StatementState> {
    guard try await hasFunds() else { return [] }
    var names: [String] = []
    var seen: Set<String> = []
    try await scan(
      [Statements.list(of: "recipient").namespace], sinceMs: 0, progress: { _, _ in },
      each: { event in
        let recipient = String(event.asset.key.prefix { $0 != ":" })
        guard institutions?.contains(recipient) ?? true,
          let name = RecordListed(stored: event.details)?.record, CaseRecord(naming: name) != nil,
          seen.insert(name).inserted
        else { return }
        names.append(name)
      })
    return try await read(StatementState.self, names.map(Statements.asset)).filter {
      $1.isAgreed && ($1.isCaseTable || $1.isOfYear(named: $0))
    }
  }
}

extension Session {
  /// The cleared years in which a settlement, a case table or a plan has changed since.
  /// - Parameter clearings: The newest clearing of each year. Its reviewers saw all before it.
  func reopened(among clearings: [YearParty: String], _ statements: Named<StatementState>)
    async throws -> Set<YearParty>
  {
    let parties = clearings.keys.sorted()
    let approvals = try await ledger.each(of: parties) { ledger, party in
      let events = try await ledger.events(of: Claims.asset(clearings[party] ?? ""), since: 0)
      let step = events.last { ["approve", "decide"].contains($0.operation) }
      return step.map(EventMoment.init) ?? EventMoment()
    }
    guard let sinceMs = approvals.map(\.timeMs).min() else { return [] }
    let settled = Settlements.list(of: "institution").namespace
    let published = Publications.asset("").namespace
    let tables = Dictionary(statements.filter(\.value.isCaseTable).map { ($0, $1.facts.party) }) {
      $1
    }
    var changes: [YearParty: EventMoment] = [:]
    var decided: [String: EventMoment] = [:]
    try await ledger.scan(
      Set(parties.map { "\(settled)/:\($0.year)" } + [Statements.name, published]),
      sinceMs: sinceMs,
      progress: { _, _ in },
      each: { event in
        let parts = event.asset.key.split(separator: ":").map(String.init)
        if event.asset.namespace == settled, parts.count == 3, let day = UInt32(parts[2]) {
          let party = YearParty(
            institution: parts[0], insurance: parts[1], year: LedgerDay(day).year)
          changes[party] = EventMoment(event)
        } else if ["confirm", "uphold"].contains(event.operation),
          let party = tables[event.asset.key]
        {
          changes[party] = EventMoment(event)
        } else if event.asset.namespace == published, event.operation == "approve" {
          decided[event.asset.key] = EventMoment(event)
        }
      })
    let plans = try await ledger.read(
      PublicationState.self, decided.keys.sorted().map(Publications.asset)
    )
    .filter { $1.facts.sort == .plan }
    return Set(
      zip(parties, approvals).filter { party, approval in
        let ofPlans = plans.filter { $1.facts.firstDay.year == party.year }.map { decided[$0.name] }
        return (ofPlans + [changes[party]]).compactMap(\.self).contains { $0 > approval }
      }.map(\.0))
  }
}
