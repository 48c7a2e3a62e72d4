internal import HTTPServer
internal import Logging
internal import Synchronization

/// Bounds the log's lines about refusals. Operators and codes count apart, so that a flood by one
/// hides nothing of another. All strangers count as one.
struct RefusalCounts {
  struct Source: Hashable {
    /// `nil` for a stranger.
    let name: String?
    let code: String
    /// A program with a stale token must not hide guessed passwords.
    var isLogin: Bool = false
  }

  static let interval: Duration = .seconds(60)
  /// Most lines for one source in one interval.
  static let linesMax: Int = 10

  private var counts: [Source: Int] = [:]

  /// - Returns: Whether this refusal gets a line.
  mutating func count(_ source: Source) -> Bool {
    counts[source, default: 0] += 1
    return counts[source, default: 0] <= Self.linesMax
  }

  /// Begins the next interval.
  /// - Returns: How many refusals got no line.
  mutating func takeOmitted() -> [Source: Int] {
    defer { counts = [:] }
    return counts.mapValues { $0 - Self.linesMax }.filter { $0.value > 0 }
  }
}

extension Desk {
  /// Logs that a request was not let in, not permitted, or one too many.
  /// - Parameters:
  ///   - name: Of an operator that exists. What a stranger typed may be a password.
  ///   - route: Its name. The path may name a person's account.
  func log(refusal problem: Problem, of name: String?, route: String) {
    let source = RefusalCounts.Source(name: name, code: problem.code, isLogin: route == "logIn")
    guard refusals.withLock({ $0.count(source) }) else { return }
    logger.warning("refused", metadata: source.metadata.merging(["route": "\(route)"]) { $1 })
  }

  func logOmittedRefusals() {
    for (source, count) in refusals.withLock({ $0.takeOmitted() }) {
      logger.warning(
        "refused more often", metadata: source.metadata.merging(["omitted": "\(count)"]) { $1 })
    }
  }
}

extension RefusalCounts.Source {
  fileprivate var metadata: Logger.Metadata {
    ["operator": "\(name ?? "(unknown)")", "code": "\(code)"]
  }
}
