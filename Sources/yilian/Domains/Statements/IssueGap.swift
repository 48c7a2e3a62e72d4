internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

struct IssueGap: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "gap",
    abstract: "Computes a year's gap and its shares, and issues them as statements (缺口分担).",
    discussion: """
      The revenue comes from confirmed or upheld statements, and the expenditure from those and \
      the agency's claims. With --shares a deficit is divided in a second statement, NAME-FD: \
      each share is rounded to the fen, half a fen up, and the last source takes the rest. \
      --rehearse shows the figures and issues nothing.
      """)

  @OptionGroup var name: RecordName<Statements>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The year, yyyy.")
  var year: Int
  @Option(
    help: "Count approved claims (accrual), the banks' payments (cash), or no claims (reported).")
  var basis: String
  @Option(
    help: """
      A collection, whose lines are premiums, or a fund report with lines such as \
      revenue.interest and expenditure.majorIllness; repeat it for several.
      """)
  var report: [String]
  @Option(help: "Count only the claims whose region code begins with these digits.")
  var region: String = ""
  @Option(help: "The plan with the sources' ratios, from 'publication shares'.")
  var shares: String?
  @Option(help: "The government's part of the deficit (政府承担), in yuan; needed with --shares.")
  var government: Yuan?
  @Option(help: "The earlier deficit that is not shared again (基数), in yuan.")
  var base: Yuan?
  @Flag(help: "Share the gap that premiums and interest leave, without subsidies.")
  var own: Bool = false
  @OptionGroup var terms: StatementOptions
  @Flag(help: "A dry run (预演): checks whether the ledger would accept it, and submits nothing.")
  var rehearse: Bool = false
  @Flag(help: .json) var json: Bool = false

  func validate() throws {
    guard (shares == nil) == (government == nil), shares != nil || base == nil && !own else {
      throw ValidationError(
        "Give --shares with --government, which may be 0; --base and --own need both.")
    }
  }

  func run(in session: Session) async throws {
    var gap = try Gap(
      year: year, insurance: terms.insurance,
      basis: choice(basis, "--basis", of: Gap.Basis.allCases), reports: report)
    gap.region = region
    if let shares, let government {
      gap.sharing = Gap.Sharing(
        plan: shares, governmentFen: government.fen, baseFen: base?.fen ?? 0, isOwn: own)
    }
    let figures = try await gap.issue(
      name.record, to: terms.to, due: terms.dueDay(), updates: terms.update, rehearses: rehearse,
      by: terms.person ?? "", in: session)
    guard !json else { return try Terminal.json(["statements": figures]) }
    for statement in figures {
      Terminal.print(table: statement.lines.map { ["\($0.item)", "\(Fen(rawValue: $0.fen))"] })
      for (item, fen) in [
        ("unassigned", statement.unassignedFen), ("advanced", statement.advancedFen),
      ] {
        if let fen, fen != 0 { Terminal.print("\(item)", "\(Fen(rawValue: fen))") }
      }
      if !rehearse { Terminal.print("issued \(statement.key)") }
    }
    if rehearse { Terminal.print("the contract would accept it; nothing was submitted") }
  }
}
