internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Claims what an institution has settled in a month and not claimed yet (月结).
struct ClaimMonth: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "month",
    abstract: "Submits an institution's monthly claim (月结), as its proven lists make it.",
    discussion: "It asks for what the pooled fund paid, less what approved claims have asked for.")

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The institution's code.")
  var institution: String
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String
  @Option(help: "The month, yyyymm.")
  var period: Month
  @Flag(help: "Replace the figures of this claim, after it was returned.")
  var update = false
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Claims.recorder)
      let month = try await InstitutionMonth(
        institution, insurance: insurance, period: period.number, in: ledger)
      let known = try await ledger.record(name.asset).record as? ClaimState
      guard month.unclaimedFen != 0 || known != nil else {
        throw Failure.refused("\(institution) has nothing left to claim for \(period.number)")
      }
      let agency = try await ledger.member(identity.member).organisation
      let call = ClaimSubmit.with {
        ($0.draft.name, $0.draft.version) = (name.record, update ? known?.head.version ?? 0 : 0)
        ($0.facts.business, $0.facts.agency, $0.facts.insurance) = (.month, agency, insurance)
        ($0.facts.institution, $0.facts.period) = (institution, period.number)
        ($0.facts.totalFen, $0.facts.askedFen) = (month.fen("totalFen"), month.unclaimedFen)
        $0.facts.date = known?.facts.date ?? today().number
      }
      try await options.run(
        ledger.prepare(Claims.name, update ? "update" : "submit", call), by: identity, on: ledger,
        done: "\(name.record) asks for \(Fen(rawValue: month.unclaimedFen)) yuan")
    }
  }
}

/// Says what the agency grants (核定).
struct AssessClaim: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "assess",
    abstract: "Says what is granted (核定): from figures, or from fee details and a catalogue.",
    discussion: """
      With --catalogue the claim's invoices are opened and divided as 'publication assess' does. \
      With --policy the benefit is granted, less what the pooled fund paid, and at most what is \
      left of the invoices. A claim without invoices is granted what it asks, unless --granted \
      says otherwise.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The catalogue of the enrolment place, as PLACE:NUMBER.")
  var catalogue: String?
  @Option(help: "The publication with the meanings of the institution's own codes: PLACE:NUMBER.")
  var codes: String?
  @Option(help: "The policy: PLACE:NUMBER and the code of its benefit, separated by a slash.")
  var policy: String?
  @Option(parsing: .unconditional, help: "What is granted (核定支付), in yuan.")
  var granted: Yuan?
  @Option(help: "Yuan above price limits (超限价).")
  var overLimit: Yuan?
  @Option(help: "Yuan that the person pays first of class B (乙类先自付).")
  var classB: Yuan?
  @Option(help: "Yuan outside the catalogue (全自费).")
  var uncovered: Yuan?
  @Option(help: "A part of what is granted, by item of the budget: ITEM=YUAN.")
  var item: [String] = []
  @OptionGroup var dialects: DialectOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  private var hasFigures: Bool { (overLimit ?? classB ?? uncovered) != nil }

  func validate() throws {
    guard catalogue == nil || !hasFigures, policy == nil || granted == nil else {
      throw ValidationError("Give either --catalogue or figures, and either --policy or --granted.")
    }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Claims.recorder)
      let claim = try await ledger.existing(ClaimState.self, name.asset)
      let invoices = try await ledger.invoices(of: claim)
      var assessment = ClaimAssessment()
      if let catalogue {
        assessment = try await divide(invoices, by: catalogue, as: identity, on: ledger)
      } else if hasFigures || !invoices.isEmpty {
        (assessment.overLimitFen, assessment.classBFen) = (overLimit?.fen ?? 0, classB?.fen ?? 0)
        assessment.uncoveredFen = uncovered?.fen ?? 0
        assessment.eligibleFen =
          claim.facts.totalFen - assessment.overLimitFen - assessment.classBFen
          - assessment.uncoveredFen
      }
      assessment.grantedFen = try await grant(claim, assessment, invoices, on: ledger)
      assessment.items = try item.map(Self.line)
      let step = decision.step(name.record, claim.head)
      let call = ClaimAssess.with {
        ($0.record, $0.version, $0.reason) = (step.record, step.version, step.reason)
        ($0.operator, $0.assessment) = (step.operator, assessment)
      }
      for line in OutlineText.lines(try Outline(assessment, .people), indent: 0) where !options.json
      {
        Terminal.print("\(line)")
      }
      try await options.run(
        ledger.prepare(Claims.name, "assess", call), by: identity, on: ledger,
        done: "granted \(Fen(rawValue: assessment.grantedFen)) yuan for \(name.record)")
    }
  }

  /// Divides the sealed files, not copies that somebody brings.
  private func divide(
    _ invoices: [InvoiceState], by catalogue: String, as identity: Identity, on ledger: RemoteLedger
  ) async throws -> ClaimAssessment {
    guard !invoices.isEmpty else { throw Failure.usage("\(name.record) names no invoices") }
    // First: the contract refuses the assessment if the catalogue has changed since.
    let version = try await ledger.existingRecord(Publications.asset(catalogue)).record.head.version
    let reason = AuthorisationReason(
      "claim/\(name.record)", by: decision.why.person ?? identity.member)
    let use = try await ledger.open(invoices.map(\.asset), because: reason, by: identity)
    var sum = Deduction()
    for invoice in invoices {
      let file = try await ledger.content(
        of: invoice.asset, under: use, by: identity, timeMs: nowMs()
      ).content
      let divided = try await ledger.divide(
        dialects.parser().parse(file), by: catalogue, codes: codes)
      sum = sum + divided.sum
    }
    return ClaimAssessment.with {
      ($0.catalogue, $0.version) = (catalogue, version)
      ($0.overLimitFen, $0.classBFen) = (sum.overLimitFen, sum.firstSelfPaidFen)
      ($0.uncoveredFen, $0.eligibleFen) = (sum.uncoveredFen, sum.eligibleFen)
    }
  }

  private func grant(
    _ claim: ClaimState, _ assessment: ClaimAssessment, _ invoices: [InvoiceState],
    on ledger: RemoteLedger
  ) async throws -> Int64 {
    if let granted { return granted.fen }
    guard let first = invoices.map(\.facts.issueDate).min().flatMap(CalendarDate.init(number:))
    else {
      guard policy == nil else { throw Failure.usage("\(name.record) names no invoices") }
      return claim.facts.askedFen
    }
    guard let policy else { throw Failure.usage("say what is granted with --policy or --granted") }
    let benefit = try await ledger.benefit(policy, on: first).paid(of: assessment.eligibleFen)
    let due = benefit - invoices.reduce(0) { $0 + $1.fundFen }
    let left = invoices.reduce(0) { $0 + $1.postableFen + $1.postedFen(for: name.record) }
    return max(0, min(due, left))
  }

  private static func line(_ text: String) throws -> StatementLine {
    let parts = text.split(separator: "=").map(String.init)
    guard parts.count == 2, let amount = Yuan(argument: parts[1]) else {
      throw Failure.usage("--item is '\(text)': write ITEM=YUAN")
    }
    return StatementLine(parts[0], fen: amount.fen)
  }
}
