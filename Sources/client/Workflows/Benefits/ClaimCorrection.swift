internal import BuiltinContracts
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

/// Calculates a paid claim again, at its place in the patient's year. Only the difference moves, by
/// one MAKE_UP (补差) or RECOVERY (追回).
package struct ClaimCorrection: Sendable {
  package struct Outcome: Encodable, Sendable {
    /// The claim that is corrected.
    package let claim: String
    /// The claim that moves the difference; `nil` if none is made.
    package var correction: String?
    /// Below 0 if money comes back.
    package var differenceFen: Int64 = 0
    package var visits: [ExplainedVisit] = []
    /// A fact against the amount, for which no handler has given a reason.
    package var openFact: LedgerClientFault?

    private enum CodingKeys: CodingKey { case claim, correction, differenceFen, visits }
  }

  /// Publications and facts in the place of the claim's own. Its name does not count.
  package var assessing: AssessClaim = AssessClaim("")
  /// An invoice that replaces a reversed one of the claim, or a further one of its visit.
  package var invoice: String?

  private let session: Session
  private let root: PersonYear.Claim
  private let subjects: RecordSubjects
  private let year: PersonYear

  package init(of name: String, in session: Session) async throws {
    try await session.keeper()
    let first = try await session.firstYear(ofFamily: name)
    let value = try await session.ledger.value(of: Claims.asset(name)).fact
    var books = try await PatientBooks(of: value?.patientTags ?? [], on: session.ledger)
    try await books.readYears(from: first, in: session)
    let family = books.year.family(of: books.year.root(of: name))
    if family.first?.state.facts.corrects.isEmpty == false,
      let paid = family.first(where: { $0.state.status == .paid && $0.state.grantedFen > 0 })
    {
      throw Objection(
        "\(paid.state.facts.corrects) has ended, but its MAKE_UP \(paid.name) still holds the "
          + "invoices: ask that money back with a RECOVERY, then make a new claim")
    }
    guard let root = family.first, root.state.facts.corrects.isEmpty,
      !root.state.facts.invoices.isEmpty
    else { throw Objection("\(name) is no granted claim on a person's invoices: name one") }
    self.init(root, subjects: value?.subjects ?? RecordSubjects(), books.year, in: session)
  }

  init(_ root: PersonYear.Claim, subjects: RecordSubjects, _ year: PersonYear, in session: Session)
  {
    (self.root, self.subjects, self.year, self.session) = (root, subjects, year, session)
  }

  /// Makes, accepts and assesses the correction. Repeating it resumes it.
  package func make() async throws -> Outcome {
    let owing = invoice == nil ? year.family(of: root.name).first { $0.lapsedFen > 0 } : nil
    if root.state.status == .recovered, owing == nil,
      !year.claims.contains(where: \.isOpenCorrection)
    {
      guard invoice != nil else { return Outcome(claim: root.name) }
      throw Objection("\(root.name) is paid back: make a new claim for the invoice")
    }
    guard [.paid, .recovered].contains(root.state.status) else {
      throw Objection(
        "\(root.name) is \(root.state.statusName), not paid: before its payment, a reviewer ends "
          + "it with 'claim annulReview', and a new claim takes its invoices")
    }
    if let open = year.claims.first(where: \.isOpenCorrection) {
      guard year.root(of: open.name) == root.name else {
        throw LedgerClientFault(BenefitCause.correctsFirst, "claim", open.name)
      }
      guard !open.state.facts.hasAssessment || open.state.status == .submitted else {
        return Outcome(
          claim: root.name, correction: open.name, differenceFen: open.state.grantedFen)
      }
      return try await assess(open.name, open.state.facts)
    }
    if let owing {
      // A MAKE_UP's excess ends with the repayment that it has counted on.
      if owing.state.facts.business == .makeUp, root.lapsedFen == 0,
        let due = year.family(of: root.name).first(where: {
          $0.state.facts.corrects == root.name && $0.state.grantedFen < 0
            && [.approved, .paying].contains($0.state.status)
        }), try await session.ledger.invoices(of: owing.state).allSatisfy(\.counts)
      {
        return Outcome(claim: root.name, correction: due.name, differenceFen: due.state.grantedFen)
      }
      return try await submit(facts(.recovery, of: owing.name, -owing.lapsedFen))
    }
    for claim in year.family(of: root.name) {
      try await session.fitPostings(of: claim.state, named: claim.name)
    }
    let result = try await calculate()
    try assessing.check(result.openFacts)
    let own = Outcome(claim: root.name, differenceFen: result.calculatedFen, visits: result.visits)
    if invoice == nil, let next = try await session.nextDifference(in: year, knowing: own),
      next.claim != root.name
    {
      throw LedgerClientFault(BenefitCause.correctsFirst, "claim", next.claim)
    }
    guard result.calculatedFen != 0 || invoice != nil else {
      return Outcome(claim: root.name, visits: result.visits)
    }
    return try await submit(facts(moving: result))
  }

  /// The difference, without a claim for it.
  package func difference() async throws -> Outcome {
    let result = try await calculate()
    if assessing.opens { session.show(result.openFacts.map(\.fault)) }
    return Outcome(
      claim: root.name, differenceFen: result.calculatedFen, visits: result.visits,
      openFact: result.openFacts.first?.fault)
  }

  /// Whether the ledger knows the policy of each of its invoices.
  var isCalculated: Bool {
    let lines = year.lines(of: root.name)
    return !lines.isEmpty && !lines.contains(where: \.policy.isEmpty)
  }

  private func work(for name: String) throws -> AssessClaim {
    var work = AssessClaim(name)
    (work.costs, work.parser, work.policies) = (
      assessing.costs, assessing.parser, assessing.policies
    )
    (work.care, work.grade, work.decision) = (assessing.care, assessing.grade, assessing.decision)
    work.careDate = assessing.careDate
    (work.opens, work.distinct) = (assessing.opens, assessing.distinct)
    guard work.policies.isEmpty else { return work }
    let lines = year.visits.flatMap(\.lines).filter { $0.root == root.name }
    guard !lines.isEmpty, !lines.contains(where: \.policy.isEmpty) else {
      throw Objection.usage(
        "the ledger has no policy of \(root.name), as its amount was typed or predates "
          + "calculations: name one with --policy")
    }
    work.policies = Set(lines.map(\.policy)).sorted()
    return work
  }

  private func calculate() async throws -> AssessedClaim {
    var facts = facts(.makeUp, of: root.name, 0)
    facts.invoices = invoice.map { [$0] } ?? []
    facts.totalFen = try await session.ledger.invoices(of: .with { $0.facts = facts })
      .map(\.facts.amountFen).sum
    let result = try await work(for: root.name + AssessClaim.probeEnding).calculateVisits(
      facts, in: session)
    try result.doubts.check(distinct: assessing.distinct)
    return result
  }

  private func facts(_ business: ClaimFacts.Business, of corrected: String, _ fen: Int64)
    -> ClaimFacts
  {
    var facts = ClaimFacts()
    (facts.business, facts.corrects, facts.askedFen) = (business, corrected, fen)
    (facts.agency, facts.insurance) = (root.state.facts.agency, root.state.facts.insurance)
    facts.date = session.today.number
    return facts
  }

  private func facts(moving result: AssessedClaim) async throws -> ClaimFacts {
    let fen = result.calculatedFen
    guard fen >= 0 else {
      guard invoice == nil else {
        throw Objection("\(root.name) was paid too much for its other invoices: correct that first")
      }
      let paid = year.family(of: root.name).filter {
        $0.state.status == .paid && $0.state.recoverableFen > 0
      }
      let from = root.state.recoverableFen >= -fen ? root : paid.last ?? root
      return facts(.recovery, of: from.name, max(fen, -from.state.recoverableFen))
    }
    let bills = result.calculation.bills.filter { $0.granted.fen > 0 || $0.invoice == invoice }
    var facts = facts(.makeUp, of: root.name, result.assessment.grantedFen)
    facts.invoices = bills.map(\.invoice)
    let invoices = try await session.ledger.invoices(of: .with { $0.facts = facts })
    let named = year.family(of: root.name).flatMap(\.state.facts.settlements)
    facts.settlements = zip(bills.map(\.settlement), invoices).filter { settlement, invoice in
      !settlement.isEmpty
        && (named.contains(settlement) || invoice.link.settlement == settlement
          || invoice.names(settlement))
    }.map(\.0)
    facts.totalFen = invoices.map(\.facts.amountFen).sum
    return facts
  }

  private func submit(_ facts: ClaimFacts) async throws -> Outcome {
    let taken = Set(year.claims.map(\.name))
    let names = (1...taken.count + 1).map { "\(root.name)\(AssessClaim.probeEnding)\($0)" }
    let name = names.first { !taken.contains($0) } ?? ""
    try await session.submit(
      ClaimMethods.submit {
        ($0.draft.name, $0.draft.operator) = (name, assessing.decision.person ?? "")
        ($0.draft.subjects.subjects, $0.facts) = (subjects.subjects, facts)
      })
    return try await assess(name, facts)
  }

  private func assess(_ name: String, _ facts: ClaimFacts) async throws -> Outcome {
    let (asset, person) = (Claims.asset(name), assessing.decision.person)
    let claim = try await session.ledger.existing(ClaimState.self, asset)
    if claim.status == .submitted {
      try await session.submit(
        session.step("accept", with: asset, claim.head, Decision(by: person)))
    }
    let corrected = year.claims.first { $0.name == facts.corrects }
    var work = AssessClaim(name)
    work.decision = assessing.decision
    // The debt of an ended invoice is on the ledger, and needs no policy.
    if facts.business != .recovery || corrected?.lapsedFen ?? 0 == 0 {
      work = try self.work(for: name)
    }
    let (plan, result) = try await work.prepare(in: session)
    try await session.submit(plan)
    return Outcome(
      claim: root.name, correction: name, differenceFen: result.assessment.grantedFen,
      visits: result.visits)
  }
}

