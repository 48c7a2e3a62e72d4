internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

struct ListDisclosures: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "disclosures",
    abstract: "Lists foreign records that are stored with others' evidence, and who read them.",
    discussion: """
      The key of such a record opens all records of its foreign transaction. Ask as a member who \
      may see all packets and records, such as an auditor.
      """)

  @Argument(help: "The id of the channel to the Fabric or FISCO BCOS chain.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json: Bool = false

  func run(on ledger: RemoteLedger) async throws {
    _ = try await ledger.existingTerms(id)
    let all = try await ledger.disclosures(on: id)
    if json { return try Terminal.json(all) }
    guard !all.isEmpty else {
      return Terminal.print("no two records of \(id) are stored with the same evidence")
    }
    let header: [Words] = ["RECORD", "TRANSACTION", "OTHERS", "COULD READ", "DID READ", "STATE"]
    Terminal.print(table: [header] + all.map(row))
  }

  private func row(_ one: ExposedRecord) -> [Words] {
    [
      "\(one.record)", "\(one.transaction)", "\(one.others)",
      "\(one.couldRead.joined(separator: ", "))", "\(one.didRead.joined(separator: ", "))",
      one.isCurrent ? "stored with others" : "stored alone now",
    ]
  }
}
