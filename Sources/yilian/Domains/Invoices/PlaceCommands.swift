internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

// What people do about a place that locks invoices too. Routers send the reports.

struct ReportPayment: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "report-payment",
    abstract: "Records time, amount and transaction number of the payment for a posting.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The voucher number under which it was posted.")
  var posting: String
  @Option(help: "Amount in yuan, e.g. 120.50.")
  var amount: String
  @Option(help: "The time of payment, e.g. 2026-03-02T10:15:00+08:00.")
  var time: String
  @Option(help: "The payment's transaction number (交易流水号).")
  var transaction: String
  @OptionGroup var options: CallOptions

  func run() async throws {
    guard let date = try? Date(time, strategy: .iso8601), date.timeIntervalSince1970 > 0 else {
      throw Failure.usage("--time is '\(time)': use a form like 2026-03-02T10:15:00+08:00")
    }
    let (fen, timeMs) = (try fen(amount), UInt64(date.timeIntervalSince1970) * 1_000)
    let done: Words = "recorded payment \(transaction) for posting \(posting) of \(invoice.text)"
    try await options.run(connection, done: done) {
      $0.reportPayment(
        of: invoice.value, posting: posting, fen: fen, timeMs: timeMs, transaction: transaction)
    }
  }
}

/// Asks another chain, or a place without one, about an invoice that somebody presents.
struct CheckInvoice: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Asks the other end of a channel whether an invoice is authentic, and used already.")
  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The date of issue (开票日期), yyyymmdd.")
  var date: UInt32
  @Option(help: "The amount (金额) in yuan.")
  var amount: String
  @Option(help: "Seconds to wait for each answer.")
  var wait: UInt16 = 60
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  private struct Answer: Encodable {
    var packet: String
    var authentic: Bool
    var redFlushed: Bool
    var locked: Bool
    var postedYuan: String
  }

  func run() async throws {
    let (fen, crossing) = (try fen(amount), try crossing.needed())
    try await connection.act { session in
      let (answer, packet) = try await session.check(
        invoice.value, date: date, fen: fen, over: crossing, waitSeconds: Int(wait))
      try show(answer, in: packet)
    }
  }

  private func show(_ answer: InvoiceCheckAnswer, in packet: PacketName) throws {
    let view = Answer(
      packet: "\(packet)", authentic: answer.verdict == .authentic, redFlushed: answer.reversed,
      locked: answer.locked, postedYuan: "\(Fen(rawValue: answer.postedFen))")
    if json { try Terminal.json(view) }
    guard view.authentic else {
      throw Failure.refused(
        answer.verdict == .differs
          ? "not authentic: amount or date differ (answer to packet \(packet))"
          : "the other end does not know \(invoice.text) (answer to packet \(packet))")
    }
    if view.redFlushed {
      throw Failure.refused("authentic, but reversed (answer to packet \(packet))")
    }
    guard !json else { return }
    Terminal.print("authentic (answer to packet \(packet))")
    Terminal.print(table: [
      ["locked", view.locked ? "yes" : "no"], ["posted", "\(view.postedYuan) yuan"],
    ])
  }
}

struct CompareInvoices: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "compare",
    abstract:
      """
      Compares postings with an external system that locks invoices too, and reports lost ones \
      again.
      """,
    discussion: """
      Run it daily, as the member that the router sends reports as. It fails if the external \
      system disputes a posting or does not answer.
      """)
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The channel to the external system.")
  var channel: String
  @Option(help: "Compare the postings that were reported within so many days.")
  var days: UInt16 = 31
  @Option(help: "Seconds to wait for each answer.")
  var wait: UInt16 = 60
  @Flag(help: .json) var json = false

  private struct View: Encodable {
    struct Posting: Encodable, Hashable {
      var invoice: String
      var unit: String
      var posting: String

      init(_ entry: InvoiceComparedPosting) {
        (invoice, unit, posting) = ("\(entry.code) \(entry.number)", entry.unit, entry.postingID)
      }
    }

    var compared: Int
    var repaired: [Posting]
    var disputed: [Posting]
    var unanswered: Int
    var differing: [Posting]
    var notCompared: [Posting]
    var counts: ComparisonCounts
  }

  func run(on ledger: RemoteLedger) async throws {
    let forwarder = try await Forwarder(
      over: channel, on: ledger, as: connection.identity(),
      policy: RouterConfiguration.Shares.standardPolicy, nowMs: nowMs)
    guard forwarder.takesReports else {
      throw Failure.usage(
        "channel \(channel) leads to no external system that takes invoice.post")
    }
    let found = try await forwarder.compare(
      sinceMs: nowMs() - min(nowMs(), UInt64(days) * 86_400_000), as: randomBytes(8).hex,
      patience: .seconds(wait))
    try show(
      View(
        compared: found.compared, repaired: found.repaired.map(View.Posting.init),
        disputed: found.disputed.map(View.Posting.init), unanswered: found.unanswered,
        differing: found.differing.map(View.Posting.init),
        notCompared: found.notCompared.map(View.Posting.init),
        counts: ComparisonCounts(
          agree: found.confirmed, differ: found.differing.count,
          notCompared: found.notCompared.count)))
  }

  private func show(_ view: View) throws {
    if json {
      try Terminal.json(view)
    } else {
      for one in view.repaired {
        Terminal.print("reported again: posting \(one.posting) of \(one.invoice) by \(one.unit)")
      }
      for one in view.disputed {
        Terminal.print("disputed: posting \(one.posting) of \(one.invoice) by \(one.unit)")
      }
      let told = Set(view.repaired + view.disputed)
      for one in view.differing where !told.contains(one) {
        Terminal.print("differs: posting \(one.posting) of \(one.invoice) by \(one.unit)")
      }
      for one in view.notCompared {
        Terminal.print("not compared: posting \(one.posting) of \(one.invoice) by \(one.unit)")
      }
      Terminal.print(view.counts.words)
      Terminal.print(
        "\(view.compared) compared, \(view.repaired.count) reported again, "
          + "\(view.disputed.count) disputed, \(view.unanswered) without an answer")
    }
    guard view.unanswered == 0 else {
      throw Failure.refused(
        "the external system did not answer: see 'yilian router status --why', and compare again")
    }
    guard view.disputed.isEmpty else {
      throw Failure.refused(
        """
        the external system refuses postings that it had acknowledged: ask it who else \
        reimbursed them
        """)
    }
  }
}
