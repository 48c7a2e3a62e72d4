/// A deadline that follows a transfer's progress. Bytes earn time at the slowest speed that is
/// accepted, so a sender that drips them misses it.
package struct MovingDeadline: Hashable, Sendable {
  /// Half of a line of 1 Mbit/s, in bytes a second.
  package static let slowestLine: Int = 64 << 10

  package private(set) var dueMs: UInt64

  package init(dueMs: UInt64) {
    self.dueMs = dueMs
  }

  package func hasPassed(atMs nowMs: UInt64) -> Bool { dueMs <= nowMs }

  /// Credits bytes that have passed. A deadline that was missed stays missed.
  /// - Parameter silenceMs: The most time that can be saved up for a pause.
  package mutating func credit(
    _ byteCount: Int, bytesPerSecond: Int, silenceMs: UInt64, nowMs: UInt64
  ) {
    guard !hasPassed(atMs: nowMs) else { return }
    let earnedMs = UInt64(byteCount) * 1_000 / UInt64(max(1, bytesPerSecond))
    let latestMs = max(dueMs, nowMs + silenceMs)
    dueMs = min(dueMs + earnedMs, latestMs)
  }

  /// Brings the deadline forward to a time, unless it is earlier.
  package mutating func limit(toMs latestMs: UInt64) { dueMs = min(dueMs, latestMs) }
}
