internal import ArgumentParser
internal import LedgerClient
internal import Wording

/// Prints the complete history of an invoice, verified before it is printed.
struct InvoiceTrail: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "trail",
    abstract: "Shows the history of an invoice, proven; can save the proof.")

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run(on ledger: RemoteLedger) async throws {
    try await trail.show(invoice.asset, called: "invoice \(invoice.text)", on: ledger)
  }
}
