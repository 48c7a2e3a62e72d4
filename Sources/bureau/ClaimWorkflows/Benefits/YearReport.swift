internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
package import RecordWorkflows
package import Wire
internal import Wording

/// A person's year (个人累计信息): each visit, and the deductibles and caps that are used and left.
package struct YearReport: Encodable, Sendable {
  package struct Visit: Encodable, Sendable {
    package let insurance: String
    package let careDate: UInt32
    package let care: String
    package let institution: String
    /// 0 for a reversed visit.
    package let eligibleFen: Int64
    /// Paid at the hospital and granted, less what was recovered.
    package let pooledFen: Int64
    package let seriousFen: Int64
    package let aidFen: Int64
    package let reversed: Bool
    /// Its settlement and claims, as `KIND/NAME`.
    package let records: [String]
  }

  /// A row of a policy with a yearly deductible or a cap. A figure that it lacks is 0.
  package struct Limit: Encodable, Sendable {
    package let policy: String
    package let conditions: String
    package let deductibleFen: Int64
    package let deductibleLeftFen: Int64
    package let capFen: Int64
    package let usedFen: Int64
    package let capLeftFen: Int64
  }

  package let year: Int
  package var visits: [Visit] = []
  package var limits: [Limit] = []
  /// The open claims, which count nothing yet.
  package var pending: [String] = []
  package var proofs: [WireProofBundle] = []
  package var header: BlockHeader?

  private enum CodingKeys: CodingKey { case year, visits, limits, pending }
}

extension Session {
  /// Reports a person's year.
  /// - Parameters:
  ///   - policies: Each as PLACE:NUMBER, beside those of the person's claims.
  ///   - opens: Opens the settlements whose particulars the ledger lacks.
  package func year(_ year: Int, of owner: AccountOwner, policies: [String], opens: Bool = true)
    async throws -> YearReport
  {
    try await requireKeeper()
    guard 2_000...today.year ~= year else {
      throw Objection.usage("the year is \(year): give one from 2000 to \(today.year)")
    }
    var books = try await PatientBooks(of: tags(of: owner), on: ledger)
    try await books.readYears(from: UInt32(year), in: self)
    if opens { try await books.openSettlements(for: "account year", in: self) }
    let visits = books.year.visits.filter { $0.careDay.year == year }.sorted {
      $0.place < $1.place
    }
    var report = YearReport(year: year, proofs: books.proofs, header: books.header)
    report.visits = visits.map(YearReport.Visit.init)
    report.pending = books.year.claims.filter { claim in
      let days = claim.calculation.bills.map(\.careDay)
      return [.submitted, .accepted, .assessed, .reviewed].contains(claim.state.status)
        && (days.isEmpty || days.contains { $0.year == year })
    }.map(\.name)
    for insurance in Set(visits.map(\.insurance)).sorted() {
      report.limits += try await limits(
        of: visits.filter { $0.insurance == insurance }, among: policies, books.standings)
    }
    return report
  }

  /// The rows that the newest visit of each kind of care meets.
  private func limits(
    of visits: [PersonYear.Visit], among offered: [String], _ standings: Standings
  )
    async throws -> [YearReport.Limit]
  {
    guard let insurance = visits.first?.insurance else { return [] }
    let used = visits.flatMap(\.lines).map(\.policy).filter { !$0.isEmpty }
    let names = Set(used + offered.map { $0.contains("/") ? $0 : "\($0)/\(insurance)" })
      .sorted { ($1.regionDepth, $0) < ($0.regionDepth, $1) }
    let policies = try await Policies(names, on: ledger)
    let units = try await self.standings(ofUnits: names.isEmpty ? [] : visits.map(\.institution))
    let facts = VisitFacts(standings: standings, units: units, policies: policies)
    var limits: [YearReport.Limit] = []
    var kinds: Set<RecordCare> = []
    for visit in visits.reversed() where !visit.isEnded && kinds.insert(visit.care).inserted {
      let day = visit.careDate
      let ownPolicies = visit.lines.map(\.policy).filter { !$0.isEmpty }
      let home =
        visit.lines.first?.bill.region ?? visit.settlement?.state.facts.enrolmentPlace ?? ""
      for name in ownPolicies + names.filter({ $0.regionContains(home) }) {
        guard let policy = policies[name, on: day],
          let steps = try? policy.table.steps(
            for: BenefitVisit(facts.conditions(of: visit, under: policy), day: day, eligibleFen: 0),
            beside: visits.map { facts.other($0, isEarlier: true, under: policy) })
        else { continue }
        limits += steps.compactMap { YearReport.Limit($0, of: name) }.filter { new in
          !limits.contains { $0.policy == new.policy && $0.conditions == new.conditions }
        }
        break
      }
    }
    return limits
  }
}

extension YearReport.Visit {
  fileprivate init(_ visit: PersonYear.Visit) {
    let holds = visit.paid + visit.granted
    let claims = Set(visit.lines.map { "\(Claims.asset($0.root))" }).sorted()
    self.init(
      insurance: visit.insurance, careDate: visit.careDate, care: "\(visit.care)",
      institution: visit.institution, eligibleFen: visit.eligibleFen ?? 0,
      pooledFen: holds.pooledFen,
      seriousFen: holds.seriousFen, aidFen: holds.aidFen, reversed: visit.isEnded,
      records: (visit.settlement == nil ? [] : [visit.record]) + claims)
  }
}

extension YearReport.Limit {
  fileprivate init?(_ step: BenefitStep, of policy: String) {
    let cap = step.row.benefit.capFen
    let deductible = step.row.yearly ? step.deductibleFen : step.row.deductibleCapFen
    let borne = step.row.yearly ? step.beforeFen : step.borneFen
    guard cap > 0 || deductible > 0 else { return nil }
    self.init(
      policy: policy, conditions: step.row.conditionWords, deductibleFen: deductible,
      deductibleLeftFen: max(0, deductible - borne), capFen: cap, usedFen: step.usedFen,
      capLeftFen: max(0, cap - step.usedFen))
  }
}
