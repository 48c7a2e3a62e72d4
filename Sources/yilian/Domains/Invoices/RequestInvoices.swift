internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import Wording
internal import Workflows

struct RequestInvoices: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "request",
    abstract: "Asks another chain for the invoices that it recorded.",
    discussion: """
      --channel and --to name the channel and the member there to ask. Without --from, it \
      continues after the last invoice received over the channel. The requesting member owns the \
      shared invoices on this chain. With --wait, it lists the invoices that arrive.
      """)

  @Option(help: "Position in the other chain's log to start from; 0 is the first.")
  var from: UInt64?
  @Option(help: "Maximum number of invoices, 1 to 10000.")
  var limit: UInt32 = 1_000
  @Option(
    help: "Number of the request; the highest one counts. (default: the time in milliseconds)")
  var number: UInt64?
  @Option(help: "Seconds to wait for the invoices.")
  var wait: UInt64?
  @OptionGroup var crossing: CrossingOptions
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard crossing.channel != nil else {
      throw ValidationError("--channel and --to must be given.")
    }
    guard 1...InvoiceContract.Limit.requested ~= limit else {
      throw ValidationError(
        "--limit is \(limit): use 1 to \(InvoiceContract.Limit.requested).")
    }
  }

  /// What was asked for, and what came of it.
  struct View: Encodable {
    var packet: String
    var request: UInt64
    var from: UInt64
    var arrived: [InvoiceFeed.Arrived]?
    /// Where the next request begins.
    var next: UInt64?
    /// What has become of the request itself.
    var state: Words?
  }

  func run() async throws {
    let crossing = try crossing.needed()
    try await connection.act { session in
      let feed = try await InvoiceFeed(over: crossing, in: session)
      let number = number ?? nowMs()
      let (name, cursor) = try await feed.request(number: number, from: from, most: limit)
      var view = View(packet: "\(name)", request: number, from: cursor)
      if !json {
        Terminal.print(
          "asked for at most \(limit) invoices from position \(cursor) on, as packet \(name)")
      }
      if let wait {
        let (arrived, next) = try await feed.wait(for: Int(limit), seconds: wait) { invoice in
          if !json { Terminal.print("\(invoice.code) \(invoice.number)") }
        }
        view.arrived = arrived
        view.next = next ?? cursor
        if !json, let next = view.next {
          Terminal.print("\(arrived.count) arrived; the next request starts at \(next)")
        }
      }
      let record = try await session.ledger.message(
        RelaySentPacket.self, of: RelayContract.sent(name.channel, name.sequence)
      ).message
      view.state = record?.state.words
      if json { try Terminal.json(view) }
      if let record, record.state == .compensated {
        throw Failure.refused("\(name) had no effect: \(record.outcome.words)")
      }
      if !json, let arrived = view.arrived, arrived.count < Int(limit), record?.state == .sent {
        Terminal.print("the request is under way: see 'yilian packet trace \(name)'")
      }
    }
  }
}
