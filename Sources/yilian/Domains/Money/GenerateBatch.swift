internal import ArgumentParser
internal import BuiltinContracts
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

// A batch before its order.

struct GenerateBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "generate", abstract: "Makes a batch of payments from a payee table (生成).",
    discussion: """
      The table has a row of names: 进账单号, 受理单号, 收款人, 收款账号, 金额 and perhaps 原进账单号, or \
      payment, claims, name, account, amount, replaces. It is compared with the claims first, and \
      sealed into the batch. Repeat the command to resume it.
      """)

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The payee table: CSV in GB18030 or UTF-8, at most 10,000 payments.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The bank's organisation.")
  var bank: String
  @Option(help: "The batch's day, yyyymmdd; its year is the budget's. (default: today)")
  var date: UInt32?
  @Option(help: "A number shared by batches that are ordered or returned together (业务汇总流水号).")
  var summary = ""
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    let bytes = try Files.read(URL(filePath: file))
    guard bytes.count <= SealedContent.bytesMax else {
      throw Failure.usage(
        "\(file) has \(bytes.count) bytes: send at most \(SealedContent.bytesMax)")
    }
    let table = try PayeeTable(bytes)
    let entries = table.payees.map(entry)
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Funds.recorder)
      var call = FundGenerate.with { $0.draft.name = name.record }
      if let known = try await ledger.record(name.asset).record as? FundState {
        call.facts = known.facts
      } else {
        let first = try await check(entries, on: ledger)
        (call.facts.insurance, call.facts.business) = (first.insurance, first.business)
        call.facts.date = today().number
      }
      (call.facts.bank, call.facts.summary) = (bank, summary)
      call.facts.date = date ?? call.facts.date
      (call.facts.count, call.facts.totalFen) = (UInt64(entries.count), table.total.rawValue)
      // If the batch is there, the contract confirms that it has this table.
      try await ledger.submitOne(
        ledger.prepare(
          "generate", of: Funds.name, call,
          sealing: [PlainContent(schema: Funds.payeeTable, bytes)],
          owner: ledger.member(identity.member), by: identity), by: identity)
      do {
        try await ledger.submit(entries, by: identity) { portion in
          ledger.prepare(
            Funds.name, "add", FundAdd.with { ($0.record, $0.payments) = (name.record, portion) })
        }
      } catch {
        Terminal.error("\(name.record) lacks payments: repeat this command, or revoke the batch")
        throw error
      }
      try await ledger.summarise(batch: name.record, json: json)
    }
  }

  private func entry(_ payee: Payee) -> FundAdd.Entry {
    .with {
      ($0.name, $0.amountFen) = (payee.payment.inPlace(of: name.record), payee.amount.rawValue)
      $0.claims = payee.claims.map { $0.inPlace(of: name.record) }
      $0.replaces = payee.replaces?.inPlace(of: name.record) ?? ""
    }
  }

  /// A sealed table cannot be corrected, so the usual mistakes are refused before the batch exists.
  /// - Returns: The facts of the first claim.
  private func check(_ entries: [FundAdd.Entry], on ledger: RemoteLedger) async throws -> ClaimFacts
  {
    let taken = try await ledger.allValues(of: entries.map { Payments.asset($0.name) })
    if let other = zip(entries, taken).first(where: { $0.1 != nil }) {
      throw Failure.foreseen("record.conflict", "payments.name", other.0.name)
    }
    var claims = try await ledger.messages(
      ClaimState.self, of: entries.flatMap(\.claims).map(Claims.asset))[...]
    let first = claims.first??.facts ?? ClaimFacts()
    for entry in entries {
      var granted: Int64 = 0
      for name in entry.claims {
        guard let claim = claims.popFirst() ?? nil else {
          throw Failure.foreseen("record.not_found", Claims.name, name)
        }
        guard claim.status == .approved else {
          throw Failure.foreseen("fund.not_approved", "claim/\(name)", claim.statusName)
        }
        guard claim.facts.insurance == first.insurance else {
          throw Failure.foreseen("fund.other_insurance", "claim/\(name)", claim.facts.insurance)
        }
        granted += claim.grantedFen
      }
      guard granted == entry.amountFen else {
        throw Failure.foreseen(
          "fund.other_amount", entry.name,
          "\(Fen(rawValue: entry.amountFen)) ≠ \(Fen(rawValue: granted))")
      }
    }
    return first
  }
}

