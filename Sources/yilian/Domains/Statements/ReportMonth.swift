internal import ArgumentParser
internal import Documents
internal import Wording
internal import Workflows

struct ReportMonth: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "report",
    abstract: "Issues each region's fund report and payment form of a month (收支统计单, 支付审批表).",
    discussion: """
      The figures come from the banks' answers. Repeat it after a bounce: a statement that is not \
      final is replaced, a final form gets a next one, and what a final report lacks counts in the \
      next month's.
      """)

  @Argument(help: "The month, yyyymm.")
  var period: Month
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Only this kind of insurance (险种), such as 310.")
  var insurance: String?
  @Option(help: "Only the statements of this city, such as 460200.")
  var region: String?
  @Option(help: "The recipient. (default: the organisation that has the region's claims)")
  var to: String?
  @Option(help: "The last day for an answer, yyyymmdd. (default: in ten days)")
  var due: String?
  @OptionGroup var staff: StaffOption
  @Flag(help: "A dry run (预演): shows the figures, and issues nothing.")
  var rehearse: Bool = false
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { Statements.recorder }

  func run(in session: Session) async throws {
    var reports = FundReports(period.first, by: staff.person, in: session)
    (reports.insurance, reports.region, reports.recipient) = (insurance, region, to)
    reports.rehearses = rehearse
    if due != nil { reports.due = try StatementOptions.day(due) }
    let all = try await reports.issue()
    guard !json else { return try Terminal.json(["insurances": all]) }
    if all.isEmpty { Terminal.print("no bank has answered a payment that counts in this month") }
    for month in all {
      for statement in month.statements {
        switch statement.outcome {
        case .issued: Terminal.print("issued \(statement.key) to \(statement.recipient)")
        case .unchanged: Terminal.print("\(statement.key) is unchanged")
        case .rehearsed: Terminal.print("\(statement.key) would go to \(statement.recipient)")
        }
        Terminal.print(
          table: statement.lines.map {
            ["  \($0.item)", "\($0.count)", "\(Fen(rawValue: $0.fen))"]
          })
      }
      Terminal.print(
        "insurance \(month.insurance): the banks moved \(Fen(rawValue: month.bankFen)) yuan = "
          + "reported \(Fen(rawValue: month.reportedFen)) + other funds "
          + "\(Fen(rawValue: month.otherFundsFen)) + unassigned "
          + "\(Fen(rawValue: month.unassignedFen)) + advanced \(Fen(rawValue: month.advancedFen))")
    }
  }
}

struct WriteStatementLayout: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "layout",
    abstract: "Writes a statement's lines as a layout file (版式文件), PDF or OFD.",
    discussion: "Its style is the publication REGION:STYLE-statement, or else the built-in one.")

  @OptionGroup var name: RecordName<Statements>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var file: LayoutFile

  func run(in session: Session) async throws {
    let count = try await file.write(name.asset) {
      try await session.layoutSource(ofStatement: name.record)
    }
    Terminal.print("wrote \(count) bytes to \(file.out)")
  }
}
