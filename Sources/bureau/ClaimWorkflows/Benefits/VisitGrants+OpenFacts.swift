internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerModel
internal import RecordWorkflows

// CL25. A visit's rows follow the entries of its day of care. Other days of the stay, and the
// hospital's settlements, may say something else. That matters only if it changes the money.

extension VisitGrants {
  func openFacts(of bills: [Bill], _ outcome: Outcome) -> [OpenFact] {
    outcome.visits.filter { $0.obstacle == nil }.flatMap { visit -> [OpenFact] in
      let own = bills.filter { visit.invoices.contains($0.stored.invoice) }
      return (otherDays(of: own, visit.careDate) + otherGroups(of: own, visit)).filter { _, facts in
        var supposed = self
        supposed.facts = facts
        return (try? supposed.divide(bills))?.bills.map(\.granted) != outcome.bills.map(\.granted)
      }.map(\.0)
    }
  }

  /// The entries as they were before each change within a stay.
  private func otherDays(of bills: [Bill], _ day: UInt32) -> [(OpenFact, VisitFacts)] {
    guard let first = bills.first else { return [] }
    let code = first.invoice.facts.institution
    var stay = first.stored
    stay.careDate = day
    stay.admissionDate = bills.map(\.stored.admissionDate).filter { $0 > 0 }.min() ?? 0
    let changes =
      facts.standings.changes(within: stay) + (facts.units[code]?.changes(within: stay) ?? [])
    return Set(changes).sorted().map { change in
      var other = facts
      let before = Standings.day(before: change)
      other.standings.suppose(facts.standings.entries(on: before), on: day)
      other.units[code]?.suppose(facts.units[code]?.entries(on: before) ?? [], on: day)
      return (OpenFact(OpenFact.changedInStay, stay.invoice, change.dayWords), other)
    }
  }

  /// The entries as an invoice or settlement has them that contradicts those of its own day.
  private func otherGroups(of bills: [Bill], _ visit: ExplainedVisit) -> [(OpenFact, VisitFacts)] {
    let (day, standings) = (visit.careDate, facts.standings)
    guard let table = facts.policies[visit.policy, on: day]?.table else { return [] }
    let all = (books.year.visits.compactMap(\.settlement) + bills.compactMap(\.settlement))
      .filter { $0.state.facts.insurance == Standings.basicInsurance(of: insurance) }
    /// The last one up to the visit, or else the first one after it; and the newest.
    func nearest(_ unsorted: [KeptSettlement]) -> [KeptSettlement] {
      let some = unsorted.sorted { $0.careDate < $1.careDate }
      guard let newest = some.last else { return [] }
      let near = some.last { $0.careDate <= day } ?? some[0]
      return near.name == newest.name ? [near] : [near, newest]
    }
    var supposed: [(record: String, entries: [AccountStanding])] = []
    let entries = standings.entries(on: day)
    let retirements = table.rows.flatMap(\.groups).map { AccountStanding(.benefit, $0) }
      .filter(\.isRetirement)
    let stated =
      nearest(all.filter { $0.isRetired != nil }).map { ($0.name, $0.careDate, $0.isRetired) }
      + bills.filter { $0.isRetired != nil }.map { ($0.stored.invoice, day, $0.isRetired) }
    for (record, day, isRetired) in stated
    where isRetired != standings.groups(on: day).contains(where: \.isRetirement) {
      let retired = isRetired == true ? retirements : []
      guard retired.isEmpty || !entries.contains(where: \.isRetirement) else { continue }
      supposed.append((record, entries.filter { !$0.isRetirement } + retired))
    }
    // The hospital paid aid, and no row of aid fits the patient.
    let groups = table.rows.filter { $0.fund == .aid }.flatMap(\.groups)
    for one in nearest(groups.isEmpty ? [] : all.filter { $0.paid.aidFen > 0 })
    where [one.careDate, day].allSatisfy({ standings.entries(.aid, on: $0).isEmpty })
      && !visit.steps.contains(where: { $0.fund == "\(RecordFund.aid)" })
    {
      supposed.append((one.name, entries + groups.map { AccountStanding(.benefit, $0) }))
    }
    return supposed.map { record, entries in
      var other = facts
      other.standings.suppose(entries, on: day)
      return (OpenFact(OpenFact.otherGroup, visit.invoices.first ?? "", record), other)
    }
  }
}

extension BenefitTable {
  /// Whether a row is for a group that the patient's settlements can show.
  var asksSettlements: Bool {
    rows.contains { $0.groups.joined().contains("退休") || $0.fund == .aid && !$0.groups.isEmpty }
  }
}

extension AccountStanding {
  fileprivate init(_ kind: Kind, _ scope: String) {
    self.init()
    (self.kind, self.scope, status) = (kind, scope, .inForce)
  }

  fileprivate var isRetirement: Bool { kind == .benefit && scope.contains("退休") }
}
