internal import ArgumentParser
internal import BuiltinContracts
internal import Wording
internal import Workflows

struct TransferPostings: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "transfer",
    abstract: "Sends the unit's postings to the chain whose share replaced this chain's invoice.",
    discussion: """
      'yilian invoice show' marks a posting that the origin refuses as overpaid. Repeating the \
      command tries such a posting again. For a paper it reports the postings to the chain of its \
      number, or gives that number back.
      """)

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions

  func run() async throws {
    let crossing = try crossing.needed()
    try await connection.act { session in
      let state = try await session.ledger.existing(InvoiceState.self, invoice.asset)
      let transfers = try await session.transfers(of: state, over: crossing, overpaid: true)
      for (posting, plan) in transfers {
        try await perform(plan, in: session, done: "forwarded \(posting)", json: false)
      }
      if transfers.isEmpty { Terminal.print("nothing is left to post") }
    }
  }
}
