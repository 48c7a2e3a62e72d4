internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

/// Claims what an institution has settled in a month and not claimed yet (月结).
struct ClaimMonth: RecordCommand {
  static let configuration = CommandConfiguration(
    commandName: "month",
    abstract: "Submits an institution's monthly claim (月结), as its proven lists make it.",
    discussion:
      """
      It requests one fund's share, less the amounts that approved claims requested. \
      Settlements that differ from their invoices are held back. 'yilian month claim' does \
      this for all institutions.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The institution's code.")
  var institution: String
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String
  @Option(help: "The month, yyyymm.")
  var period: Month
  @Option(help: "The fund: pooled, serious, account, civil, aid or other.")
  var fund: String = "pooled"
  @Flag(help: "Replace the figures of this claim, after it was returned.")
  var update = false
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let (plan, asked) = try await session.claimMonth(
      name.record, institution: institution, insurance: insurance, period: period.number,
      updates: update, reserves: !options.rehearse, fund: RecordFund(typed: fund))
    try await options.run(
      plan, in: session, done: "\(name.record) asks for \(Fen(rawValue: asked)) yuan")
  }
}

/// Says what the agency grants (核定).
struct AssessClaimCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "assess",
    abstract: "Sets the granted amount (核定): from figures, or from fee details and a catalogue.",
    discussion: """
      The claim's invoices are opened, and divided by the catalogues in force. Each visit is \
      calculated by the policy in force, at its place in the patient's year, less the funds' \
      earlier payments. With --granted, reviewers see both amounts. A claim without invoices is \
      granted the requested amount, unless --granted says otherwise.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var terms: CalculationOptions
  @Option(parsing: .unconditional, help: "The granted amount (核定支付), in yuan.")
  var granted: Yuan?
  @Option(help: "Yuan above price limits (超限价).")
  var overLimit: Yuan?
  @Option(help: "Yuan that the person pays first of class B (乙类先自付).")
  var classB: Yuan?
  @Option(help: "Yuan outside the catalogue (全自费).")
  var uncovered: Yuan?
  @Option(help: "A part of the granted amount, by fund (大病, 救助) or budget item: ITEM=YUAN.")
  var item: [String] = []
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  private var hasFigures: Bool { (overLimit ?? classB ?? uncovered) != nil }

  func validate() throws {
    guard terms.catalogue.isEmpty || !hasFigures else {
      throw ValidationError("Give either --catalogue or figures.")
    }
  }

  func run() async throws {
    var claim = try terms.assessing(name.record)
    if hasFigures {
      claim.costs = .figures(
        overLimitFen: overLimit?.fen ?? 0, classBFen: classB?.fen ?? 0,
        uncoveredFen: uncovered?.fen ?? 0)
    }
    claim.typedFen = granted?.fen
    claim.items = try item.map(Self.line)
    claim.decision = decision.value
    try await connection.act(as: Claims.recorder) { session in
      let session = options.rehearse ? session.rehearsing(.recordsReadings) : session
      let (plan, result) = try await claim.prepare(in: session)
      let assessment = result.assessment
      for line in OutlineText.lines(try Outline(assessment, .people), indent: 0) where !options.json
      {
        Terminal.print("\(line)")
      }
      if !options.json { Terminal.explain(result.visits) }
      try await options.run(
        plan, in: session,
        done: "granted \(Fen(rawValue: assessment.grantedFen)) yuan for \(name.record)")
    }
  }

  private static func line(_ text: String) throws -> (item: String, fen: Int64) {
    let parts = text.split(separator: "=").map(String.init)
    guard parts.count == 2, let amount = Yuan(argument: parts[1]) else {
      throw Failure.usage("--item is '\(text)': write ITEM=YUAN")
    }
    return (parts[0], amount.fen)
  }
}
