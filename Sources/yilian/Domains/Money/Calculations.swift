internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

/// The publications and facts by which a claim is calculated.
struct CalculationOptions: ParsableArguments {
  @Option(help: "A catalogue in the place of those in force, as REGION:NUMBER; repeatable.")
  var catalogue: [String] = []
  @Option(help: "The published table that maps the institution's own item codes: REGION:NUMBER.")
  var codes: [String] = []
  @Option(help: "A policy in the place of those in force, as REGION:NUMBER/CODE of its benefit.")
  var policy: [String] = []
  @Option(help: "The kind of care (医疗类别), in the place of the invoice's: 门诊, 住院, 慢特病, 购药 or 生育.")
  var care: String?
  @Option(help: "The day of discharge or of the visit, if the invoice's is unreadable or missing.")
  var careDate: String?
  @Option(help: "The day of admission (入院日期), if a stay's invoice states none.")
  var admitted: String?
  @Option(help: "The institution's grade (医院等级), if its licences leave it open.")
  var grade: String = ""
  @Option(help: "Why a bill is no duplicate of a like one. It is kept for ever: name no person.")
  var distinct: String = ""
  @OptionGroup var dialects: DialectOptions

  func validate() throws {
    guard codes.isEmpty || !catalogue.isEmpty else {
      throw ValidationError("--codes needs --catalogue. Without both, those in force count.")
    }
  }

  func assessing(_ claim: String) throws -> AssessClaim {
    var work = AssessClaim(claim)
    if !catalogue.isEmpty { work.costs = .catalogues(catalogue, codes: codes) }
    (work.policies, work.grade, work.parser) = (policy, grade, try dialects.parser())
    work.care = try care.map(RecordCare.init(typed:)) ?? .unstated
    work.careDate = try Self.day(careDate, of: "--care-date")
    work.admissionDate = try Self.day(admitted, of: "--admitted")
    work.distinct = distinct
    return work
  }

  /// - Returns: The day as yyyymmdd; 0 if none is given.
  private static func day(_ text: String?, of option: String) throws -> UInt32 {
    guard let text else { return 0 }
    guard let day = WrittenDate(text) else {
      throw Objection.usage("\(option) is '\(text)': write a day such as 2025-09-10")
    }
    return day.date.number
  }
}

struct CorrectClaim: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "correct",
    abstract: "Calculates a paid claim again, and claims only the difference (补差, 追回).",
    discussion: """
      It makes and assesses one MAKE_UP or RECOVERY, which is reviewed as any claim. Without \
      options it uses the claim's own catalogues and policies, as they are today. Repeating it \
      resumes it. If the bank paid the claim twice, or its latest word has no effect, it first \
      makes the MANUAL or RECOVERY claim that evens this out.
      """)

  @Argument(help: "The paid claim, as REGION:NUMBER.")
  var name: String?
  @Option(help: "Instead of a claim: list the claims of this year of care that differ.")
  var year: Int?
  @Option(help: "An invoice, as CODE:NUMBER, that replaces a reversed one or adds to its visit.")
  var invoice: String?
  @OptionGroup var terms: CalculationOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @Flag(help: "A dry run (预演): shows the difference, and makes no claim.")
  var rehearse: Bool = false
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { Claims.recorder }

  func validate() throws {
    guard (name == nil) != (year == nil), name != nil || invoice == nil else {
      throw ValidationError("Name either a claim, or a year with --year.")
    }
  }

  func run(in session: Session) async throws {
    var assessing = try terms.assessing("")
    assessing.decision = why.value
    guard let name = name.map(Claims.key(printedAs:)) else {
      return try await list(by: assessing, in: session)
    }
    let outcome = try await session.correct(
      claim: name, assessing, invoice: invoice, rehearses: rehearse)
    if json { try Terminal.json(outcome) } else { Terminal.explain(outcome.visits) }
    if let obstacle = outcome.obstacle { throw obstacle }
    guard !json else { return }
    guard let made = outcome.correction else {
      let fen = Fen(rawValue: outcome.differenceFen)
      return Terminal.print(
        fen == .zero
          ? "\(name) has the right amount" : "a correction would move \(fen) yuan; none was made")
    }
    Terminal.print(
      "\(made) moves \(Fen(rawValue: outcome.differenceFen)) yuan: it waits for its reviewers")
  }

  private func list(by assessing: AssessClaim, in session: Session) async throws {
    let found = try await session.differences(
      in: year ?? 0, assessing, progress: Terminal.report(progress:))
    Terminal.progress("")
    guard !json else { return try Terminal.json(["differences": found]) }
    Terminal.print(table: found.map { ["\($0.claim)", "\(Fen(rawValue: $0.differenceFen)) yuan"] })
    Terminal.print("claims that differ: \(found.count)")
  }
}

extension Terminal {
  /// Each visit's way from its eligible amount to its grant.
  static func explain(_ visits: [ExplainedVisit]) {
    for visit in visits {
      let day = CalendarDate(number: visit.careDate)?.description ?? ""
      Terminal.print(
        "visit",
        "\(visit.invoices.joined(separator: " ")): \(day) (\(visit.dayWords)), "
          + "policy \(visit.policy), eligible \(Fen(rawValue: visit.eligibleFen))")
      explain(visit.steps)
      let figures: [(Words, Int64)] = [
        ("paid already", visit.paidFen), ("above the invoice", visit.cutFen),
        ("granted before", visit.earlierFen),
      ]
      for (label, fen) in figures where fen != 0 { Terminal.print(label, "\(Fen(rawValue: -fen))") }
      if let obstacle = visit.obstacle { Terminal.print("nothing is due", "\(obstacle)") }
      Terminal.print("for this visit", "\(Fen(rawValue: visit.grantedFen))")
    }
  }

  static func explain(_ steps: [ExplainedStep]) {
    guard !steps.isEmpty else { return }
    let rows: [[Words]] = steps.map { step in
      let figures = [step.baseFen, step.beforeFen, step.deductedFen].map { Fen(rawValue: $0) }
      let left = step.capFen == 0 ? "-" : "\(Fen(rawValue: max(0, step.capFen - step.usedFen)))"
      return ["\(step.row) \(step.conditions)"] + figures.map { "\($0)" }
        + ["\(step.bands)", "\(left)", "\(Fen(rawValue: step.dueFen))"]
    }
    Terminal.print(
      table: [["POLICY ROW", "BASE", "BEFORE", "DEDUCTIBLE", "RATIOS", "CAP LEFT", "DUE"]] + rows)
    for step in steps {
      for term in step.terms {
        Terminal.print("row \(step.row)", "\(term.words) \(Fen(rawValue: term.fen))")
      }
    }
  }
}

extension ExplainedVisit {
  fileprivate var dayWords: Words {
    switch source {
    case "discharge": "day of discharge"
    case "handler": "day that the handler stated"
    case "visit": "day of the visit"
    case "settlement": "day of the settlement"
    default: "day of issue"
    }
  }
}
