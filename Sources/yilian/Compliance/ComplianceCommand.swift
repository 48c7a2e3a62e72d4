internal import ArgumentParser
internal import Foundation
internal import LedgerClient

struct ComplianceCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "compliance",
    abstract: "Reports the facts for an assessment of commercial cryptography (密评).",
    subcommands: [ReportCompliance.self])
}

/// Prints the cryptographic inventory of a running node.
struct ReportCompliance: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "report",
    abstract: "Lists a running node's algorithms, key lengths, modules, key ages and deviations.",
    discussion: """
      Run it on the node's machine with --home: the libraries, the key file and the certificate \
      are read there. It is an inventory for the assessor, not an assessment.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The home of the node that is asked.")
  var home: String?
  @Option(help: "An active key that is older than this many days is a deviation.")
  var maxAgeDays: UInt64 = 365
  @Option(help: "Also write the report here: FILE.pdf, FILE.xlsx, or else as Markdown.")
  var report: String?
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let inventory = try await Inventory(
      of: ledger, home: home.map { try HomeInventory(URL(filePath: $0)) }, maxAgeDays: maxAgeDays)
    if let report { try inventory.report.write(to: report) }
    if json { try Terminal.json(inventory) } else { inventory.report.show() }
  }
}
