internal import ArgumentParser
internal import Wording
internal import Workflows

struct SupplyShares: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "supply",
    abstract: "States the fund's share of the member's invoices from a chain of release 0.2.0.",
    discussion: """
      That chain kept the share only in the sealed file, so its successor refuses postings until \
      the owner has run this. It opens each file, which the invoice's trail shows. You can repeat \
      it.
      """)

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var person: OperatorOption
  @OptionGroup var dialects: DialectOptions
  @Flag(help: .json) var json: Bool = false

  func run(in session: Session) async throws {
    let outcome = try await ShareSupply(
      in: session, parser: dialects.parser(), operator: person.name
    )
    .run { Terminal.progress("\($0.supplied) invoices supplied") }
    if json {
      try Terminal.json(outcome)
    } else {
      for (name, yuan) in outcome.overpaid.sorted(by: <) {
        Terminal.print(
          "\(name): its postings and the fund's share exceed its amount by \(yuan) yuan")
      }
      for (name, reason) in outcome.left.sorted(by: <) {
        Terminal.print("\(name): \(Words(finished: reason))")
      }
      for (owner, count) in outcome.waiting.sorted(by: <) {
        Terminal.print("invoices that \(owner) has yet to supply: \(count)")
      }
      Terminal.print("\(outcome.supplied) invoices supplied")
    }
    guard outcome.left.isEmpty else {
      throw Failure.refused(
        "invoices that still lack the fund's share: \(outcome.left.count). Give their --dialect; "
          + "if a file is wrong, have it reversed, or replaced after 'yilian invoice annul'")
    }
  }
}
