internal import ArgumentParser
internal import Wording
internal import Workflows

struct PickClaims: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "pick", abstract: "Makes a batch of approved claims, without a table (勾选生成).",
    discussion: """
      Each claim is one payment of its granted amount to its payee. The payments of batch B are \
      B-1, B-2 and so on. Repeat the command to resume it.
      """)

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The claims. The batch's region code is added to those without one.")
  var claims: [String]
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The bank's organisation.")
  var bank: String
  @Option(help: "The fund's account, which pays (付款账号). The reviewers see it.")
  var account: String
  @Option(help: "The batch's day, yyyymmdd; its year is the budget's. (default: today)")
  var date: UInt32?
  @Option(help: "A number shared by batches that are ordered or returned together (业务汇总流水号).")
  var summary: String = ""
  @Flag(help: .json) var json: Bool = false

  func run() async throws {
    let terms = BatchTerms(
      bank: bank, date: date, summary: summary, payer: try payingAccount(account))
    try await connection.act(as: Funds.recorder) { session in
      try await session.generate(batch: name.record, paying: claims, terms)
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}
