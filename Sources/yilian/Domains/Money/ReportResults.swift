internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

// What the bank says of an ordered batch.

struct ReportResults: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "report", abstract: "Records the bank's answer to a batch (回盘), as the bank.",
    discussion: """
      The whole file is compared with the order and with earlier answers first: a refused file \
      changes nothing. Pending lines wait for a later answer, and repeated ones count once.
      """)

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The bank's file: from 工商银行 or 招商银行, or text.")
  var file: String?
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: """
    The message 'payment.result' from the bank's chain that has the file, as CHANNEL:SEQUENCE.
    """)
  var packet: PacketName?
  @Flag(help: "Take a file that names no batch as the answer to this one.")
  var withoutNumber = false
  @Option(help: "An unknown reason of failed lines that the bank will never pay; repeatable.")
  var final: [String] = []
  @OptionGroup var one: ResultOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard [file != nil, packet != nil, one.payment != nil].count(where: \.self) == 1 else {
      throw ValidationError("Name one of FILE, --packet and --payment.")
    }
  }

  func run() async throws {
    let answer: BankAnswer =
      if let file {
        .file(try Files.read(URL(filePath: file), atMost: Files.dataBytesMax), name: file)
      } else if let packet {
        .packet(packet)
      } else { .one(try one.result(of: [.paid, .failed])) }
    try await connection.act(as: FundContract.bank) { session in
      try await session.report(
        answer, to: name.record, needsNumber: !withoutNumber, choices: table.choices(),
        final: final)
      try await summarise(batch: name.record, on: session.ledger, json: json)
    }
  }
}

/// What the bank says of one payment, without a file.
struct ResultOptions: ParsableArguments {
  @Option(help: "One payment of the batch (with --result).")
  var payment: String?
  @Option(help: "The result: paid, failed, or in a correction bounced.")
  var result: String?
  @Option(help: "The number of the bank's entry (银行流水号).")
  var entry = ""
  @Option(help: "The bank's code of the result (返回码).")
  var code = ""

  func result(of statuses: [FundPaymentState.Status]) throws -> BankResult {
    guard let payment, let result else {
      throw Failure.usage("name the payment with --payment, and its result with --result")
    }
    return (payment, try choice(result, "--result", of: statuses), entry, code)
  }
}

struct CorrectResult: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "correct",
    abstract: "Records that a paid payment bounced (退票), or that a failed one was paid.",
    discussion: """
      The bank records this. A treasurer who did not work on the batch proposes it with --entry, \
      and the bank confirms it with the same command.
      """)

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var one: ResultOptions
  @Option(help: "The day of the bank's entry, yyyymmdd: it counts in that month's report.")
  var date: String?
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let result = try one.result(of: [.bounced, .paid])
    let day = date.flatMap(CalendarDate.init(written:))
    if let date, day == nil { throw Failure.usage("--date is '\(date)': give the day as yyyymmdd") }
    let status = FundPaymentState.inWords("\(result.status)")
    let payment = result.payment.inPlace(of: name.record)
    try await connection.act(as: FundContract.bank) { session in
      let done: Words =
        try await session.proposesCorrections()
        ? "proposed to the bank that \(payment) is \(status)"
        : "recorded the bank's report that \(payment) is \(status)"
      try await options.run(
        session.correct(result, in: name.record, on: day, why.value), in: session, done: done)
      try await session.warnIfUnapplied(payment)
    }
  }
}

struct ReconcileBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "reconcile",
    abstract: "Compares an answered batch with the figures of the bank's statement (对账).",
    discussion: "This needs a treasurer other than the one who ordered the batch.")

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The number of payments that the bank made.")
  var paidCount: UInt64
  @Option(parsing: .unconditional, help: "Their total, in yuan.")
  var paid: Yuan
  @Option(help: "The number of payments that failed or bounced.")
  var unpaidCount: UInt64 = 0
  @Option(parsing: .unconditional, help: "Their total, in yuan.")
  var unpaid: Yuan?
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "\(name.record) is \(FundState.inWords("reconciled"))"
    try await options.run(connection, as: Funds.recorder, done: done) {
      try await $0.reconcile(
        batch: name.record, paid: (paidCount, paid.fen), unpaid: (unpaidCount, unpaid?.fen ?? 0),
        decision.value)
    }
  }
}
