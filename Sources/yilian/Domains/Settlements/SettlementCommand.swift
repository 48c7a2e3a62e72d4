internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

struct SettlementCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "settlement", abstract: "Records, shows, compares and ends settlements (结算).",
    subcommands: Settlements.commands + [LinkSettlement.self, ReconcileSettlements.self],
    defaultSubcommand: StepRecord<Settlements>.self)
}

/// Compares an invoice with its settlement (票据关联).
struct LinkSettlement: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "link",
    abstract: "Compares a settlement with its invoice, and joins them on the ledger.",
    discussion: "What differs is kept with the invoice. 'import' links by itself.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Settlements.recorder)
      let link = SettlementLink.with {
        ($0.record, $0.invoice) = (name.record, invoice.asset.key)
      }
      try await perform(
        ledger.prepare(Settlements.name, "link", link), by: identity, on: ledger,
        done: "compared \(name.record) with \(invoice.text)", json: json)
      let state = try await ledger.invoice(code: invoice.code, number: invoice.number).state
      if let difference = state?.link.words(invoice.asset.key) {
        throw Failure.refused("they differ: \(difference)")
      }
    }
  }
}