struct StopPayments: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "stop", abstract: "Takes payments out of a batch that is not ordered (抽单止付).")

  @OptionGroup var name: RecordName<Funds>
  @Argument(help: "The payments. Their claims can be paid in another batch.")
  var payments: [String]
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      try await ledger.stop(
        payments.map { $0.inPlace(of: name.record) }, of: name.record, method: "stop", why,
        by: connection.identity(default: Funds.recorder))
      try await ledger.summarise(batch: name.record, json: json)
    }
  }
}

struct ReturnBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "return",
    abstract: "Ends a batch before its order, as a reviewer, and frees its claims (退回).")

  @OptionGroup var ending: BatchEnding

  func run() async throws { try await ending.run("return", to: .returned) }
}

struct RevokeBatch: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke",
    abstract: "Ends a batch before its order, as a treasurer, and frees its claims (撤销).")

  @OptionGroup var ending: BatchEnding

  func run() async throws { try await ending.run("revoke", to: .revoked) }
}

/// A step that ends a batch, and the release of its payments. Repeating it resumes the release.
struct BatchEnding: ParsableArguments {
  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run(_ step: String, to status: FundState.Status) async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Funds.recorder)
      let before = try await ledger.existing(FundState.self, name.asset)
      if before.status != status {
        try await ledger.submitOne(
          ledger.prepare(Funds.name, step, decision.step(name.record, before.head)), by: identity)
      }
      let waiting = try await WholeBatch(name.record, on: ledger).payments
        .filter { $0.state.status == .waiting }.map(\.value.asset.key)
      try await ledger.stop(waiting, of: name.record, method: "release", decision.why, by: identity)
      try await ledger.summarise(batch: name.record, json: json)
    }
  }
}

struct SetBudget: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "budget", abstract: "Sets the budget of an item for a year (预算).",
    discussion: """
      Its name is PLACE:YEAR-INSURANCE-ITEM. A claim without items is paid from the item of its \
      business, such as 460000:2026-310-remote. A batch beyond a budget is marked, not refused.
      """)

  @OptionGroup var name: RecordName<Budgets>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Yuan for the whole year.")
  var total: Yuan
  @Option(parsing: .upToNextOption, help: "Yuan for each of the four quarters.")
  var quarters: [Yuan] = []
  @Option(help: "Yuan below which a single payment is marked (with --most).")
  var least: Yuan?
  @Option(help: "Yuan above which a single payment is marked.")
  var most: Yuan?
  @OptionGroup var why: ReasonOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let call = FundSetBudget.with {
        ($0.budget, $0.reason, $0.operator) = (name.record, why.reason ?? "", why.person ?? "")
        ($0.facts.totalFen, $0.facts.quarterFen) = (total.fen, quarters.map(\.fen))
        ($0.facts.leastFen, $0.facts.mostFen) = (least?.fen ?? 0, most?.fen ?? 0)
      }
      try await options.run(
        ledger.prepare(Funds.name, "setBudget", call),
        by: connection.identity(default: Funds.recorder), on: ledger,
        done: "set budget \(name.record) to \(Fen(rawValue: total.fen)) yuan")
    }
  }
}

extension RemoteLedger {
  fileprivate func stop(
    _ payments: [String], of batch: String, method: String, _ why: ReasonOptions,
    by identity: Identity
  ) async throws {
    try await submit(payments, by: identity) { portion in
      let call = FundStop.with {
        ($0.record, $0.payments) = (batch, portion)
        ($0.reason, $0.operator) = (why.reason ?? "", why.person ?? "")
      }
      return prepare(Funds.name, method, call)
    }
  }
}
