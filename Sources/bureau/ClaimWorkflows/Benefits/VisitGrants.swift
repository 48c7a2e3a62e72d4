internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import SwiftProtobuf

/// Calculates the grant of a claim's visits at their places in the patient's year. It reads nothing
/// from the ledger.
///
/// The bills are grouped into visits, and each visit gets its policy. The visits are calculated in
/// the year's order, because earlier ones use up deductibles and caps. For each visit:
///
///     due     = what the policy's table gives for the eligible amount (`BenefitTable.steps`)
///     unpaid  = due − what the hospital and other claims got for the visit, and at least 0
///     target  = an invoice's share of unpaid, by its eligible amount and within its room
///     granted = target − what the corrected claim and its corrections hold of that invoice
///
/// So only a correction can grant less than 0. A patient who was not entitled has a target of 0.
struct VisitGrants {
  /// An invoice of the claim, or of the claim that it corrects.
  struct Bill: Sendable {
    var stored: ClaimBill
    let invoice: InvoiceState
    /// The most that the claim and its corrections can hold of it; `nil` for no limit.
    var roomFen: Int64?
    /// The policies among which it chooses, each as PLACE:NUMBER/CODE.
    var policies: [String] = []
    /// Whether the handler named its policy, or a calculation chose it before.
    var isPolicyNamed: Bool = true
    var settlement: KeptSettlement?
    /// The region whose publications apply.
    var homeRegion: String = ""
    /// The day by which the patient's entitlement is judged.
    var entitledDay: UInt32 = 0
    /// Whether only its settlement divides its costs, without stating 先行自付.
    var hasOpenClassB: Bool = false
    /// Whether the patient is retired, as its open file says.
    var isRetired: Bool?
  }

  /// The grants, and what handler and reviewers should know about them.
  struct Outcome: Sendable {
    /// The bills, each with what this claim adds to it.
    var bills: [ClaimBill] = []
    var policies: [ClaimCalculation.Policy] = []
    var visits: [ExplainedVisit] = []
    var isYearly: Bool = false
    /// Whether the handler's grade stands for a licence.
    var usesGrade: Bool = false
    /// Entries that one person made and a row depends on.
    var unconfirmed: [AccountStanding] = []
    /// Entries that no row names.
    var unmatched: [AccountStanding] = []
    /// The policies' conditions that may match nobody.
    var unreadWords: Set<String> = []

    var fen: Int64 { bills.map(\.granted.fen).sum }

    var notes: [LedgerClientFault] {
      unconfirmed.map {
        LedgerClientFault(BenefitCause.unconfirmedEntry, "\($0.kind)", "\($0.number) \($0.scope)")
      }
    }

    /// The words by which a visit may have got another row than the policy means.
    var doubtfulWords: [OpenFact] {
      unreadWords.sorted().map { OpenFact(OpenFact.unreadCondition, "word", $0) }
        + unmatched.map {
          OpenFact(OpenFact.unmatchedEntry, "\($0.kind)", "\($0.number) \($0.scope)")
        }
    }
  }

  let claim: String
  let insurance: String
  /// The claim that is corrected; `nil` for a first calculation.
  let root: String?
  let books: PatientBooks
  var facts: VisitFacts
  /// The grade that the handler stated for institutions whose licences leave it open.
  let grade: String
  /// Whether a stored calculation is made again.
  let isRepeated: Bool

  /// Calculates the bills, and again under each assumption about what the year's records leave
  /// open. An assumption supplies no fact: the result stands only if each gives the same bills.
  /// - Throws: The fact that decides the amount, and is missing.
  func calculate(_ bills: [Bill]) throws -> Outcome {
    let outcome = try calculate(bills, assuming: Assumption())
    let years = Set(bills.map(\.stored.careDay.year))
    let visits = books.year.visits.filter { visit in
      let mayCount = visit.insurance == insurance || visit.settlement?.hasOpenInsurance == true
      return mayCount && years.contains(visit.careDay.year)
    }
    let settlements = bills.compactMap(\.settlement)
    let readsCare = outcome.visits.contains {
      facts.policies[$0.policy, on: $0.careDate]?.table.mayReadCare != false
    }
    let assumptions = Assumption.all(about: visits, settlements, in: insurance, care: readsCare)
    for (assumption, fault) in assumptions
    where (try? calculate(bills, assuming: assumption))?.bills != outcome.bills {
      throw fault
    }
    return outcome
  }

  /// A visit's policy, and its conditions in the words of that policy's rows.
  private typealias Choice = (policy: Policy, conditions: VisitConditions)