extension PersonYear.Claim {
  fileprivate var isOpenCorrection: Bool {
    !state.facts.corrects.isEmpty
      && [.submitted, .accepted, .assessed, .reviewed].contains(state.status)
  }

  /// Its debt for ended invoices that no approved RECOVERY collects yet.
  fileprivate var lapsedFen: Int64 { max(0, state.openToSetOffFen - state.debt.writtenOffFen) }
}

extension Session {
  /// The patient's calculated claim that is corrected next: the newest that is due another amount.
  /// If its rows may measure what the patient bore in older visits, those go first, except for one
  /// that only the newer claim's money pushes over a cap.
  /// - Parameter known: One claim's difference. If that is 0, older claims are left out. Without
  ///   it, a claim with an open fact comes after all differences.
  func nextDifference(in year: PersonYear, knowing known: ClaimCorrection.Outcome? = nil)
    async throws -> ClaimCorrection.Outcome?
  {
    var next: ClaimCorrection.Outcome?
    var doubted: ClaimCorrection.Outcome?
    for claim in year.claims.reversed()
    where claim.state.isGranted && claim.state.facts.corrects.isEmpty {
      var correction = ClaimCorrection(claim, subjects: RecordSubjects(), year, in: self)
      correction.assessing.opens = false
      let isKnown = claim.name == known?.claim
      if isKnown, next == nil, known?.differenceFen == 0 { return nil }
      guard isKnown || correction.isCalculated,
        let outcome = isKnown ? known : try await correction.knownDifference()
      else { continue }
      if known == nil, doubted == nil, outcome.openFact != nil { doubted = outcome }
      guard outcome.differenceFen != 0 else { continue }
      let steps = outcome.visits.flatMap(\.steps)
      let follows = steps.contains { $0.fund != "pooled" && $0.beforeFen > 0 || !$0.terms.isEmpty }
      if next == nil, !follows { return outcome }
      let isOverCap = outcome.differenceFen < 0 && steps.contains { $0.dueFen < $0.bandedFen }
      if next == nil || !isOverCap { next = outcome }
    }
    return next ?? doubted
  }

