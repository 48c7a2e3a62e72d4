internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Tells another chain that the file of an invoice that it shared is of no use.
struct RefuseInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "refuse",
    abstract: "Refuses the file of an invoice that another chain shared, if it is wrong.",
    discussion: """
      Opens the file first. If it does not open, or is not this invoice's, the chain that shared \
      it is told: the invoice's trail there shows it, and its owner can share it again.
      """)

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      let use = try await ledger.open(
        [invoice.asset], because: opening.reason("invoice refuse", by: identity), by: identity)
      let refusal = try await ledger.refusal(
        of: invoice.asset, under: use, readBy: dialects.parser(), by: identity, timeMs: nowMs())
      guard var packet = refusal else {
        throw Failure.refused("the file of \(invoice.text) opens and is this invoice's: keep it")
      }
      packet.timeoutMs = timeMs(inSeconds: 3_600)
      packet.policy = "default"
      packet.purpose = "to have it shared again"
      try await cross(
        packet, content: nil, by: identity, on: ledger,
        done: "refused the file of \(invoice.text)", json: json)
    }
  }
}