  /// The bills of one visit, with the year's visit that it adds to.
  private struct Visit {
    var bills: [Bill]
    /// Its index among the year's visits; `nil` if the year does not have it.
    var index: Int?
    var place: PersonYear.Place
    /// The money of the hospital and of other claims, and then also this calculation's.
    var holds: ClaimAmounts
    var settlements: [KeptSettlement] = []
    /// The visit as the claim's later visits see it, once it is calculated.
    var calculated: OtherVisit?
    var care: RecordCare { bills.map(\.stored.care).first { $0 != .unstated } ?? .unstated }
    var day: UInt32 { bills.map(\.stored.careDate).max() ?? 0 }
    var year: UInt32 { LedgerDay(day).year }
    var entitledDay: UInt32 { bills.map(\.entitledDay).max() ?? 0 }
    var eligibleFen: Int64 { bills.map(\.stored.eligibleFen).sum }

    func facts(_ conditions: VisitConditions) -> BenefitVisit {
      var facts = BenefitVisit(conditions, day: day, eligibleFen: eligibleFen)
      facts.classBFen = bills.map(\.stored.classBFen).sum
      facts.holds = holds
      if bills.contains(where: \.hasOpenClassB) { facts.classBFen = nil }
      facts.otherFundsFen =
        (settlements.isEmpty ? bills.map(\.stored.otherFundsFen) : settlements.map(\.outsideFen))
        .sum
      return facts
    }
  }

  private func calculate(_ bills: [Bill], assuming: Assumption) throws -> Outcome {
    var visits = visits(of: bills, assuming: assuming)
    var outcome = Outcome()
    let claimed = Set(visits.compactMap(\.index))
    let replaced = Set(bills.map(\.stored.replaces))
    let unclaimed = books.year.visits.enumerated().filter { index, visit in
      let counts = visit.insurance == insurance || assuming.joins(visit)
      let isReplaced =
        visit.isEnded && visit.lines.allSatisfy { replaced.contains($0.bill.invoice) }
      return counts && !claimed.contains(index) && !isReplaced
    }.map(\.element)
    let chosen = try visits.map(policy(for:))
    for turn in visits.indices {
      // Beside a visit stand the ledger's other visits of its year, and the claim's other ones.
      let current = visits[turn]
      var others = unclaimed.filter { $0.careDay.year == current.year }.map { visit in
        var visit = visit
        visit.settlement?.assumedPayer = assuming.payer
        var other = facts.other(
          visit, isEarlier: visit.place < current.place, under: chosen[turn].policy)
        other.visit.conditions.care = assuming.care(of: visit)
        return (place: visit.place, visit: other)
      }
      for (index, visit) in visits.enumerated() where index != turn && visit.year == current.year {
        var later = OtherVisit(visit.facts(chosen[index].conditions), isEarlier: false)
        later.take(figuresOf: visit.settlements.first)
        var other = visit.calculated ?? later
        other.name = "claim/\(claim)"
        other.table = chosen[index].policy.table
        others.append((visit.place, other))
      }
      // Visits are large values, so their indices are sorted.
      let places = others.map { $0.place }
      let order = places.indices.sorted { places[$0] < places[$1] }
      try grant(
        &visits[turn], by: chosen[turn], beside: order.map { others[$0].visit },
        claimedFen: visits.prefix(turn).map(\.eligibleFen).sum, into: &outcome)
    }
    return outcome
  }

  /// Groups the bills into visits, in the year's order. A visit that the year has keeps its place,
  /// and a reissued invoice takes that of the one that it replaces.
  private func visits(of bills: [Bill], assuming: Assumption) -> [Visit] {
    var visits: [Visit] = []
    for bill in bills.sorted(by: { $0.order < $1.order }) {
      let year = books.year
      let index = year.index(of: bill.stored).flatMap {
        year.visits[$0].insurance == insurance ? $0 : nil
      }
      let same = visits.firstIndex { visit in
        (index != nil && visit.index == index) || visit.bills.contains { $0.visit == bill.visit }
      }
      let position = same ?? visits.count
      if same == nil { visits.append(Visit(bills: [], place: .last, holds: ClaimAmounts())) }
      visits[position].bills.append(bill)
      visits[position].index = visits[position].index ?? index
      let known = index.map { year.visits[$0].place } ?? year.line(of: bill.stored.replaces)?.place
      visits[position].place = min(visits[position].place, known ?? books.newPlace)
    }
    for position in visits.indices { findMoney(of: &visits[position], assuming) }
    // Visits that stand at one place keep the order of their days.
    return visits.enumerated()
      .sorted { ($0.element.place, $0.offset) < ($1.element.place, $1.offset) }.map(\.element)
  }

