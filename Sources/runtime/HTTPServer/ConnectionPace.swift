internal import NIOCore

/// Decides when a connection has been too slow, from what happens on it and when.
///
/// A connection waits for a head, or receives a body, or is being answered, and the client has a
/// bounded time for its part of each; the node's own time is not the client's fault.
struct ConnectionPace {
  /// How much time the client has.
  struct Bounds: Sendable {
    let idle: TimeAmount
    let bodyGrace: TimeAmount
    let bodyBytesPerSecond: Int
    let unread: TimeAmount
    let linger: TimeAmount

    init(_ limits: APILimits) {
      idle = TimeAmount(limits.idle)
      bodyGrace = TimeAmount(limits.bodyGrace)
      bodyBytesPerSecond = max(1, limits.bodyBytesPerSecond)
      unread = TimeAmount(limits.unread)
      linger = TimeAmount(limits.linger)
    }

    /// How often to look: a bound is exceeded by a quarter at most.
    var interval: TimeAmount {
      max(.milliseconds(10), .nanoseconds(min(idle, bodyGrace, unread, linger).nanoseconds / 4))
    }
  }

  /// Lower than a body's rate, because a client's answers share its line.
  private static let answerBytesPerSecond: Int64 = 2_048

  private let bounds: Bounds
  private var unanswered = 0
  private var quietSince: NIODeadline
  private var body: (since: NIODeadline, bytes: Int)?
  /// When the node last answered a part of the body that it still receives.
  private var partAnsweredAt: NIODeadline?
  private var unreadSince: NIODeadline?
  private var unsentBytes: Int = 0
  private var endedAt: NIODeadline?

  init(bounds: Bounds, now: NIODeadline) {
    self.bounds = bounds
    quietSince = now
  }

  /// Whether a request's body is still to come in full.
  var isReceiving: Bool { body != nil }
  /// Whether a request waits for its answer.
  var isAnswering: Bool { unanswered > 0 }

  mutating func headArrived(now: NIODeadline) {
    unanswered += 1
    body = (now, 0)
  }

  mutating func bodyArrived(bytes: Int) {
    body?.bytes += bytes
  }

  mutating func requestArrived() {
    body = nil
  }

  /// A body that is answered while it arrives is a stream: it needs no rate, but must not be idle.
  mutating func partAnswered(now: NIODeadline) {
    if isReceiving, unanswered == 1 { partAnsweredAt = now }
  }

  mutating func answered(now: NIODeadline) {
    unanswered -= 1
    quietSince = now
    partAnsweredAt = nil
    // While an earlier request was being answered, the body of the next was not read.
    body?.since = now
  }

  mutating func becameWritable(_ isWritable: Bool, now: NIODeadline) {
    unreadSince = isWritable ? nil : now
  }

  /// The sent bytes of a large answer buy time, so a slow line gets the answer whole.
  mutating func stillHolds(bytes: Int, now: NIODeadline) {
    let sentBytes = Int64(max(0, unsentBytes - bytes))
    let bought: TimeAmount = .milliseconds(sentBytes * 1_000 / Self.answerBytesPerSecond)
    unreadSince = unreadSince.map { min(now, $0 + bought) }
    unsentBytes = bytes
  }

  mutating func announcedEnd(now: NIODeadline) {
    endedAt = now
  }

  func isOverdue(now: NIODeadline) -> Bool {
    if let endedAt { return now - endedAt > bounds.linger }
    if let unreadSince, now - unreadSince > bounds.unread { return true }
    if let partAnsweredAt, isReceiving { return now - partAnsweredAt > bounds.idle }
    if let body, unanswered <= 1 { return now - body.since > allowance(for: body.bytes) }
    return unanswered == 0 && now - quietSince > bounds.idle
  }

  private func allowance(for bytes: Int) -> TimeAmount {
    bounds.bodyGrace + .milliseconds(Int64(bytes) * 1_000 / Int64(bounds.bodyBytesPerSecond))
  }
}
