internal import HTTPServer
internal import Synchronization

/// Gives a repeated request the first one's answer, so that a double tap or a lost answer costs no
/// second SMS and no second check. In memory only: an answer may hold a login.
final class Repeats: Sendable {
  private static let keptMs: UInt64 = 120_000
  /// Beyond it requests are answered without being kept.
  private static let countMax = 4_096

  private let kept = Mutex<[String: (untilMs: UInt64, answer: Task<WebResponse, any Error>)]>([:])

  /// The work goes on when its visitor's connection ends. A failure is not kept.
  func once(
    _ key: String, atMs now: UInt64, _ work: @escaping @Sendable () async throws -> WebResponse
  ) async throws -> WebResponse {
    let answer = kept.withLock { kept in
      if let first = kept[key], now < first.untilMs { return first.answer }
      let answer = Task(operation: work)
      if kept.count < Self.countMax { kept[key] = (now + Self.keptMs, answer) }
      return answer
    }
    do { return try await answer.value } catch {
      kept.withLock { if $0[key]?.answer == answer { $0[key] = nil } }
      throw error
    }
  }

  func expire(atMs now: UInt64) { kept.withLock { $0 = $0.filter { now < $0.value.untilMs } } }
}
