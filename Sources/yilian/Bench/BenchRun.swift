internal import Foundation
internal import LedgerClient
internal import SwiftProtobuf
internal import Synchronization
internal import Wire
internal import Wording

/// What one load did.
struct BenchResult {
  var clients: Int
  var callsEach: Int
  /// Transactions that shared a request.
  var inOneRequest: Int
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

  func run(
    _ transactions: [[UInt8]], callsEach: Int, inOneRequest: Int = 1
  ) async throws -> BenchResult {
    let before = try await ledger.connection.status()
    let cpuBefore = await cpuMs()
    let taken = Counter()
    let parts = Mutex<[(latencies: [Double], refused: Int)]>([])
    let failure = Mutex<(any Error)?>(nil)
    let (clients, url) = (self.clients, self.url)
    // Threads of their own: a client blocks until its transaction is acknowledged.
    let seconds: Double = await withCheckedContinuation { continuation in
      let start = ContinuousClock.now
      let group = DispatchGroup()
      for _ in 0..<clients {
        group.enter()
        Thread {
          do {
            let part = try Self.client(url, transactions, taken, inOneRequest: inOneRequest)
            parts.withLock { $0.append(part) }
          } catch {
            failure.withLock { $0 = error }
          }
          group.leave()
        }.start()
      }
      group.notify(queue: .global()) {
        continuation.resume(returning: (ContinuousClock.now - start).seconds)
      }
    }
    if let error = failure.withLock({ $0 }) { throw error }
    let after = try await ledger.connection.status()
    let done = parts.withLock { $0 }
    return BenchResult(
      clients: clients, callsEach: callsEach, inOneRequest: inOneRequest,
      records: transactions.count * callsEach,
      refused: done.reduce(0) { $0 + $1.refused }, seconds: seconds,
      latencies: done.flatMap(\.latencies).sorted(), before: before, after: after,
      cpuMs: await cpuMs().compactMap { url, now in cpuBefore[url].map { now - min(now, $0) } })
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
  ) throws -> (latencies: [Double], refused: Int) {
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

  private static func submit(
    _ transactions: [[UInt8]], over connection: LoadConnection
  ) throws -> [WireSubmitResponse] {
    func failure(_ status: some BinaryInteger) -> Failure {
      .refused("the node answered with HTTP status \(Int(status))")
    }
    guard transactions.count > 1 else {
      let answer = try connection.post("/v1/transactions", transactions[0])
      guard answer.status == 200 || answer.status == 409 else { throw failure(answer.status) }
      return [try WireSubmitResponse(strict: Array(answer.body), limit: .max)]
    }
    let answer = try connection.post("/v1/submissions", WireSubmissions.encoded(list: transactions))
    guard answer.status == 200 else { throw failure(answer.status) }
    return try WireSubmissionsResponse(strict: Array(answer.body), limit: .max).answers.map {
      guard case .executed(let response) = $0.outcome else { throw failure($0.problem.status) }
      return response
    }
  }
}

/// Hands out 0, 1, 2, … to any number of tasks.
final class Counter: Sendable {
  private let value = Atomic<Int>(0)

  func next() -> Int { value.add(1, ordering: .relaxed).oldValue }
}
