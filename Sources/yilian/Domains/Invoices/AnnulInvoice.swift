internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

/// A joint decision that a wrong invoice counts no longer, carried out as soon as it is made.
struct AnnulInvoice: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "annul",
    abstract: "Annuls a wrong invoice by governance proposal: proposes, votes and executes.",
    discussion: """
      Its code and number are then free for the right invoice. With --dir all governors whose keys \
      are in the folder vote; with --as or --key that member alone, and the governors of other \
      organisations vote with the same command.
      """)
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The reason, for the voters.")
  var reason = "it is wrong"
  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let annulment = try await JointDecision(on: ledger, json: json)
      .annul(
        invoice.asset, because: reason, hours: deadline, by: connection.governors(on: ledger))
    guard let (plan, session) = annulment else { return }
    try await perform(plan, in: session, done: "annulled \(invoice.text)", json: json)
  }
}
