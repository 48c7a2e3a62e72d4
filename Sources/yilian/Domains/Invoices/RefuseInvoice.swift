internal import ArgumentParser
internal import Wording
internal import Workflows

/// Tells another chain that the file of an invoice that it shared is of no use.
struct RefuseInvoice: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "refuse",
    abstract: "Refuses the file of an invoice that another chain shared, if it is wrong.",
    discussion: """
      Opens the file first. If it does not open, or is not this invoice's, the chain that shared \
      it is notified: the invoice's trail there shows it, and its owner can share it again.
      """)

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions
  @OptionGroup var dialects: DialectOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let plan = try await session.refuse(
      invoice: invoice.asset, parser: dialects.parser(), for: opening.purpose ?? "invoice refuse",
      by: opening.person.name)
    guard let plan else {
      throw Failure.refused("the file of \(invoice.text) opens and is this invoice's: keep it")
    }
    try await perform(plan, in: session, done: "refused the file of \(invoice.text)", json: json)
  }
}
