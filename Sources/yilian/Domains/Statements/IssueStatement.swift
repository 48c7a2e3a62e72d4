internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

struct IssueStatement: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "issue", abstract: "Issues a statement with its lines (下发).",
    discussion: """
      A finding: issue 460000:F1 --sort finding --to H46010000012 --period 202612 --insurance 310 \
      --due 20270131 --line R7=40.00:4
      A hospital's month: issue 460000:Z1 --sort ledger --to H46010000012 --period 202612 \
      --insurance 310 --line totalFen=900.00:3 --line pooledFen=540.00:3
      For 'statement import', the finding is the line {"name": "460000:F1", "facts": {"sort": \
      "FINDING", "recipient": "H46010000012", "date": 20270105, "period": 202612, "insurance": \
      "310", "dueDate": 20270131, "lines": [{"item": "R7", "count": 4, "fen": 4000}]}}
      """)

  @OptionGroup var name: RecordName<Statements>
  @OptionGroup var connection: ConnectionOptions
  @Option(
    help: """
      The kind of statement: ledger (an institution's sums), paymentForm, fundReport, collection \
      (premiums), gap (a fund's deficit), gapShare, finding (audit deductions), grouping (stays \
      by DRG or DIP group), list or handOver (of archives).
      """)
  var sort: String
  @Option(help: "The month that it is about, yyyymm.")
  var period: Month
  @Option(help: "A line as ITEM=YUAN or ITEM=YUAN:COUNT; repeat it for several.")
  var line: [String]
  @OptionGroup var terms: StatementOptions
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    var facts = StatementFacts()
    facts.sort = try choice(sort, "--sort", of: StatementFacts.Sort.allCases)
    facts.recipient = terms.to
    facts.period = period.number
    facts.insurance = terms.insurance
    facts.dueMs = try facts.sort == .ledger ? 0 : terms.dueDay().endMs
    facts.lines = try line.map(Self.line)
    let plan = try await session.issue(
      [(name.record, facts)], updates: terms.update, by: terms.person ?? "")
    try await options.run(plan, in: session, done: "issued \(name.record)")
    guard facts.sort == .ledger, !options.rehearse else { return }
    let differing = try await session.ledger.existing(StatementState.self, name.asset).differing
    guard differing.isEmpty else {
      throw Failure.refused("the settlements have other sums: \(differing.joined(separator: ", "))")
    }
  }

  private static func line(_ text: String) throws -> StatementLine {
    guard let parts = text.wholeMatch(of: #/([^=]+)=([^:]+)(?::([0-9]{1,12}))?/#),
      let yuan = Yuan(argument: String(parts.2))
    else { throw Failure.usage("--line is '\(text)': write ITEM=YUAN or ITEM=YUAN:COUNT") }
    return StatementLine(String(parts.1), fen: yuan.fen, count: parts.3.flatMap { UInt64($0) } ?? 0)
  }
}

/// The options of every command that issues a statement.
struct StatementOptions: ParsableArguments {
  @Option(help: "The recipient: an organisation, or an institution's code.")
  var to: String
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String
  @Option(
    help: "The last day for an answer, yyyymmdd: 3 to 365 days from today. --sort ledger has none.")
  var due: String?
  @Flag(help: "Replace the figures of this statement, after it was disputed.")
  var update: Bool = false
  @Option(name: .customLong("operator"), help: "The user who issues it: staff:NUMBER or a counter.")
  var person: String?

  func dueDay() throws -> CalendarDate { try Self.day(due) }

  static func day(_ due: String?) throws -> CalendarDate {
    guard let day = due.flatMap(CalendarDate.init(written:)) else {
      throw Failure.usage("--due is '\(due ?? "")': give the last day for an answer as yyyymmdd")
    }
    return day
  }
}
