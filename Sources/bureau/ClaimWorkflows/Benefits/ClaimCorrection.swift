internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Calculates a paid claim again, at its place in the patient's year. Only the difference moves, by
/// one MAKE_UP (补差) or RECOVERY (追回).
///
/// The difference is what the claim's invoices are due today, less what the claim and its earlier
/// corrections hold of them. `AssessClaim` calculates it, as for a MAKE_UP that is never submitted.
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
    /// In a preview, the refusal that the real step would meet.
    package var obstacle: (any Error)?

    package init(
      claim: String, correction: String? = nil, differenceFen: Int64 = 0,
      visits: [ExplainedVisit] = [], openFact: LedgerClientFault? = nil,
      obstacle: (any Error)? = nil
    ) {
      self.claim = claim
      self.correction = correction
      self.differenceFen = differenceFen
      self.visits = visits
      self.openFact = openFact
      self.obstacle = obstacle
    }

    private enum CodingKeys: CodingKey { case claim, correction, differenceFen, visits }
  }

  /// Publications and facts in the place of the claim's own. Its name does not count.
  package var assessing: AssessClaim = AssessClaim("")
  /// An invoice that replaces a reversed one of the claim, or a further one of its visit.
  package var invoice: String?
  /// The difference that the handler saw in a preview. No claim is made for another one.
  package var confirmedFen: Int64?

  /// The next thing that a correction does.
  private enum Move {
    /// Nothing is due, or an assessed claim moves it already.
    case nothing(Outcome)
    case assess(PersonYear.Claim)
    case submit(ClaimFacts, [ExplainedVisit])
  }

  let session: Session
  let root: PersonYear.Claim
  private let subjects: RecordSubjects
  private let year: PersonYear

  package init(of name: String, in session: Session) async throws {
    try await session.requireKeeper()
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
    self.root = root
    self.subjects = subjects
    self.year = year
    self.session = session
  }

  /// Makes, accepts and assesses the correction. Repeating it resumes it.
  package func make() async throws -> Outcome {
    switch try await nextMove(fitsPostings: true) {
    case .nothing(let outcome): return outcome
    case .assess(let open): return try await assess(open.name, open.state.facts)
    case .submit(let facts, _):
      try Self.check(facts.askedFen, isConfirmed: confirmedFen)
      return try await submit(facts)
    }
  }

  /// The outcome of `make`, without a new claim. Where `make` would refuse, it has the calculated
  /// difference and that refusal.
  package func preview() async throws -> Outcome {
    do {
      switch try await nextMove(fitsPostings: false) {
      case .nothing(let outcome): return outcome
      case .submit(let facts, let visits):
        return Outcome(claim: root.name, differenceFen: facts.askedFen, visits: visits)
      case .assess(let open):
        let facts = open.state.facts
        let result = try await assessment(of: open.name, facts).calculate(facts, in: session)
        return Outcome(
          claim: root.name, differenceFen: result.assessment.grantedFen, visits: result.visits)
      }
    } catch  where error.stopsCalculation {
      var outcome = try await difference()
      outcome.obstacle = error
      return outcome
    }
  }

  package static func check(_ fen: Int64, isConfirmed confirmedFen: Int64?) throws {
    guard let confirmedFen, confirmedFen != fen else { return }
    throw Objection(
      "the difference is \(Fen(rawValue: fen)) yuan now, not \(Fen(rawValue: confirmedFen)): "
        + "calculate it again")
  }

  /// An open correction goes first, then a debt for ended invoices, and then the calculated
  /// difference.
  private func nextMove(fitsPostings: Bool) async throws -> Move {
    let owing = invoice == nil ? year.family(of: root.name).first { $0.lapsedFen > 0 } : nil
    if root.state.status == .recovered, owing == nil,
      !year.claims.contains(where: \.isOpenCorrection)
    {
      guard invoice != nil else { return .nothing(Outcome(claim: root.name)) }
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
      guard [.submitted, .accepted].contains(open.state.status) else {
        return .nothing(
          Outcome(claim: root.name, correction: open.name, differenceFen: open.state.grantedFen))
      }
      return .assess(open)
    }
    if let owing {
      // A MAKE_UP's excess ends with the repayment that it has counted on.
      if owing.state.facts.business == .makeUp, root.lapsedFen == 0,
        let due = year.family(of: root.name).first(where: {
          $0.state.facts.corrects == root.name && $0.state.grantedFen < 0
            && [.approved, .paying].contains($0.state.status)
        }), try await session.ledger.invoices(of: owing.state).allSatisfy(\.counts)
      {
        return .nothing(
          Outcome(claim: root.name, correction: due.name, differenceFen: due.state.grantedFen))
      }
      return .submit(facts(.recovery, of: owing.name, -owing.lapsedFen), [])
    }
    for claim in year.family(of: root.name) where fitsPostings {
      try await session.fitPostings(of: claim.state, named: claim.name)
    }
    let result = try await calculate()
    try assessing.check(result.openFacts)
    let outcome = Outcome(
      claim: root.name, differenceFen: result.calculatedFen, visits: result.visits)
    if invoice == nil, let next = try await session.nextDifference(in: year, knowing: outcome),
      next.claim != root.name
    {
      throw LedgerClientFault(BenefitCause.correctsFirst, "claim", next.claim)
    }
    guard result.calculatedFen != 0 || invoice != nil else {
      return .nothing(Outcome(claim: root.name, visits: result.visits))
    }
    return try await .submit(facts(moving: result), result.visits)
  }

  /// The calculated difference. It leaves out debts, and the order in which claims are corrected.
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

  /// The assessment of a correction: under the handler's policies, or else the corrected claim's.
  private func assessment(for name: String) throws -> AssessClaim {
    var assessment = AssessClaim(name)
    assessment.costs = assessing.costs
    assessment.parser = assessing.parser
    assessment.policies = assessing.policies
    assessment.care = assessing.care
    assessment.grade = assessing.grade
    assessment.decision = assessing.decision
    assessment.careDate = assessing.careDate
    assessment.admissionDate = assessing.admissionDate
    assessment.opens = assessing.opens
    assessment.distinct = assessing.distinct
    guard assessment.policies.isEmpty else { return assessment }
    let lines = year.visits.flatMap(\.lines).filter { $0.root == root.name }
    guard !lines.isEmpty, !lines.contains(where: \.policy.isEmpty) else {
      throw Objection.usage(
        "the ledger has no policy of \(root.name), as its amount was typed or predates "
          + "calculations: name one with --policy")
    }
    assessment.policies = Set(lines.map(\.policy)).sorted()
    return assessment
  }

  private func assessment(of name: String, _ facts: ClaimFacts) throws -> AssessClaim {
    let corrected = year.claims.first { $0.name == facts.corrects }
    // The debt of an ended invoice is on the ledger, and needs no policy.
    guard facts.business == .recovery, corrected?.lapsedFen ?? 0 != 0 else {
      return try assessment(for: name)
    }
    var assessment = AssessClaim(name)
    assessment.decision = assessing.decision
    return assessment
  }

  private func calculate() async throws -> AssessedClaim {
    var facts = facts(.makeUp, of: root.name, 0)
    facts.invoices = invoice.map { [$0] } ?? []
    facts.totalFen = try await session.ledger.invoices(of: .with { $0.facts = facts })
      .map(\.facts.amountFen).sum
    let result = try await assessment(for: root.name + AssessClaim.probeEnding).calculateVisits(
      facts, in: session)
    try result.doubts.check(distinct: assessing.distinct)
    return result
  }

  private func facts(_ business: ClaimFacts.Business, of corrected: String, _ fen: Int64)
    -> ClaimFacts
  {
    var facts = ClaimFacts()
    facts.business = business
    facts.corrects = corrected
    facts.askedFen = fen
    facts.agency = root.state.facts.agency
    facts.insurance = root.state.facts.insurance
    facts.date = session.today.number
    return facts
  }

  /// The claim that moves a difference. A RECOVERY asks back of the corrected claim, or, if that
  /// holds too little, as much as it can of the newest paid claim of the family.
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
    facts.settlements = zip(bills.map(\.settlement), invoices).compactMap { settlement, invoice in
      guard !settlement.isEmpty else { return nil }
      let isLinked = invoice.link.settlement == settlement || invoice.names(settlement)
      return named.contains(settlement) || isLinked ? settlement : nil
    }
    facts.totalFen = invoices.map(\.facts.amountFen).sum
    return facts
  }

  private func submit(_ facts: ClaimFacts) async throws -> Outcome {
    let taken = Set(year.claims.map(\.name))
    let names = (1...taken.count + 1).map { "\(root.name)\(AssessClaim.probeEnding)\($0)" }
    let name = names.first { !taken.contains($0) } ?? ""
    try await session.submit(
      ClaimMethods.submit {
        $0.draft.name = name
        $0.draft.operator = assessing.decision.person ?? ""
        $0.draft.subjects.subjects = subjects.subjects
        $0.facts = facts
      })
    return try await assess(name, facts)
  }

  private func assess(_ name: String, _ facts: ClaimFacts) async throws -> Outcome {
    let asset = Claims.asset(name)
    let person = assessing.decision.person
    let claim = try await session.ledger.existing(ClaimState.self, asset)
    if claim.status == .submitted {
      try await session.submit(
        session.step("accept", with: asset, claim.head, Decision(by: person)))
    }
    let (plan, result) = try await assessment(of: name, facts).prepare(in: session)
    try Self.check(result.assessment.grantedFen, isConfirmed: confirmedFen)
    try await session.submit(plan)
    return Outcome(
      claim: root.name, correction: name, differenceFen: result.assessment.grantedFen,
      visits: result.visits)
  }
}

extension PersonYear.Claim {
  var isOpenCorrection: Bool {
    !state.facts.corrects.isEmpty
      && [.submitted, .accepted, .assessed, .reviewed].contains(state.status)
  }

  /// Its debt for ended invoices that no approved RECOVERY collects yet.
  var lapsedFen: Int64 { max(0, state.openToSetOffFen - state.debt.writtenOffFen) }
}
