internal import NIOCore

/// Decides when to tell of a bulk message that is still arriving. One that comes quickly is not
/// told of.
struct ArrivalReports {
  private static let interval: TimeAmount = .milliseconds(50)

  private var dueAt: NIODeadline?
  private var reportedBytes: Int = 0

  /// - Parameter receivedBytes: Of the unfinished message.
  /// - Returns: The bytes to report now, if any.
  mutating func report(_ receivedBytes: Int, now: NIODeadline) -> Int? {
    let due = dueAt ?? now + Self.interval
    dueAt = due
    guard now >= due, receivedBytes > reportedBytes else { return nil }
    let news = receivedBytes - reportedBytes
    reportedBytes = receivedBytes
    dueAt = now + Self.interval
    return news
  }
}
