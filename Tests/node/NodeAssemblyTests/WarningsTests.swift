import Logging
import NodeCore
import Synchronization
import Testing

@testable import NodeAssembly

/// What a node says of its certificate and its clock.
struct WarningsTests {
  private final class Log: Sendable {
    let lines = Mutex<[String]>([])
  }

  private struct Handler: LogHandler {
    let log: Log
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.info

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
      log.lines.withLock { $0.append("\(event.level) \(event.metadata?["days"] ?? "-")") }
    }
  }

  @Test("A certificate is warned of once a day, as an error once it has expired, until renewed")
  func certificate() {
    let log = Log()
    var warnings = Warnings(logger: Logger(label: "test") { _ in Handler(log: log) })
    for days in [nil, 20, 20, 19, 0, 0, -1, -1, -2, nil, nil] {
      warnings.update(certificateDaysLeft: days)
    }
    #expect(
      log.lines.withLock { $0 } == ["warning 20", "warning 19", "warning 0", "error -", "error -"])
  }

  @Test("A wrong clock is logged when it begins and when it ends, and not while it wavers")
  func clockInLog() {
    let log = Log()
    var warnings = Warnings(logger: Logger(label: "test") { _ in Handler(log: log) })
    for behindMs: Int64 in [0, 1_999, 2_000, 1_900, 2_100, 30, .min] {
      warnings.update(clockBehindMs: behindMs)
    }
    #expect(log.lines.withLock { $0 } == ["warning -", "notice -", "warning -"])
  }

  @Test("Of three validators, only the one whose clock is wrong stops being ready")
  func clock() {
    #expect(Overview.isClockWrong(behindMs: 10_000, othersAheadMs: [10_000, 10_005]))
    #expect(Overview.isClockWrong(behindMs: .min, othersAheadMs: [.min, .min]))
    #expect(!Overview.isClockWrong(behindMs: -10_000, othersAheadMs: [-10_000, 5]))
    #expect(!Overview.isClockWrong(behindMs: 9_999, othersAheadMs: [9_999, 9_999]))
  }
}
