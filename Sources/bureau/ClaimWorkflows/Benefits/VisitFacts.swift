internal import BuiltinContracts
internal import RecordWorkflows

/// Turns the ledger's entries and a year's visits into the facts that a policy's table reads.
struct VisitFacts: Sendable {
  /// The patient's entries.
  var standings: Standings
  /// The institutions' entries, by their codes.
  var units: [String: Standings]
  let policies: Policies

  /// The conditions of a visit in the entries' own words, without its kind of care.
  func conditions(at institution: String, in region: String, under policy: String, on day: UInt32)
    -> VisitConditions
  {
    var conditions = standings.conditions(at: institution, in: region, under: policy, on: day)
    conditions.grades = units[institution]?.entries(.licence, on: day).map(\.scope) ?? []
    if !region.isEmpty {
      conditions.reach = region.prefix(2) == policy.prefix(2) ? .province : .beyond
    }
    return conditions
  }

  /// The conditions of a visit of the year, in the words of a policy's rows.
  func conditions(of visit: PersonYear.Visit, under policy: Policy) -> VisitConditions {
    var own = conditions(
      at: visit.institution, in: visit.careRegion, under: policy.name, on: visit.careDate)
    own.care = visit.care
    return policy.table.spell(own, grade: visit.lines.last?.grade ?? "")
  }

  /// A visit of the year, for the calculation of another one under a policy.
  func other(_ visit: PersonYear.Visit, isEarlier: Bool, under policy: Policy) -> OtherVisit {
    var facts = BenefitVisit(
      VisitConditions(), day: visit.careDate, eligibleFen: visit.eligibleFen ?? 0)
    facts.conditions.care = visit.care
    facts.holds = visit.paid + visit.granted
    facts.classBFen = visit.classBFen
    facts.otherFundsFen = visit.otherFundsFen
    var other = OtherVisit(facts, isEarlier: isEarlier && !visit.isEnded)
    guard policy.table.needsFourthRules || !isEarlier else { return other }
    let line = visit.lines.last { !$0.policy.isEmpty }
    let ownPolicy = policies[line?.policy ?? policy.name, on: visit.careDate] ?? policy
    other.name = visit.record
    other.table = ownPolicy.table
    other.visit.conditions = conditions(of: visit, under: ownPolicy)
    if visit.granted.fen == 0 { other.take(figuresOf: visit.settlement) }
    guard let line, !line.bill.dueFen.isEmpty else { return other }
    other.dueFen = line.bill.dueFen
    // After a change of its policy, a visit bears what its correction makes it bear.
    if line.policyVersion == ownPolicy.version { other.deductedFen = line.bill.deductedFen }
    return other
  }
}

extension OtherVisit {
  /// Takes the deductible and the 大额 that the hospital stated. Its aid counts as 救助.
  mutating func take(figuresOf settlement: KeptSettlement?) {
    guard let settlement else { return }
    deductedFen = [settlement.deductedFen]
    dueFen = [nil, settlement.largeFen, nil, settlement.paid.aidFen]
  }
}