  /// The same for the patients of some records, if they have granted claims.
  /// - Parameter values: Settlements, claims, invoices or accounts.
  package func differences(after values: [ProvenValue]) async throws -> [ClaimCorrection.Outcome] {
    let tags = values.compactMap { value in
      value.asset.namespace == Accounts.name
        ? [UInt8](hex: value.asset.key).flatMap { Digest($0) } : value.patient
    }
    let last = today.number / 10_000
    let patients = Set(tags).sorted { $0.hex < $1.hex }
    let years = last - Self.yearsCorrected...last
    let lists = patients.flatMap { tag in
      years.map { Records.list(of: Claims.name, tag: tag.bytes, year: $0) }
    }
    let granted = Set(
      try await ledger.read(RecordTotals.self, lists).filter { $1.records > 0 }.map(\.name))
    var found: [ClaimCorrection.Outcome] = []
    for tag in patients where years.contains(where: { granted.contains("\(tag.hex):\($0)") }) {
      var books = try await PatientBooks(of: [tag], on: ledger)
      try await books.readYears(from: years.lowerBound, in: self)
      guard !books.year.claims.contains(where: \.isOpenCorrection) else { continue }
      // A debt has its own to-do, and is collected first.
      guard let next = try await nextDifference(in: books.year),
        !books.year.family(of: next.claim).contains(where: { $0.lapsedFen > 0 })
      else { continue }
      found.append(next)
    }
    return found
  }

