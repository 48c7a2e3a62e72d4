internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerModel
internal import RecordWorkflows

// A visit's rows follow the entries of its day of care. Other days of the stay, and the hospital's
// settlements, may say something else. That matters only if it changes the money (CL25).

extension VisitGrants {
  /// The other entries that a visit might have, with the fact that suggests them.
  private typealias Alternative = (doubt: OpenFact, facts: VisitFacts)

  /// The doubts about the entries under which the bills would be granted other amounts.
  func openFacts(of bills: [Bill], _ outcome: Outcome) -> [OpenFact] {
    outcome.visits.filter { $0.obstacle == nil }.flatMap { visit -> [OpenFact] in
      let own = bills.filter { visit.invoices.contains($0.stored.invoice) }
      let alternatives = otherDays(of: own, visit.careDate) + otherGroups(of: own, visit)
      return alternatives.filter { alternative in
        var supposed = self
        supposed.facts = alternative.facts
        let grants = (try? supposed.calculate(bills))?.bills.map(\.granted)
        return grants != outcome.bills.map(\.granted)
      }.map(\.doubt)
    }
  }

  /// The entries as they were before each change within a stay.
  private func otherDays(of bills: [Bill], _ day: UInt32) -> [Alternative] {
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
  private func otherGroups(of bills: [Bill], _ visit: ExplainedVisit) -> [Alternative] {
    let day = visit.careDate
    let standings = facts.standings
    guard let table = facts.policies[visit.policy, on: day]?.table else { return [] }
    let settlements = (books.year.visits.compactMap(\.settlement) + bills.compactMap(\.settlement))
      .filter { $0.state.facts.insurance == Standings.basicInsurance(of: insurance) }
    /// The last settlement up to the visit, or else the first one after it; and the newest.
    func nearest(_ unsorted: [KeptSettlement]) -> [KeptSettlement] {
      let byDay = unsorted.sorted { $0.careDate < $1.careDate }
      guard let newest = byDay.last else { return [] }
      let near = byDay.last { $0.careDate <= day } ?? byDay[0]
      return near.name == newest.name ? [near] : [near, newest]
    }
    var supposed: [(record: String, entries: [AccountStanding])] = []
    let entries = standings.entries(on: day)
    let retirements = table.rows.flatMap(\.groups).map { AccountStanding(.benefit, $0) }
      .filter(\.isRetirement)
    let bySettlements = nearest(settlements.filter { $0.isRetired != nil }).map {
      (record: $0.name, day: $0.careDate, isRetired: $0.isRetired)
    }
    let byInvoices = bills.filter { $0.isRetired != nil }.map {
      (record: $0.stored.invoice, day: day, isRetired: $0.isRetired)
    }
    for (record, day, isRetired) in bySettlements + byInvoices
    where isRetired != standings.groups(on: day).contains(where: \.isRetirement) {
      let retired = isRetired == true ? retirements : []
      guard retired.isEmpty || !entries.contains(where: \.isRetirement) else { continue }
      supposed.append((record, entries.filter { !$0.isRetirement } + retired))
    }
    // The hospital paid aid, and no row of aid fits the patient.
    let groups = table.rows.filter { $0.fund == .aid }.flatMap(\.groups)
    for settlement in nearest(groups.isEmpty ? [] : settlements.filter { $0.paid.aidFen > 0 })
    where [settlement.careDate, day].allSatisfy({ standings.entries(.aid, on: $0).isEmpty })
      && !visit.steps.contains(where: { $0.fund == "\(RecordFund.aid)" })
    {
      supposed.append((settlement.name, entries + groups.map { AccountStanding(.benefit, $0) }))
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
    rows.contains { $0.groups.joined().contains("退休") || ($0.fund == .aid && !$0.groups.isEmpty) }
  }
}

extension AccountStanding {
  fileprivate init(_ kind: Kind, _ scope: String) {
    self.init()
    self.kind = kind
    self.scope = scope
    status = .inForce
  }

  fileprivate var isRetirement: Bool { kind == .benefit && scope.contains("退休") }
}
