internal import ArgumentParser
internal import Clocks
internal import LedgerClient
internal import Wording
internal import Workflows

/// Compares what an institution states (3201, 3202) with the ledger (对账), and names what differs.
struct ReconcileSettlements: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "reconcile",
    abstract: "Compares the sums and settlements of an institution with the ledger's.",
    discussion: """
      Takes the sums of a period (3201) and, to find which settlement differs, its settlements \
      (3202). The replies to reversals (2208, 2305) tell which settlements of earlier days were \
      reversed. Where more than the pooled fund, the account and cash paid, the member opens the \
      settlement to read what the funds paid. Exit code 1: something differs.
      """)

  @Argument(help: "The file with the sums, and the one with the settlements.")
  var paths: [String]
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The institution's code (定点医药机构编号).")
  var institution: String
  @Flag(help: .json) var json = false

  func run() async throws {
    // Anybody who may see the lists can compare them.
    let identity =
      connection.namesMember
      ? try connection.identity()
      : try await unlessRefused { try connection.identity(default: Settlements.recorder) }
    try await withLedger(connection, as: identity) { ledger in
      var reader = identity.map { Session(ledger, as: $0, clock: .system) }
      reader?.notify = { Terminal.error($0) }
      try await run(on: ledger, reader: reader)
    }
  }

  private func run(on ledger: RemoteLedger, reader: Session?) async throws {
    let report = try await ledger.reconcile(
      FileList(paths, choices: table.choices()), of: institution, reader: reader)
    for note in report.notes { Terminal.error("note: \(note)") }
    if json { try Terminal.json(report) } else { report.show() }
    guard report.differing.isEmpty, report.settlements.isEmpty else {
      throw Failure.refused("the ledger has something else")
    }
  }
}

extension ReconciliationReport {
  fileprivate func show() {
    for difference in differing + settlements {
      let name = [difference.name, difference.figure].compactMap(\.self).joined(separator: " ")
      Terminal.print(
        "differ", "\(name): \(difference.stated) stated, \(difference.ledger) on the ledger")
    }
    for name in reversedEarlier {
      Terminal.print("agree", "settlement/\(name) of an earlier day is reversed")
    }
    if differing.isEmpty, settlements.isEmpty, sumCounts.agree > 0 {
      Terminal.print("agree", "the stated sums of \(count) settlements in force")
    }
    for name in unstated { Terminal.print("not compared", "\(name): the file does not state it") }
    for name in unopened {
      Terminal.print(
        "not compared",
        "基金支付总额 of settlement/\(name): only its bounds, since no message of it could be read")
    }
    for name in notCompared { Terminal.print("not compared", "settlement/\(name)") }
    Terminal.print("sums", sumCounts.words)
    Terminal.print("lines", settlementCounts.words)
    if let proven { Terminal.print("proven", proven.words) }
  }
}
