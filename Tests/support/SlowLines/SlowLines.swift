internal import Transport

/// The lines of some machines, each with a speed in both directions. Links share their machines'
/// lines frame by frame, and have the real send queue.
package struct SlowLines<Message> {
  /// One direction of a link.
  package struct Way: Hashable, Sendable {
    package let from: Int
    package let to: Int

    package init(from: Int, to: Int) {
      self.from = from
      self.to = to
    }
  }

  /// A frame that has been put on the line.
  package struct Frame {
    package let message: Message
    package let byteCount: Int
    package let endsMessage: Bool
    /// When its last byte has left, so that the next frame may follow.
    package let leftAtMs: UInt64
  }

  /// What became of a message.
  package enum Outcome {
    /// The link was idle: call `nextFrame` until it has none.
    case first
    case queued
    /// The queue is full, or has it already.
    case leftOut
  }

  private struct Link {
    var queue: SendQueue
    var urgent: [Message] = []
    var bulk: [Message] = []
    var isSending: Bool = false
  }

  private static var frameBytes: Int { 8 << 10 }
  private static var dripsPerSecond: Int { 10 }

  private let bytesPerSecond: [Int]
  /// The bytes a second at which some machines give their large messages, on purpose.
  package var drips: [Int: Int] = [:]
  private var links: [Way: Link] = [:]
  /// Until when each machine's line is busy, in microseconds.
  private var sendsUntil: [UInt64]
  private var receivesUntil: [UInt64]

  package init(bytesPerSecond: [Int]) {
    self.bytesPerSecond = bytesPerSecond
    sendsUntil = bytesPerSecond.map { _ in 0 }
    receivesUntil = sendsUntil
  }

  package mutating func send(
    _ message: Message, kind: UInt8, payload: [UInt8], isUrgent: Bool, on way: Way
  ) -> Outcome {
    let limits = LinkLimits()
    var link =
      links.removeValue(forKey: way)
      ?? Link(
        queue: SendQueue(urgentBytesMax: limits.urgentBytesMax, bulkBytesMax: limits.bulkBytesMax))
    defer { links[way] = link }
    let outcome = link.queue.append(
      kind: kind, payload, isUrgent ? .urgent : .bulk, skipsCopies: true)
    guard outcome == .queued else { return .leftOut }
    if isUrgent { link.urgent.append(message) } else { link.bulk.append(message) }
    defer { link.isSending = true }
    return link.isSending ? .queued : .first
  }

  package mutating func nextFrame(on way: Way, nowMs: UInt64) -> Frame? {
    guard var link = links.removeValue(forKey: way) else { return nil }
    let isUrgent = !link.urgent.isEmpty
    let drip = isUrgent ? nil : drips[way.from]
    let most = drip.map { $0 / Self.dripsPerSecond } ?? Self.frameBytes
    guard let message = link.urgent.first ?? link.bulk.first,
      let frame = link.queue.nextFrame(byteCountMax: most)
    else { return nil }
    if frame.endsMessage {
      if isUrgent { link.urgent.removeFirst() } else { link.bulk.removeFirst() }
    }
    links[way] = link
    let byteCount = frame.plaintext.count
    let dripMs = drip.map { UInt64(byteCount * 1_000 / $0) } ?? 0
    let leftAtMs = max(occupy(way, for: byteCount, nowMs: nowMs), nowMs + dripMs)
    return Frame(
      message: message, byteCount: byteCount, endsMessage: frame.endsMessage, leftAtMs: leftAtMs)
  }

  /// Drops what waits on a link that has ended.
  package mutating func cut(_ one: Int, _ other: Int) {
    links[Way(from: one, to: other)] = nil
    links[Way(from: other, to: one)] = nil
  }

  /// - Returns: When so many bytes have passed both machines' lines.
  private mutating func occupy(_ way: Way, for byteCount: Int, nowMs: UInt64) -> UInt64 {
    let now = nowMs * 1_000
    let sending = UInt64(byteCount * 1_000_000 / bytesPerSecond[way.from])
    let receiving = UInt64(byteCount * 1_000_000 / bytesPerSecond[way.to])
    sendsUntil[way.from] = max(sendsUntil[way.from], now) + sending
    receivesUntil[way.to] = max(receivesUntil[way.to], now) + receiving
    return max(sendsUntil[way.from], receivesUntil[way.to]) / 1_000
  }
}