  /// Finds what a visit holds already: the funds' payment by its settlements, or else by its
  /// invoices, and the grants of other claims.
  private func findMoney(of visit: inout Visit, _ assuming: Assumption) {
    let known = visit.index.map { books.year.visits[$0] }
    var settlements: [String: KeptSettlement] = [:]
    for case var settlement? in visit.bills.map(\.settlement) + [known?.settlement] {
      settlement.assumedPayer = assuming.payer
      // The year has one record of a settlement that two chains recorded.
      settlements[settlement.name.settlementNumber] = settlement
    }
    let paid =
      settlements.values.map(\.paid)
      + (settlements.isEmpty ? visit.bills.map(\.stored.stated) : [])
    let otherGrants = known?.lines.filter { $0.root != root }.map(\.bill.granted) ?? []
    visit.holds = (paid + otherGrants).reduce(ClaimAmounts(), +)
    visit.settlements = settlements.values.sorted { $0.name < $1.name }
  }

  /// Calculates one visit, and adds its bills and its explanation to the outcome.
  /// - Parameter claimedFen: The eligible amount of the claim's earlier visits.
  private func grant(
    _ visit: inout Visit, by choice: Choice, beside others: [OtherVisit], claimedFen: Int64,
    into outcome: inout Outcome
  ) throws {
    guard let first = visit.bills.first else { return }
    let (policy, conditions) = choice
    let obstacle = books.standings.obstacle(
      in: insurance, of: claim.placeOfRecord, on: visit.entitledDay)
    var steps: [BenefitStep] = []
    do throws(BenefitGap) {
      steps = try policy.table.stepsInOrder(
        for: visit.facts(conditions), beside: others, claimedFen: claimedFen)
    } catch { throw first.fault(error, under: policy.name) }
    // A single benefit says nothing of the other funds. The invoice's room bounds them.
    let held = policy.table.isSingle ? ClaimAmounts([visit.holds.pooledFen]) : visit.holds
    // A fund that has paid more than it is due lowers what the others pay. `prefix` drops its
    // negative part, and cuts the others to the net total, so the last funds lose first.
    let balances = steps.dues - held
    var unpaid = obstacle == nil ? balances.prefix(balances.fen) : ClaimAmounts()
    let used = ClaimCalculation.Policy.with {
      $0.name = policy.name
      $0.version = policy.version
    }
    if !outcome.policies.contains(used) { outcome.policies.append(used) }
    let entries = entries(for: visit, conditions)
    note(entries, under: policy.table, in: &outcome)
    let licences = entries.filter { $0.kind == .licence }.map(\.scope)
    if policy.table.takes(grade, beside: licences) { outcome.usesGrade = true }
    var earlierFen: Int64 = 0
    var grantedFen: Int64 = 0
    let parts = unpaid.fen.spread(over: visit.bills)
    for (bill, fen) in zip(visit.bills, parts) {
      var stored = bill.stored
      let target = unpaid.prefix(fen)
      let corrected = books.year.line(of: stored.invoice).flatMap { $0.root == root ? $0 : nil }
      unpaid = unpaid - target
      stored.granted = target - (corrected?.bill.granted ?? ClaimAmounts())
      stored.limited = fen == bill.roomFen
      // Policies and rows count from 1, as 0 stands for none.
      stored.policy = UInt32((outcome.policies.firstIndex(of: used) ?? 0) + 1)
      stored.rows = ClaimAmounts.funds.map { fund in
        UInt32(steps.first { $0.row.fund == fund }?.rowNumber ?? 0)
      }
      let keepsLayers = policy.table.needsFourthRules
      stored.deductedFen = keepsLayers ? steps.byLayer(\.deductedFen) : []
      stored.dueFen = keepsLayers ? steps.byLayer(\.dueFen) : []
      earlierFen += fen - stored.granted.fen
      grantedFen += stored.granted.fen
      visit.holds = visit.holds + target
      outcome.bills.append(stored)
    }
    var calculated = OtherVisit(visit.facts(conditions), paidBy: steps)
    calculated.visit.holds = visit.holds
    visit.calculated = calculated
    outcome.isYearly = outcome.isYearly || steps.contains(where: \.row.readsYear)
    outcome.visits.append(
      ExplainedVisit(
        invoices: visit.bills.map(\.stored.invoice), careDate: visit.day,
        source: "\(first.stored.source)", care: "\(visit.care)", policy: policy.name,
        eligibleFen: visit.eligibleFen, steps: steps.map(ExplainedStep.init),
        obstacle: obstacle?.name, paidFen: held.fen, cutFen: unpaid.fen, earlierFen: earlierFen,
        grantedFen: grantedFen))
  }

  /// The entries that the conditions of a visit come from.
  private func entries(for visit: Visit, _ conditions: VisitConditions) -> [AccountStanding] {
    let unit = visit.bills.first.flatMap { facts.units[$0.invoice.facts.institution] }
    return books.standings.groups(on: visit.day) + (unit?.entries(.licence, on: visit.day) ?? [])
      + (conditions.place == .filed ? books.standings.entries(.filing, on: visit.day) : [])
  }

