internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

struct CheckStatements: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Proves that a month's sums agree, or names the records where they do not.",
    discussion: """
      For an institution: settlements, claims, its ledger statement, payments and budgets. For a \
      bank: batches and budgets. Proven lists carry the sums, so single records are read only \
      where sums differ, or with --records. It counts what agrees, what differs and what it did \
      not compare. A derived statement that is named is calculated again. Exit code 1: something \
      differs.
      """)

  @Argument(help: "Only this statement, as REGION:NUMBER.")
  var record: String?
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The month, yyyymm.")
  var period: Month?
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String?
  @Option(help: "The institution's code.")
  var institution: String?
  @Option(help: "The bank's organisation.")
  var bank: String?
  @Option(help: "A payment form (支付审批表) that should have the bank's sums, as REGION:NUMBER.")
  var form: String?
  @Flag(help: "Read every settlement, payment, claim and invoice as well.")
  var records = false
  @Flag(help: .json) var json = false

  private struct View: Encodable {
    var findings: [MoneyCheck.Finding]
    var notCompared: [MoneyCheck.Finding]
    var proven: ProvenState
    var counts: ComparisonCounts
    /// An institution's settlements, each with its invoice.
    var pairs: ComparisonCounts?
  }

  func validate() throws {
    guard record == nil else {
      guard period == nil, [insurance, institution, bank, form].allSatisfy({ $0 == nil }) else {
        throw ValidationError("Name either a statement, or --period and --insurance.")
      }
      return
    }
    guard period != nil, insurance != nil else {
      throw ValidationError("Name either a statement, or --period and --insurance.")
    }
    guard (institution == nil) != (bank == nil), form == nil || bank != nil else {
      throw ValidationError("Name either --institution, or --bank and perhaps --form.")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    guard let period, let insurance else { return try await checkStatement() }
    let empty = MoneyCheck(ledger, insurance: insurance, month: period.first, readsRecords: records)
    var check = try await check(empty, ledger)
    // Records are read one after the other, so a step in between looks like a difference.
    if !check.differences.isEmpty { check = try await self.check(empty, ledger) }
    let proven = ProvenState(try await ledger.registers().answer.header)
    // Programs expect a missing invoice among the findings, so it is in both lists.
    let view = View(
      findings: check.findings.filter { !$0.notCompared || $0.record.hasPrefix("invoice/") },
      notCompared: check.findings.filter(\.notCompared), proven: proven, counts: check.counts,
      pairs: check.pairs)
    if json { try Terminal.json(view) }
    for finding in check.findings where !json {
      let verdict = finding.notCompared ? "not compared" : finding.verdict.words
      Terminal.print(verdict, "\(finding.record): \(finding.words)")
    }
    if !json, let pairs = view.pairs { Terminal.print("pairs", pairs.words) }
    if !json { Terminal.print("findings", view.counts.words) }
    if !json { Terminal.print("proven", proven.words) }
    guard check.differences.isEmpty else { throw Failure.refused("the sums do not agree") }
  }

  /// It is opened, so a member acts.
  @Sendable private func recalculate(_ name: String) async throws -> StatementCheck {
    var check: StatementCheck?
    try await connection.act(as: Statements.recorder) {
      check = try await $0.check(statement: name, by: nil)
    }
    guard let check else { throw CancellationError() }
    return check
  }

  private func checkStatement() async throws {
    let check = try await recalculate(Statements.key(printedAs: record ?? ""))
    if json { try Terminal.json(check) }
    guard check.verdict != .differ else { throw Failure.refused(check.text) }
    if !json { Terminal.print(check.verdict == .agree ? "agree" : "not compared", check.text) }
  }

  private func check(_ empty: MoneyCheck, _ ledger: RemoteLedger) async throws -> MoneyCheck {
    var check = empty
    check.recalculate = recalculate
    if let institution { try await check.check(institution: institution, today: today()) }
    if let bank { try await check.check(bank: bank, form: form) }
    return check
  }
}

extension MoneyCheck.Finding.Verdict {
  fileprivate var words: Words {
    switch self {
    case .agree: "agree"
    case .open: "to do"
    case .differ: "differ"
    }
  }
}
