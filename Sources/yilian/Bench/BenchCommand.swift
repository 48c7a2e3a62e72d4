internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording

extension BenchRecord: ExpressibleByArgument {}

/// Loads a node with signed records and reports what it did, with the conditions.
struct BenchCommand: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench",
    abstract: "Drives a node with signed e-invoices; prints and writes a report.",
    discussion: """
      Records are made, sealed and signed before the clock starts. The load generator shares the \
      machine with the node: both are in the figures.
      """)

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "Single signed records for each number of clients.")
  var singles = 4_000

  @Option(help: "Concurrent clients, comma-separated. (default: 1,4,16,64)")
  var clients: String?

  @Option(help: "Single signed records that share requests, as a gateway sends them.")
  var shared = 0

  @Option(help: "Single signed records sent over one stream.")
  var streamed = 0

  @Option(help: "Concurrent clients that share the stream.")
  var window = 2_048

  @Option(help: "Records sent as signed batches.")
  var batched = 32_768

  @Option(help: "Records under one signature.")
  var batchSize = 1_024

  @Option(help: "Clients that send batches at once.")
  var batchClients = 3

  @Option(help: "A real record is larger, every second payer is known, and receipts are proven.")
  var record: BenchRecord = .light

  @Option(name: .customLong("payload"), help: """
    Bytes of the encrypted file in each record, without --record.
    """)
  var lightPayload = BenchRecord.light.fileBytes

  private var payload: Int { record == .light ? lightPayload : record.fileBytes }

  @Option(help: "Instead, offer single records at --rate for this many seconds.")
  var soak: Int?

  @Option(help: "Records offered each second of a soak.")
  var rate = 100.0

  @Flag(
    help: """
      Instead, let 5 to 50 users, or --clients, update personal data. It opens --singles made-up \
      accounts, which stay: use a test network.
      """)
  var ladder = false

  @Option(help: "The response time in milliseconds that 99 % of a ladder's requests must keep.")
  var limitMs = 1_000

  @Option(help: "Write the report here, as Markdown; a ladder's also as FILE.pdf or FILE.xlsx.")
  var report: String?

  func validate() throws {
    guard soak.map({ 1...86_400 ~= $0 }) ?? true, 1...100_000 ~= rate else {
      throw ValidationError("--soak takes 1 to 86400 seconds, --rate 1 to 100000 records.")
    }
    guard clientCounts.allSatisfy({ 1...1_024 ~= $0 }), !clientCounts.isEmpty else {
      throw ValidationError("--clients is '\(clients ?? "")': use numbers from 1 to 1024.")
    }
    guard !ladder || soak == nil && limitMs > 0 && clientCounts.allSatisfy({ $0 <= singles }) else {
      throw ValidationError(
        "--ladder needs --limit-ms from 1, at least as many --singles as users, and no --soak.")
    }
    let isUsual = !ladder && soak == nil && lightPayload == BenchRecord.light.fileBytes
    guard record == .light || isUsual else {
      throw ValidationError("--record is real: leave out --payload, --ladder and --soak.")
    }
    let counts: [(option: String, value: Int, range: ClosedRange<Int>)] = [
      ("--singles", singles, 1...Int.max), ("--shared", shared, 0...Int.max),
      ("--streamed", streamed, 0...Int.max), ("--window", window, 1...8_192),
      ("--batched", batched, 0...Int.max), ("--batch-clients", batchClients, 1...64),
      ("--batch-size", batchSize, 1...Limits.callsPerTransaction),
      ("--payload", payload, 1...100_000),
    ]
    for (option, value, range) in counts where !range.contains(value) {
      throw value < range.lowerBound
        ? ValidationError("\(option) is \(value): give a count of at least \(range.lowerBound).")
        : ValidationError("\(option) is \(value): give a count of at most \(range.upperBound).")
    }
  }

  /// Requests of a gateway that are under way at once.
  private static let gatewayClients = 8

  private var clientCounts: [Int] {
    clients?.split(separator: ",").map { Int($0.trimmingCharacters(in: .whitespaces)) ?? 0 }
      ?? (ladder ? BenchLadder.usualUsers : [1, 4, 16, 64])
  }

  static func warnOfQuickBuild() {
    #if DEBUG
      Terminal.error("this quick build is far slower than a release: measure with scripts/build")
    #endif
  }

  func run(on ledger: RemoteLedger) async throws {
    Self.warnOfQuickBuild()
    if ladder { return try await climbLadder(on: ledger) }
    let identity = try connection.identity(default: "finance")
    let workload = try await BenchWorkload(
      ledger: ledger, identity: identity, kind: record, payload: payload)
    if let soak {
      return try await self.soak(ledger, workload, seconds: soak)
    }
    var report = BenchReport(
      record: record, payload: payload, batchSize: batchSize,
      before: try await ledger.connection.status())
    Terminal.error("measuring bare signature verification …")
    let bare = try await BareVerify(suite: ledger.suite).rates()
    report.bareVerifyRate = bare.usual
    report.openSSLVerifyRate = bare.openSSL
    func load(clients: Int) -> BenchRun {
      BenchRun(
        ledger: ledger, clients: clients, url: ledger.connection.url, proves: record == .real)
    }
    for count in clientCounts {
      let records = count == 1 ? min(singles, 1_000) : singles
      let transactions = try await workload.transactions(records, callsEach: 1)
      Terminal.error("\(count) clients, \(records) single signed records …")
      report.singles.append(try await load(clients: count).run(transactions, callsEach: 1))
    }
    if shared > 0 {
      let transactions = try await workload.transactions(shared, callsEach: 1)
      Terminal.error("\(Self.gatewayClients) clients, \(shared) single signed records …")
      report.shared = try await load(clients: Self.gatewayClients).run(
        transactions, callsEach: 1,
        inOneRequest: min(Limits.transactionsPerRequest, 2_000_000 / payload))
    }
    if streamed > 0 {
      let transactions = try await workload.transactions(streamed, callsEach: 1)
      Terminal.error("\(window) clients, \(streamed) single signed records …")
      report.streamed = try await load(clients: window).stream(transactions)
    }
    if batched > 0 {
      let transactions = try await workload.transactions(
        max(1, batched / batchSize), callsEach: batchSize)
      Terminal.error("\(batchClients) clients, \(transactions.count) batches of \(batchSize) …")
      report.batches = try await load(clients: batchClients).run(transactions, callsEach: batchSize)
    }
    report.after = try await ledger.connection.status()
    let text = report.markdown
    Terminal.printLines(of: text)
    if let file = self.report { try Files.write(Array(text.utf8), to: URL(filePath: file)) }
  }

  private func climbLadder(on ledger: RemoteLedger) async throws {
    let ladder = try await BenchLadder(
      users: clientCounts, requests: singles, limitMs: limitMs, on: ledger,
      by: connection.identity(default: LadderWorkload.member))
    ladder.report.show()
    if let report { try ladder.report.write(to: report) }
    if let reason = ladder.stopReason { throw Failure.refused(reason) }
  }

  /// All clients that `--clients` names last are there to send.
  private func soak(_ ledger: RemoteLedger, _ workload: BenchWorkload, seconds: Int) async throws {
    let clients = clientCounts.last ?? 1
    Terminal.error("\(clients) clients, \(rate) records offered each second, \(seconds) s …")
    let rows = try await BenchSoak(
      ledger: ledger, workload: workload, clients: clients, rate: rate, seconds: seconds
    ).run()
    let text = rows.joined(separator: "\n") + "\n"
    Terminal.printLines(of: text)
    if let report { try Files.write(Array(text.utf8), to: URL(filePath: report)) }
  }
}
