internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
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
  @Argument(help: "The bank's file: of 工商银行 or 招商银行, or text.")
  var file: String?
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The 'payment.result' that has the file, as CHANNEL:SEQUENCE.")
  var packet: PacketName?
  @Flag(help: "Take a file that names no batch as the answer to this one.")
  var withoutNumber = false
  @OptionGroup var one: ResultOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func validate() throws {
    guard [file != nil, packet != nil, one.payment != nil].count(where: \.self) == 1 else {
      throw ValidationError("Name one of FILE, --packet and --payment.")
    }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: FundContract.bank)
      let results =
        one.payment == nil
        ? try await results(for: identity, on: ledger)
        : [try await one.result(in: name.record, of: [.paid, .failed], on: ledger)]
      try await ledger.submit(results, by: identity) { portion in
        ledger.prepare(
          Funds.name, "report", FundReport.with { ($0.record, $0.results) = (name.record, portion) }
        )
      }
      try await ledger.summarise(batch: name.record, json: json)
    }
  }

  /// What the file says that the ledger does not have yet.
  private func results(for identity: Identity, on ledger: RemoteLedger) async throws -> [FundResult]
  {
    let answer = try await read(by: identity, on: ledger)
    let batch = try await WholeBatch(name.record, on: ledger)
    guard [.ordered, .answered, .reconciled].contains(batch.state.status) else {
      throw Failure.foreseen("record.wrong_status", "status", batch.state.statusName)
    }
    let reason = AuthorisationReason("fund report", by: identity.member)
    let order = try await batch.order(for: reason, by: identity, on: ledger)
    let ordered = batch.ordered
    var (results, failures) = ([FundResult](), [Words]())
    for line in try order.answers(in: answer, needsNumber: !withoutNumber)
    where line.status != .pending {
      let (payment, known) = (ordered[line.index].value.asset.key, ordered[line.index].state)
      guard known.status == .waiting else {
        guard line.status.agrees(with: known.status) else {
          throw Failure.foreseen("fund.contradicts", payment, known.statusName)
        }
        continue
      }
      let code = line.code ?? ""
      results.append(
        .with {
          ($0.payment, $0.amountFen) = (payment, known.facts.amountFen)
          $0.status = line.status == .paid ? .paid : .failed
          if Records.isNumber(code), code.utf8.count <= Records.Limit.codeBytes { $0.code = code }
        })
      if line.status != .paid { failures.append("\(payment) failed: \(code) \(line.reason ?? "")") }
    }
    for failure in failures { Terminal.error(failure) }
    return results
  }

  private func read(by identity: Identity, on ledger: RemoteLedger) async throws -> PaymentBatch {
    let bytes: [UInt8]
    if let packet {
      let document = try await ledger.document(in: packet, for: identity)
      guard document.type == "payment.result" else {
        throw Failure.refused("\(packet) is a \(document.type)")
      }
      bytes = document.content
    } else {
      bytes = try Files.read(URL(filePath: file ?? ""))
    }
    let content = try FileReader().read(ByteSource(bytes)).content
    guard case .payments(let batch) = content else {
      throw Failure.refused("\(file ?? "") is a \(Words(finished: content.kind.words))")
    }
    return batch
  }
}

extension Payment.Status {
  /// Whether a line repeats what the ledger has. What bounced had been paid.
  fileprivate func agrees(with status: FundPaymentState.Status) -> Bool {
    switch self {
    case .paid: status == .paid || status == .bounced
    case .refused, .returned: status == .failed || status == .bounced
    case .pending: true
    }
  }
}

/// What the bank says of one payment, without a file.
struct ResultOptions: ParsableArguments {
  @Option(help: "One payment of the batch (with --result).")
  var payment: String?
  @Option(help: "What became of it: paid, failed, or in a correction bounced.")
  var result: String?
  @Option(help: "The number of the bank's entry (银行流水号).")
  var entry = ""
  @Option(help: "The bank's code of the result (返回码).")
  var code = ""

  func result(
    in batch: String, of statuses: [FundPaymentState.Status], on ledger: RemoteLedger
  ) async throws -> FundResult {
    guard let name = payment?.inPlace(of: batch), let result else {
      throw Failure.usage("name the payment with --payment, and what became of it with --result")
    }
    let status = try choice(result, "--result", of: statuses)
    let known = try await ledger.existing(FundPaymentState.self, Payments.asset(name))
    return .with {
      ($0.payment, $0.status, $0.amountFen) = (name, status, known.facts.amountFen)
      ($0.entry, $0.code) = (entry, code)
    }
  }
}

struct CorrectResult: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "correct",
    abstract: "Records that a paid payment bounced (退票), or that a failed one was paid.",
    discussion: "The bank says so, or with --entry a treasurer who did not order the batch.")

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var one: ResultOptions
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let result = try await one.result(in: name.record, of: [.bounced, .paid], on: ledger)
      let call = FundCorrect.with {
        ($0.record, $0.result) = (name.record, result)
        ($0.reason, $0.operator) = (why.reason ?? "", why.person ?? "")
      }
      try await options.run(
        ledger.prepare(Funds.name, "correct", call),
        by: connection.identity(default: FundContract.bank), on: ledger,
        done: "\(result.payment) is \(FundPaymentState.inWords("\(result.status)"))")
    }
  }
}

struct ReconcileBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "reconcile",
    abstract: "Compares an answered batch with the figures of the bank's statement (对账).",
    discussion: "Another treasurer does this than the one who ordered the batch.")

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "How many payments the bank made.")
  var paidCount: UInt64
  @Option(parsing: .unconditional, help: "What they make, in yuan.")
  var paid: Yuan
  @Option(help: "How many failed or bounced.")
  var unpaidCount: UInt64 = 0
  @Option(parsing: .unconditional, help: "What they make, in yuan.")
  var unpaid: Yuan?
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let batch = try await ledger.existing(FundState.self, name.asset)
      var step = decision.step(name.record, batch.head)
      // Repeated after a lost answer, it is the same call.
      if batch.status == .reconciled, decision.basedOn == nil { step.version -= 1 }
      let call = FundReconcile.with {
        ($0.record, $0.version, $0.reason) = (step.record, step.version, step.reason)
        ($0.operator, $0.paid) = (step.operator, FundTally(count: paidCount, fen: paid.fen))
        $0.unpaid = FundTally(count: unpaidCount, fen: unpaid?.fen ?? 0)
      }
      try await options.run(
        ledger.prepare(Funds.name, "reconcile", call),
        by: connection.identity(default: Funds.recorder), on: ledger,
        done: "\(name.record) is \(FundState.inWords("reconciled"))")
    }
  }
}
