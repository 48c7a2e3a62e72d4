internal import ArgumentParser
internal import Documents
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

// A batch before its order.

struct GenerateBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "generate", abstract: "Makes a batch of payments from a payee table (生成).",
    discussion: """
      The table has a row of names: 进账单号, 受理单号, 收款人, 收款账号, 金额 and perhaps 原进账单号, or \
      payment, claims, name, account, amount, replaces. Claims that have a payee need no name and \
      account. The table is compared with the claims first, and sealed into the batch for its \
      reviewers. An order with a bank profile also needs 开户行 (bank) and 开户地 (city). Repeat the \
      command to resume it.
      """)

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The payee table: a workbook or CSV, with at most 10,000 payments.")
  var file: String
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The bank's organisation.")
  var bank: String
  @Option(help: "The batch's day, yyyymmdd; its year is the budget's. (default: today)")
  var date: UInt32?
  @Option(help: "A number shared by batches that are ordered or returned together (业务汇总流水号).")
  var summary = ""
  @Option(help: "The fund's account, which pays (付款账号). The reviewers see it.")
  var account: String?
  @Option(help: "Refuse the table unless it makes an order with this bank profile.")
  var profile: String?
  @Flag(help: .json) var json = false

  func run() async throws {
    let bytes = try Files.read(URL(filePath: file), atMost: Files.dataBytesMax)
    guard bytes.count <= SealedContent.bytesMax else {
      throw Failure.usage(
        "\(file) has \(bytes.count) bytes: send at most \(SealedContent.bytesMax)")
    }
    let payer = try account.map(payingAccount)
    let profile = try profile.map(bankProfile)
    let terms = BatchTerms(bank: bank, date: date, summary: summary, payer: payer, profile: profile)
    try await connection.act(as: Funds.recorder) { session in
      try await session.generate(batch: name.record, from: bytes, terms, choices: table.choices())
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}

struct StopPayments: RecordCommand {
  static let configuration = CommandConfiguration(
    commandName: "stop", abstract: "Takes payments out of a batch that is not ordered (抽单止付).",
    discussion: "After the order, only the bank does that, with the payments that are recalled.")

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The payments. Their claims can be paid in another batch.")
  var payments: [String]
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    try await session.stop(payments, of: name.record, why.value)
    try await summarise(batch: name.record, on: session.ledger, json: json)
  }
}

struct OverridePayments: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "override",
    abstract: "Agrees, as a reviewer, that suspended payees are paid (特批).",
    discussion: "The treasurer then runs 'fund order --despite-suspensions'.")

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The payments.")
  var payments: [String]
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @Flag(help: .json) var json: Bool = false

  func run() async throws {
    try await connection.act { session in
      try await session.override(payments, of: name.record, why.value)
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}

struct ReturnBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "return",
    abstract: "Ends a batch before its order, as a reviewer, and frees its claims (退回).")

  @OptionGroup var ending: BatchEnding

  func run() async throws { try await ending.run("return") }
}

struct RevokeBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke",
    abstract: "Ends a batch before its order, as a treasurer, and frees its claims (撤销).")

  @OptionGroup var ending: BatchEnding

  func run() async throws { try await ending.run("revoke") }
}

/// A step that ends a batch, and the release of its payments. Repeating it resumes the release.
struct BatchEnding: ParsableArguments {
  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @Flag(help: .json) var json = false

  func run(_ step: String) async throws {
    try await connection.act(as: Funds.recorder) { session in
      try await session.end(batch: name.record, with: step, decision.value)
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}

struct SetBudget: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "budget", abstract: "Sets the budget of an item for a year (预算).",
    discussion: """
      Its name is REGION:YEAR-INSURANCE-ITEM. A claim without items is paid from the item of its \
      business, such as 460000:2026-310-remote. A batch beyond a budget is marked, not refused.
      """)

  @OptionGroup var name: RecordName<Budgets>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Yuan for the whole year.")
  var total: Yuan
  @Option(parsing: .upToNextOption, help: "Yuan for each of the four quarters.")
  var quarters: [Yuan] = []
  @Option(help: "A single payment below this many yuan is marked for the reviewers (with --most).")
  var least: Yuan?
  @Option(help: "A single payment above this many yuan is marked for the reviewers.")
  var most: Yuan?
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "set budget \(name.record) to \(Fen(rawValue: total.fen)) yuan"
    try await options.run(connection, as: Funds.recorder, done: done) {
      $0.setBudget(
        name.record, totalFen: total.fen, quarterFen: quarters.map(\.fen),
        marks: (least?.fen ?? 0, most?.fen ?? 0), why.value)
    }
  }
}