  private func note(
    _ entries: [AccountStanding], under table: BenefitTable, in outcome: inout Outcome
  ) {
    outcome.unreadWords.formUnion(table.unreadWords)
    for entry in entries where !(outcome.unconfirmed + outcome.unmatched).contains(entry) {
      if entry.status == .proposed, table.asks(for: entry) { outcome.unconfirmed.append(entry) }
      if entry.kind != .filing, table.misses(entry) { outcome.unmatched.append(entry) }
    }
  }

  /// The smallest region's policy among those with a matching row.
  private func policy(for visit: Visit) throws -> Choice {
    let first = visit.bills[0]
    let enrolled = books.standings.enrolment(
      in: insurance, of: claim.placeOfRecord, on: visit.entitledDay)
    let institution = first.invoice.facts.institution
    var matching: [Choice] = []
    var words: [String] = []
    let smallestRegionFirst = first.policies.sorted { ($1.regionDepth, $0) < ($0.regionDepth, $1) }
    for name in smallestRegionFirst {
      guard name.regionDepth >= matching.first?.policy.name.regionDepth ?? 0,
        let policy = facts.policies[name, on: visit.day]
      else { continue }
      if first.isPolicyNamed, let region = enrolled?.place, !name.regionContains(region),
        !region.regionContains(String(name.prefix(6)))
      {
        throw LedgerClientFault(BenefitCause.otherPolicy, name, region)
      }
      guard first.isPolicyNamed || name.regionContains(first.homeRegion) else { continue }
      var conditions = facts.conditions(
        at: institution, in: first.invoice.careRegion, under: name, on: visit.day)
      conditions.care = visit.care
      let grades = conditions.grades ?? []
      words = [visit.care.label] + grades + conditions.groups + [conditions.place?.label ?? ""]
      conditions = policy.table.spell(conditions, grade: grade, isRepeated: isRepeated)
      do throws(BenefitGap) {
        if try policy.table.row(of: .pooled, for: conditions) != nil {
          matching.append((policy, conditions))
        }
      } catch { throw first.fault(error, under: name) }
    }
    guard let chosen = matching.first else {
      let facts = [insurance, visit.day.dayWords] + words
      throw LedgerClientFault(
        ApplicationCause.noPolicy, "policy", facts.filter { !$0.isEmpty }.joined(separator: ", "))
    }
    guard matching.count == 1 else {
      throw LedgerClientFault(
        ApplicationCause.ambiguous, "policy",
        matching.prefix(8).map(\.policy.name).joined(separator: ", "))
    }
    return chosen
  }
}

extension VisitGrants.Bill {
  /// The name of its visit's first invoice.
  var visit: String { stored.visit.isEmpty ? stored.invoice : stored.visit }

  fileprivate var order: (UInt32, String) { (stored.careDate, stored.invoice) }

  fileprivate func fault(_ gap: BenefitGap, under policy: String) -> LedgerClientFault {
    switch gap {
    case .noRow: LedgerClientFault(ApplicationCause.noPolicy, "policy", policy)
    case .care:
      settlement?.unknownCare?.fault
        ?? LedgerClientFault(BenefitCause.noCare, "invoice", stored.invoice)
    case .grade: LedgerClientFault(BenefitCause.noGrade, "institution", invoice.facts.institution)
    case .group: LedgerClientFault(BenefitCause.noGroup, "invoice", stored.invoice)
    case .place: LedgerClientFault(BenefitCause.noPlace, "institution", invoice.facts.institution)
    case .classB: LedgerClientFault(BenefitCause.noDeductions, "invoice", stored.invoice)
    case .other(let record): LedgerClientFault(BenefitCause.yearUnclear, "record", record)
    }
  }
}

extension Int64 {
  /// A visit's grant by its invoices: in proportion to their eligible amounts, within their rooms.
  fileprivate func spread(over bills: [VisitGrants.Bill]) -> [Int64] {
    let rooms = bills.map { Swift.max(0, $0.roomFen ?? self) }
    let proportional = apportioned(by: bills.map(\.stored.eligibleFen)) ?? rooms.map { _ in 0 }
    let parts = zip(proportional, rooms).map { Swift.min($0, $1) }
    // The amount for which an invoice has no room goes to the first invoices that have room.
    let roomsLeft = zip(rooms, parts).map { room, part in room - part }
    let extras = (self - parts.sum).filling(roomsLeft)
    return zip(parts, extras).map { part, extra in part + extra }
  }
}

extension InvoiceState {
  /// The region in its institution's national code, or else its own.
  var careRegion: String { facts.institution.regionInCode ?? facts.region }
}
