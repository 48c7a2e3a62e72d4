internal import BuiltinContracts
internal import ChainWorkflows
package import ClaimWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// Corrects a claim with a further claim, which pays the difference or asks it back.

extension Session {
  /// Makes the claim that moves a claim's difference: first that of the bank's latest word, then a
  /// second payment that the payee keeps, else the difference of a new calculation.
  /// - Parameters:
  ///   - confirmedFen: The difference that the handler saw. No claim is made for another one.
  ///   - rehearses: Only says how much it would move.
  package func correct(
    claim name: String, _ assessing: AssessClaim, invoice: String?, confirmedFen: Int64? = nil,
    rehearses: Bool = false
  ) async throws -> ClaimCorrection.Outcome {
    try await requireKeeper()
    guard let balance = try await paymentBalance(of: name, isForInvoice: invoice != nil) else {
      var correction = try await ClaimCorrection(of: name, in: self)
      correction.assessing = assessing
      correction.invoice = invoice
      correction.confirmedFen = confirmedFen
      return try await rehearses ? correction.preview() : correction.make()
    }
    if let waiting = balance.claims.first(where: { $1.status != .paid && $1.grantedFen != 0 }) {
      return .init(claim: name, correction: waiting.name, differenceFen: waiting.value.grantedFen)
    }
    guard !rehearses else { return .init(claim: name, differenceFen: balance.fen) }
    try ClaimCorrection.check(balance.fen, isConfirmed: confirmedFen)
    let made = try await balance.evenOut(assessing.decision, in: self)
    return .init(claim: name, correction: made.name, differenceFen: made.fen)
  }

  private func paymentBalance(of name: String, isForInvoice: Bool) async throws -> PaymentBalance? {
    if let word = try await BankWord.stopping(name, in: self) {
      guard !isForInvoice, word.fen != 0 else { throw word.refusal }
      if let refusal = word.debtRefusal { throw refusal }
      return PaymentBalance(
        payment: word.payment, claim: word.claim, fen: word.fen, claims: word.corrections)
    }
    let asset = Claims.asset(name)
    guard !isForInvoice,
      try await values(ClaimState.self, of: [asset])[asset]?.paidTwiceFen ?? 0 > 0,
      let claim = try await ledger.checked(claim: name), let payment = claim.overpaid.last,
      case let fen = min(claim.paidTwiceFen, claim.owedFen), fen > 0
    else { return nil }
    return PaymentBalance(
      payment: Payments.asset(payment), claim: (name, claim), fen: -fen,
      claims: try await ledger.claims(basedOn: payment))
  }
}

/// Money that is open on a payment. Claims with that payment as their basis move it.
private struct PaymentBalance {
  let payment: AssetID
  /// A claim of the payment.
  let claim: (name: String, value: ClaimState)
  /// The open amount. Below 0 the payee owes.
  let fen: Int64
  /// The approved claims that move it, paid or not.
  let claims: Named<ClaimState>

  /// Makes, accepts and assesses the MANUAL or RECOVERY claim for the open amount. Repeating it
  /// resumes it.
  func evenOut(_ decision: Decision, in session: Session) async throws -> (name: String, fen: Int64)
  {
    let bases = ClaimContract.repayments(of: payment.key)
    let held = try await session.values(ClaimBasis.self, of: bases)
    let assets = bases.indices.map { Claims.asset("\(payment.key)-W\($0 + 1)") }
    let known = try await session.values(ClaimState.self, of: assets)
    let subjects = try await subjects(in: session)
    let begun = try await session.visible(assets.filter { known[$0].map(isMoved) ?? false }).values
      .first { $0.subjects?.subjects.map(\.tag) ?? [] == subjects.subjects.map(\.tag) }
    guard let asset = begun?.asset ?? assets.first(where: { known[$0] == nil }),
      let basis = bases.first(where: { held[$0]?.claim.isEmpty ?? true })
    else {
      throw Objection(
        "\(bases.count) claims were made for \(payment.key): hand in the next with 'claim import'")
    }
    if begun == nil { try await submit(asset.key, on: basis, subjects, decision, in: session) }
    let state = try await session.ledger.existing(ClaimState.self, asset)
    if [.assessed, .reviewed].contains(state.status) { return (asset.key, state.grantedFen) }
    if state.status == .submitted {
      try await session.submit(
        session.step("accept", with: asset, state.head, Decision(by: decision.person)))
    }
    var assessment = AssessClaim(asset.key)
    assessment.decision = decision
    try await session.submit(assessment.prepare(in: session).plan)
    return (asset.key, state.facts.askedFen)
  }

  /// Whether an open claim asks exactly this money. Any handler may give a claim any name.
  private func isMoved(by other: ClaimState) -> Bool {
    let open: [ClaimState.Status] = [.submitted, .accepted, .assessed, .reviewed]
    return open.contains(other.status) && other.evensOutPayment
      && other.facts.basisPayment == payment && other.facts.askedFen == fen
  }

  private func subjects(in session: Session) async throws -> RecordSubjects {
    let ledger = session.ledger
    let institution = claim.value.facts.institution
    guard institution.isEmpty else {
      // The institution is named as a unit. Else its year's clearing would undo this claim (CL9).
      let index = try await ledger.blindIndex(for: session.identity)
      return RecordSubjects(index.unit(institution), part: .unit)
    }
    var claimSubjects = RecordSubjects()
    claimSubjects.subjects =
      try await ledger.value(of: Claims.asset(claim.name)).fact?.subjects?.subjects ?? []
    return claimSubjects
  }

  private func submit(
    _ name: String, on basis: AssetID, _ subjects: RecordSubjects, _ decision: Decision,
    in session: Session
  ) async throws {
    let facts = claim.value.facts
    var call = ClaimSubmit()
    call.draft.name = name
    call.draft.operator = decision.person ?? ""
    call.draft.subjects = subjects
    call.facts.business = fen > 0 ? .manual : .recovery
    call.facts.askedFen = fen
    call.facts.agency = facts.agency
    call.facts.insurance = facts.insurance
    call.facts.date = session.today.number
    call.facts.basis = basis.key.replacing(":", with: "/", maxReplacements: 1)
    try await session.submit(ClaimMethods.submit { $0 = call })
  }
}
