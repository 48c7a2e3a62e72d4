internal import ArgumentParser
internal import Wording
internal import Workflows

struct ConfirmPayer: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "confirm-payer",
    abstract: "Confirms the payer of an invoice that was matched by a phone number (归户复核).",
    discussion: """
      The acting member is a reviewer or registrar with the index key, and not the one that \
      matched it. Until then the invoice counts for no claim and no consent. 'yilian invoice list' \
      shows a person's matches.
      """)

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var staff: StaffOption
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number.")
  var person: String
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    try await options.run(
      session.naming(staff.person, in: session.confirmPayer(of: invoice.asset, person: person)),
      in: session,
      done: "linked \(invoice.text) to its payer")
  }
}
