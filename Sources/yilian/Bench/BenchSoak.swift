internal import Foundation
internal import LedgerClient
internal import SwiftProtobuf
internal import Synchronization
internal import Wire
internal import Wording

/// Offers records at a constant rate for a long time, whatever the node does with them: shows
/// whether memory and latency stay bounded when more is offered than the network can take.
///
/// A client that is refused with 429, or told with 503 that it took too long, goes on with another
/// record, and one whose node ends with another node. Records that no client was free to send at
/// their time are held back: the node has all clients waiting then.
struct BenchSoak {
  /// What one interval saw.
  private struct Interval {
    var done = 0
    var refused = 0
    var latencies: [Double] = []
  }

  let ledger: RemoteLedger
  let workload: BenchWorkload
  let clients: Int
  /// Records offered each second.
  let rate: Double
  let seconds: Int

  private static let intervalSeconds = 30
  /// For so long all nodes may be gone.
  private static let patience = Duration.seconds(60)

  /// - Returns: A Markdown table, a row for each interval.
  func run() async throws -> [String] {
    let current = Mutex(Interval())
    let failure = Mutex<(any Error)?>(nil)
    let next = Counter()
    let start = ContinuousClock.now
    let group = DispatchGroup()
    let (urls, rate, workload) = (ledger.urls, rate, workload)
    let total = Int(rate * Double(seconds))
    for _ in 0..<clients {
      group.enter()
      Thread {
        do {
          var node = urls.firstIndex(of: ledger.connection.url) ?? 0
          var connection: LoadConnection? = try LoadConnection(url: urls[node])
          var heard = ContinuousClock.now
          while failure.withLock({ $0 == nil }) {
            let number = next.next()
            guard number < total, start.duration(to: .now) < .seconds(seconds) else { break }
            let due = start + .seconds(Double(number) / rate)
            let early = ContinuousClock.now.duration(to: due).seconds
            if early > 0 { Thread.sleep(forTimeInterval: early) }
            let transaction = try workload.transaction(calls: 1)
            let sent = ContinuousClock.now
            let answer: (status: Int, body: ArraySlice<UInt8>)
            do {
              let link = try connection ?? LoadConnection(url: urls[node])
              connection = link
              answer = try link.post("/v1/transactions", transaction)
            } catch let fault as Failure {
              guard sent - heard < Self.patience else { throw fault }
              current.withLock { $0.refused += 1 }
              connection = nil
              node = (node + 1) % urls.count
              Thread.sleep(forTimeInterval: 0.2)
              continue
            }
            heard = .now
            let milliseconds = (heard - sent).seconds * 1_000
            // 503: it was not in a block in time; the client may ask again.
            guard [200, 429, 503].contains(answer.status) else {
              throw Failure.refused(Self.words(answer.status, answer.body))
            }
            current.withLock { interval in
              if answer.status == 200 {
                interval.done += 1
                interval.latencies.append(milliseconds)
              } else {
                interval.refused += 1
              }
            }
          }
        } catch {
          failure.withLock { $0 = error }
        }
        group.leave()
      }.start()
    }
    var rows = [
      ["seconds", "done/s", "refused/s", "p50 ms", "p99 ms", "node's memory MB", "pool", "height"]
    ]
    var elapsed = 0
    while elapsed < seconds, failure.withLock({ $0 == nil }) {
      let length = min(Self.intervalSeconds, seconds - elapsed)
      for _ in 0..<length where failure.withLock({ $0 == nil }) {
        try await Task.sleep(for: .seconds(1))
      }
      guard failure.withLock({ $0 == nil }) else { break }
      elapsed += length
      let interval = current.withLock { interval in
        defer { interval = Interval() }
        return interval
      }
      rows.append(try await row(interval, seconds: length, elapsed: elapsed))
      Terminal.error("\(rows.last?.joined(separator: "  ") ?? "")")
    }
    await withCheckedContinuation { continuation in
      group.notify(queue: .global()) { continuation.resume() }
    }
    if let error = failure.withLock({ $0 }) { throw error }
    return Terminal.markdownTable(rows)
  }

  private static func words(_ status: Int, _ body: ArraySlice<UInt8>) -> Words {
    guard let problem = try? WireProblem(serializedBytes: Array(body)), !problem.code.isEmpty else {
      return "the node answered with HTTP status \(status)"
    }
    let remedy = Words(remedy: problem.remedy, of: problem.code)
    return "\(problem.code): \(problem.field) \(problem.value): \(remedy)"
  }

  private func row(_ interval: Interval, seconds: Int, elapsed: Int) async throws -> [String] {
    let status = try await ledger.status()
    let latencies = interval.latencies.sorted()
    let percentile = { (share: Double) in
      latencies.isEmpty
        ? "" : String(format: "%.0f", latencies[Int(Double(latencies.count - 1) * share)])
    }
    return [
      "\(elapsed)", "\(interval.done / seconds)", "\(interval.refused / seconds)", percentile(0.5),
      percentile(0.99), "\(status.residentBytes / 1_000_000)", "\(status.poolTransactions)",
      "\(status.height)",
    ]
  }
}