  /// The claims whose amounts an invoice's room has limited.
  package func limitedClaims(among names: [String]) async throws -> [ProvenValue] {
    try await visible(names.map(Claims.asset)).values
      .filter { $0.calculation.bills.contains(where: \.limited) }
  }

  /// The years before this one whose claims a later record is compared with.
  private static let yearsCorrected: UInt32 = 2

  /// The calculated claims of a year of care that are due another amount, the newest first.
  package func differences(
    in year: Int, _ assessing: AssessClaim, progress: @Sendable (Words) -> Void
  ) async throws -> [ClaimCorrection.Outcome] {
    let agency = try await keeper().organisation
    guard 2_000...today.year ~= year, let first = CalendarDate(year: year, month: 1, day: 1) else {
      throw Objection.usage("the year is \(year): give one from 2000 to \(today.year)")
    }
    var (names, seen) = ([String](), Set<String>())
    try await ledger.scan(
      [Claims.list(of: "agency").namespace], sinceMs: UInt64(first.daysSince1970) * 86_400_000,
      progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        guard event.asset.key.hasPrefix("\(agency):"),
          ClaimStep.approvals.contains(event.operation),
          let name = RecordListed(stored: event.details)?.record, seen.insert(name).inserted
        else { return }
        names.append(name)
      })
    var found: [ClaimCorrection.Outcome] = []
    for (number, part) in names.reversed().chunks(of: WholeMonth.claimsAtOnce).enumerated() {
      for case let value? in try await ledger.allValues(of: part.map(Claims.asset)) {
        guard let claim = ClaimState(own: value.value), claim.isGranted,
          claim.facts.corrects.isEmpty,
          value.calculation.bills.contains(where: { $0.careDate / 10_000 == year })
        else { continue }
        var correction = try await ClaimCorrection(of: value.asset.key, in: self)
        correction.assessing = assessing
        guard correction.isCalculated, let outcome = try await correction.knownDifference() else {
          continue
        }
        if outcome.differenceFen != 0 { found.append(outcome) }
      }
      progress(
        "\(min(names.count, (number + 1) * WholeMonth.claimsAtOnce)) of \(names.count) claims")
    }
    return found
  }
}

extension ClaimCorrection {
  /// `nil`, with a warning, for a claim whose calculation lacks a fact or its policy now.
  fileprivate func knownDifference() async throws -> Outcome? {
    do { return try await difference() } catch  where error.stopsCalculation {
      session.notify("warning: \(root.name) is not compared: \("\(error)")")
      return nil
    }
  }
}
