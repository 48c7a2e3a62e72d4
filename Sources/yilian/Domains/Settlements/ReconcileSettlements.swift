internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

/// Compares what an institution states (3201, 3202) with the ledger (对账), and names what differs.
struct ReconcileSettlements: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "reconcile",
    abstract: "Compares the sums and settlements of an institution with the ledger's.",
    discussion: """
      Takes the sums of a period (3201) and, to find which settlement differs, its settlements \
      (3202). Exit code 1: something differs.
      """)

  @Argument(help: "The file with the sums, and the one with the settlements.")
  var paths: [String]
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The institution's code (定点医药机构编号).")
  var institution: String
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let report = try await ledger.reconcile(FileList(paths), of: institution)
    if json { try Terminal.json(report) } else { report.show() }
    guard report.differing.isEmpty, report.settlements.isEmpty else {
      throw Failure.refused("the ledger has something else")
    }
  }
}

extension ReconciliationReport {
  fileprivate func show() {
    for difference in differing + settlements {
      Terminal.print(
        "differ",
        "\(difference.name): \(difference.stated) stated, \(difference.ledger) on the ledger")
    }
    if differing.isEmpty, settlements.isEmpty, sumCounts.agree > 0 {
      Terminal.print("agree", "the stated sums of \(count) settlements in force")
    }
    for name in unstated { Terminal.print("not compared", "\(name): the file does not state it") }
    for name in notCompared { Terminal.print("not compared", "settlement/\(name)") }
    Terminal.print("sums", sumCounts.words)
    Terminal.print("lines", settlementCounts.words)
    if let proven { Terminal.print("proven", proven.words) }
  }
}
