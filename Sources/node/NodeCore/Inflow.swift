internal import Pacing

/// The large batches that are on their way to this node (N12).
///
/// Nobody knows a batch before it is whole. So a node that lacks one asks for no copy while any is
/// arriving, but only for a while: the sender may be dripping something else.
struct Inflow {
  /// The longest pause of a batch that is arriving.
  private static let silenceMs: UInt64 = 3_000
  /// How long the next batch of a link may take to show.
  private static let gapMs: UInt64 = 1_000
  /// How long a missing batch is waited for, and the most that a busy line adds to that.
  private static let patienceMs: UInt64 = 30_000
  private static let earnedMsMax: UInt64 = 270_000
  /// Two whole batches at 2 Mbit/s.
  private static let earnedInHurryMsMax: UInt64 = 16_000
  private static let doublingsMax: UInt64 = 5

  private var streams: [PeerID: MovingDeadline] = [:]
  /// Until when a further batch is expected of a link: its last one came slowly, or it was asked.
  private var lastEnds: [PeerID: UInt64] = [:]
  /// Large batches that have come, and whose digests are not known yet.
  private var unreadCount: Int = 0
  /// Since when something is missing, and none of it has come.
  private var waitingSinceMs: UInt64?
  /// The copies that were asked for since then, although batches were arriving.
  private var copiesAsked: UInt64 = 0
  private var bytesWhileWaiting: UInt64 = 0

  /// - Parameter receivers: The validators among which an author's line is shared.
  mutating func arrived(_ byteCount: Int, from peer: PeerID, receivers: Int, nowMs: UInt64) {
    var stream = streams[peer] ?? MovingDeadline(dueMs: nowMs + Self.silenceMs)
    // After a pause, a batch counts again for the time that its new bytes earn.
    if stream.hasPassed(atMs: nowMs) { stream = MovingDeadline(dueMs: nowMs + 1) }
    stream.credit(
      byteCount, bytesPerSecond: MovingDeadline.slowestLine / max(1, receivers),
      silenceMs: Self.silenceMs, nowMs: nowMs)
    streams[peer] = stream
    if waitingSinceMs != nil { bytesWhileWaiting += UInt64(byteCount) }
  }

  /// A whole batch has come.
  /// - Parameter isRead: Whether it had room, so that `read` will follow.
  mutating func received(_ byteCount: Int, from peer: PeerID, isRead: Bool, nowMs: UInt64) {
    if isRead, byteCount >= NodeCore.Bound.largeBytes { unreadCount += 1 }
    // A small batch behind a slow one leaves that one's gap as it is.
    guard let stream = streams.removeValue(forKey: peer) else { return }
    lastEnds[peer] = min(stream.dueMs, nowMs + Self.gapMs)
  }

  mutating func read(_ byteCount: Int) {
    if byteCount >= NodeCore.Bound.largeBytes { unreadCount -= 1 }
  }

  mutating func lose(_ peer: PeerID) {
    streams[peer] = nil
    lastEnds[peer] = nil
  }

  /// Whether to ask for no copy now. The patience doubles with each copy that was asked for.
  /// - Parameter hurriedMs: The patience of a node that others wait for.
  mutating func isWorthWaiting(hurriedMs: UInt64?, nowMs: UInt64) -> Bool {
    let sinceMs = waitingSinceMs ?? nowMs
    waitingSinceMs = sinceMs
    // A copy would only share a line that is busy.
    let earnedMs = bytesWhileWaiting * 1_000 / UInt64(2 * MovingDeadline.slowestLine)
    let earnedMsMax = hurriedMs == nil ? Self.earnedMsMax : Self.earnedInHurryMsMax
    let patienceMs = (hurriedMs ?? Self.patienceMs) + min(earnedMs, earnedMsMax)
    let endMs = sinceMs + (patienceMs << min(copiesAsked, Self.doublingsMax))
    return isFlowing(atMs: nowMs) && nowMs < endMs
  }

  /// If a large batch has stalled half way, the copy is probably large too. On a crowded line its
  /// first frame comes later than a small answer would, so the peer gets the time of a gap.
  mutating func askForCopy(of peer: PeerID, nowMs: UInt64) {
    if isFlowing(atMs: nowMs) { copiesAsked += 1 }
    if !streams.isEmpty { lastEnds[peer] = nowMs + Self.gapMs }
  }

  /// Something that was missing has come, or nothing is missing.
  mutating func endWait() {
    waitingSinceMs = nil
    copiesAsked = 0
    bytesWhileWaiting = 0
  }

  /// When time alone may end the wait.
  var dueMs: [UInt64] { waitingSinceMs == nil ? [] : endsMs }

  private var endsMs: [UInt64] { streams.values.map(\.dueMs) + lastEnds.values }

  private func isFlowing(atMs nowMs: UInt64) -> Bool {
    unreadCount > 0 || endsMs.contains { nowMs < $0 }
  }
}
