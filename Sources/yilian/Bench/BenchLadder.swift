internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// The load ladder of acceptance tests: more and more users update personal data at once.
///
/// Its report has time behaviour, resource use and capacity (时间特性、资源利用性、容量).
struct BenchLadder {
  /// The steps that tenders ask for.
  static let usualUsers = [5, 10, 15, 20, 30, 40, 50]

  private let requests: Int
  /// The response time within which 99 % of a step's requests must be answered.
  private let limitMs: Int
  private let startMs = nowMs()
  private let systemLoad = Self.systemLoad
  private let url: String
  private let status: WireStatusResponse
  private var steps: [BenchResult] = []
  /// Why the ladder ended before its last step.
  private(set) var stopReason: Words?

  /// Climbs the ladder. A step in which a request fails is the last one.
  /// - Parameter requests: Of each step, shared by its users.
  init(
    users: [Int], requests: Int, limitMs: Int, on ledger: RemoteLedger, by identity: Identity
  ) async throws {
    (self.requests, self.limitMs, url) = (requests, limitMs, ledger.connection.url)
    // An address that the load cannot use must not leave accounts behind.
    _ = try LoadConnection(url: url)
    status = try await ledger.status()
    Terminal.error("opening \(requests) made-up accounts …")
    var workload = try await LadderWorkload(accounts: requests, on: ledger, by: identity)
    for count in users.sorted() where stopReason == nil {
      Terminal.error("\(count) users, \(requests) requests …")
      do {
        let step = try await BenchRun(ledger: ledger, clients: count, url: url)
          .run(workload.nextRequests(), callsEach: 1)
        steps.append(step)
        if step.refused > 0 { throw Failure.refused("the ledger refused requests") }
      } catch {
        stopReason = "the step with \(count) users failed: \(Failure(error).reason)"
      }
    }
  }

  var report: Report {
    Report(
      heading: "Load test report",
      footnote: "Every figure was measured in the run of \(isoTime(startMs)).",
      sections: [
        Report.Section(heading: "Conditions", rows: conditions), times, resources,
        Report.Section(heading: "Capacity", sentences: capacity),
      ])
  }

  private var conditions: [[Words]] {
    [
      ["started", "\(isoTime(startMs))"],
      ["request", "changes the phone number in one account; signed before the clock starts"],
      [
        "user", "one HTTP connection without TLS; sends its next request when the last is answered",
      ],
      ["response time", "until the block is final, durable and executed; no proof is fetched"],
      ["requests in each step", "\(requests)"],
      ["node", "\(status.node), \(url), \(status.version)"],
      ["chain", "\(status.name), suite \(status.suite), \(status.logSize) log records before"],
      ["validators", "\(status.validators), \(status.reachable) of them up"],
      ["load generator", "\(Hardware.description); load average \(systemLoad) before"],
      [
        "its build", Self.build,
      ],
    ]
  }

  private var times: Report.Section {
    let rows = steps.map { step -> [Words] in
      let mean = step.latencies.reduce(0, +) / Double(step.latencies.count)
      let times = [mean] + [0.5, 0.9, 0.99, 1].map(step.percentile)
      return ["\(step.clients)", "\(step.refused / LadderWorkload.callsEach)"]
        + ([step.recordsPerSecond] + times).map(Self.tenth)
    }
    return Report.Section(
      heading: "Time behaviour, in milliseconds",
      heads: ["USERS", "REFUSED", "REQUESTS/S", "MEAN", "50 %", "90 %", "99 %", "LONGEST"],
      rows: rows, figures: 0..<8)
  }

  private var resources: Report.Section {
    let rows = steps.map { step -> [Words] in
      let cpuMs = Double(step.after.cpuMs) - Double(step.before.cpuMs)
      let figures = [
        cpuMs / 10 / step.seconds, cpuMs / Double(step.records),
        Double(step.after.residentBytes) / 1e6, Double(step.after.diskBytes) / 1e6,
      ]
      return ["\(step.clients)"] + figures.map(Self.tenth)
    }
    return Report.Section(
      heading: "Resource use of the node",
      heads: ["USERS", "CPU, % OF A CORE", "CPU MS/REQUEST", "MEMORY MB", "DISK MB"], rows: rows,
      figures: 0..<5)
  }

  private var capacity: [Words] {
    var sentences: [Words] = [
      "A step passes if no request fails and 99 % are answered within \(limitMs) ms."
    ]
    let passed = steps.prefix { $0.refused == 0 && $0.percentile(0.99) <= Double(limitMs) }
    if let most = passed.last?.clients {
      sentences.append(
        passed.count == steps.count && stopReason == nil
          ? "All steps passed: the limit is above \(most) users. Name more with --clients."
          : "The steps up to \(most) users passed, and the next one did not.")
    } else {
      sentences.append("The first step did not pass.")
    }
    if let best = steps.max(by: { $0.recordsPerSecond < $1.recordsPerSecond }) {
      sentences.append(
        "The highest rate was \(Self.tenth(best.recordsPerSecond)) requests a second, with "
          + "\(best.clients) users.")
    }
    return sentences + [stopReason].compactMap(\.self)
  }

  private static var build: Words {
    #if DEBUG
      "debug: far slower than a release"
    #else
      "release"
    #endif
  }

  private static var systemLoad: String {
    let text = try? String(contentsOf: URL(filePath: "/proc/loadavg"), encoding: .utf8)
    return String(text?.prefix { $0 != " " } ?? "?")
  }

  private static func tenth(_ figure: Double) -> Words { "\(String(format: "%.1f", figure))" }
}
