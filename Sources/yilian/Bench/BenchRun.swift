internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Synchronization
internal import Wire
internal import Wording

/// What one load did.
struct BenchResult {
  enum Load { case single, shared, streamed, batches }

  var load: Load
  var clients: Int
  /// Transactions that shared a request.
  var inOneRequest = 1
  var records: Int
  var refused: Int
  var seconds: Double
  /// Milliseconds to acknowledged commit, ascending.
  var latencies: [Double]
  var before: WireStatusResponse
  var after: WireStatusResponse
  /// Milliseconds of CPU of each node that answered before and after.
  var cpuMs: [UInt64]

  var recordsPerSecond: Double { Double(records) / seconds }

  func percentile(_ share: Double) -> Double {
    guard !latencies.isEmpty else { return 0 }
    return latencies[min(latencies.count - 1, Int(Double(latencies.count) * share))]
  }
}

/// Sends transactions from a number of concurrent clients, each waiting for its acknowledgement.
struct BenchRun {
  let ledger: RemoteLedger
  let clients: Int
  let url: String
  /// Whether a client proves its receipts before it goes on, as the client library does.
  var proves = false

  /// What a client saw: milliseconds to each answer, and how many records were refused.
  private typealias Part = (latencies: [Double], refused: Int)

  /// Each client has a connection of its own. Those that prove share the library's connections.
  func run(
    _ transactions: [[UInt8]], callsEach: Int, inOneRequest: Int = 1
  ) async throws -> BenchResult {
    let load: BenchResult.Load = callsEach > 1 ? .batches : inOneRequest > 1 ? .shared : .single
    let taken = Counter()
    var result = try await measure(load, records: transactions.count * callsEach) {
      guard proves else {
        return try await onThreads { [url] in
          try Self.client(url, transactions, taken, inOneRequest: inOneRequest)
        }
      }
      return try await inTasks(transactions, inOneRequest: inOneRequest) { [ledger] next in
        guard next.count > 1 else { return [try await ledger.connection.submit(next[0])] }
        return try await ledger.connection.submit(each: next).map(Self.executed)
      }
    }
    result.inOneRequest = inOneRequest
    return result
  }

  /// All clients share one stream.
  func stream(_ transactions: [[UInt8]]) async throws -> BenchResult {
    let stream = try await NodeStream(to: ledger.connection)
    defer { stream.close() }
    return try await measure(.streamed, records: transactions.count) {
      try await inTasks(transactions, inOneRequest: 1) { next in
        [try Self.executed(await stream.submit(next[0]))]
      }
    }
  }

  private func measure(
    _ load: BenchResult.Load, records: Int, _ send: () async throws -> [Part]
  ) async throws -> BenchResult {
    let before = try await ledger.connection.status()
    let cpuBefore = await cpuMs()
    let start = ContinuousClock.now
    let parts = try await send()
    let seconds = (ContinuousClock.now - start).seconds
    let after = try await ledger.connection.status()
    return BenchResult(
      load: load, clients: clients, records: records,
      refused: parts.reduce(0) { $0 + $1.refused }, seconds: seconds,
      latencies: parts.flatMap(\.latencies).sorted(), before: before, after: after,
      cpuMs: await cpuMs().compactMap { url, now in cpuBefore[url].map { now - min(now, $0) } })
  }

  /// Runs each client on a thread of its own: it blocks until its transaction is acknowledged.
  private func onThreads(_ client: @escaping @Sendable () throws -> Part) async throws -> [Part] {
    let parts = Mutex<[Result<Part, any Error>]>([])
    await withCheckedContinuation { continuation in
      let group = DispatchGroup()
      for _ in 0..<clients {
        group.enter()
        Thread {
          let part = Result { try client() }
          parts.withLock { $0.append(part) }
          group.leave()
        }.start()
      }
      group.notify(queue: .global()) { continuation.resume() }
    }
    return try parts.withLock { $0 }.map { try $0.get() }
  }

  /// The CPU time of each node that this client knows and that is up, by its address.
  private func cpuMs() async -> [String: UInt64] {
    var times: [String: UInt64] = [:]
    for url in ledger.urls {
      times[url] = try? await ledger.connection.sibling(url: url).status().cpuMs
    }
    return times
  }

  private static func client(
    _ url: String, _ transactions: [[UInt8]], _ taken: Counter, inOneRequest: Int
  ) throws -> Part {
    let connection = try LoadConnection(url: url)
    var latencies: [Double] = []
    var refused = 0
    while true {
      let next = Array(transactions.dropFirst(taken.next() * inOneRequest).prefix(inOneRequest))
      guard !next.isEmpty else { return (latencies, refused) }
      let start = ContinuousClock.now
      let receipts = try submit(next, over: connection).flatMap(\.receipts)
      latencies.append((ContinuousClock.now - start).seconds * 1_000)
      refused += receipts.count { !$0.refusal.code.isEmpty }
    }
  }

  /// Runs each client as a task that sends through `submit`.
  private func inTasks(
    _ transactions: [[UInt8]], inOneRequest: Int,
    _ submit: @escaping @Sendable ([[UInt8]]) async throws -> [WireSubmitResponse]
  ) async throws -> [Part] {
    let taken = Counter()
    return try await withThrowingTaskGroup(of: Part.self) { tasks in
      for _ in 0..<clients {
        tasks.addTask {
          var part: Part = ([], 0)
          while true {
            let next = transactions.dropFirst(taken.next() * inOneRequest).prefix(inOneRequest)
            guard !next.isEmpty else { return part }
            let start = ContinuousClock.now
            for response in try await submit(Array(next)) {
              part.refused += try await refused(in: response)
            }
            part.latencies.append((ContinuousClock.now - start).seconds * 1_000)
          }
        }
      }
      return try await tasks.reduce(into: []) { $0.append($1) }
    }
  }

  private func refused(in response: WireSubmitResponse) async throws -> Int {
    guard proves else { return response.receipts.count { !$0.refusal.code.isEmpty } }
    guard let id = Digest(response.transactionID.octets) else {
      throw Failure.refused("the node answered without the id of a transaction")
    }
    return try await ledger.receipts(of: id).count { !$0.isDone }
  }

  private static func submit(
    _ transactions: [[UInt8]], over connection: LoadConnection
  ) throws -> [WireSubmitResponse] {
    guard transactions.count > 1 else {
      let answer = try connection.post("/v1/transactions", transactions[0])
      guard answer.status == 200 || answer.status == 409 else { throw failure(answer.status) }
      return [try WireSubmitResponse(strict: Array(answer.body), limit: .max)]
    }
    let answer = try connection.post("/v1/submissions", WireSubmissions.encoded(list: transactions))
    guard answer.status == 200 else { throw failure(answer.status) }
    return try WireSubmissionsResponse(strict: Array(answer.body), limit: .max).answers
      .map(executed)
  }

  private static func executed(_ answer: WireSubmissionAnswer) throws -> WireSubmitResponse {
    guard case .executed(let response) = answer.outcome else {
      throw failure(answer.problem.status)
    }
    return response
  }

  private static func failure(_ status: some BinaryInteger) -> Failure {
    .refused("the node answered with HTTP status \(Int(status))")
  }
}

/// Hands out 0, 1, 2, … to any number of tasks.
final class Counter: Sendable {
  private let value = Atomic<Int>(0)

  func next() -> Int { value.add(1, ordering: .relaxed).oldValue }
}
