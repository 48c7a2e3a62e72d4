/// Changes in a chain's log that another chain may not have yet. Pure: time comes from outside.
///
/// A change leaves the queue when its packets are acknowledged. One that fails is retried less and
/// less often, and the others pass it.
/// - Source: docs/spec/21-routers.md, "Forwarding".
public struct ForwardingQueue<Change: Sendable>: Sendable {
  private struct Entry {
    let position: UInt64
    let change: Change
    var dueMs: UInt64 = 0
    var restMs: UInt64 = 0
    var cause: String?
  }

  /// Most changes in memory that have not failed: the log is read further when some are done.
  public static var capacity: Int { 1_024 }
  /// Most failing changes in memory. Further ones are read again when these are done.
  package static var failingMax: Int { 16_384 }
  /// Milliseconds until a change is looked at again, at first and after many failures.
  private static var restMs: ClosedRange<UInt64> { 1_000...3_600_000 }

  /// In the order of the log.
  private var entries: [Entry] = []
  /// The position of the log from which nothing was read yet.
  public private(set) var unread: UInt64

  /// The changes in the log from `unread` up to a position. They found no room, and are counted.
  private var behind: (count: Int, end: UInt64) = (0, 0)

  /// The position of the first change that failed and found no room.
  private var setAside: UInt64?

  public init(from position: UInt64) { unread = position }

  /// The position at which a restarted router misses nothing.
  public var resumption: UInt64 { min(entries.first?.position ?? unread, setAside ?? .max) }
  /// Changes that are not acknowledged.
  public var count: Int { entries.count }
  /// The same with those that were only counted.
  package var backlog: Int { entries.count + behind.count }
  /// The position of the log from which nothing was read or counted yet.
  package var uncounted: UInt64 { max(unread, behind.end) }
  /// Those of them that failed before.
  public private(set) var failing: Int = 0
  /// How many further changes it takes. Those that fail take no room from the others.
  package var room: Int { max(0, Self.capacity - (count - failing)) }
  /// The change that has waited longest.
  package var oldest: Change? { entries.first?.change }
  /// The same among those that have not failed.
  package var oldestUnderWay: Change? { entries.first { $0.restMs == 0 }?.change }
  /// All changes, each with the cause of its last failure.
  package var waiting: [(change: Change, cause: String?)] { entries.map { ($0.change, $0.cause) } }

  /// Makes failing changes due at once, because their cause may be gone.
  package mutating func wake(where isWoken: (Change) -> Bool) {
    guard failing > 0 else { return }
    for place in entries.indices where entries[place].restMs > 0 && isWoken(entries[place].change) {
      entries[place].dueMs = 0
    }
  }

  /// Takes what the log has from `unread` to before `next`.
  public mutating func add(_ changes: [(position: UInt64, change: Change)], next: UInt64) {
    entries += changes.map { Entry(position: $0.position, change: $0.change) }
    unread = next
    behind.count = next < behind.end ? max(0, behind.count - changes.count) : 0
  }

  /// Takes the number of changes that the log has from `uncounted` to before `next`.
  package mutating func note(further count: Int, next: UInt64) {
    behind = (behind.count + count, next)
  }

  /// The changes that have waited longest, new ones first. They are due again a little later.
  public mutating func takeDue(atMs now: UInt64, most: Int) -> [Change] {
    let due = entries.indices.filter { entries[$0].dueMs <= now }
      .sorted { entries[$0].dueMs < entries[$1].dueMs }.prefix(most).sorted()
    for place in due { entries[place].dueMs = now + Self.restMs.lowerBound }
    return due.map { entries[$0].change }
  }

  /// The other chain has this change, or it is not for that chain.
  public mutating func finish(_ position: UInt64) {
    guard let place = place(of: position) else { return }
    if entries.remove(at: place).restMs > 0 { failing -= 1 }
    guard entries.isEmpty, let first = setAside.take() else { return }
    unread = first
    behind = (0, 0)
  }

  /// A search by halves: thousands of failing changes may stand before it.
  private func place(of position: UInt64) -> Int? {
    var range = entries.indices
    while !range.isEmpty {
      let middle = range.lowerBound + range.count / 2
      guard entries[middle].position != position else { return middle }
      range =
        entries[middle].position < position
        ? middle + 1..<range.upperBound : range.lowerBound..<middle
    }
    return nil
  }

  /// The change did not arrive: it rests twice as long as the last time.
  public mutating func fail(_ position: UInt64, atMs now: UInt64, because cause: String? = nil) {
    guard let place = place(of: position) else { return }
    if entries[place].restMs == 0 {
      guard failing < Self.failingMax else {
        setAside = min(setAside ?? .max, entries.remove(at: place).position)
        return
      }
      failing += 1
    }
    let restMs = min(max(2 * entries[place].restMs, Self.restMs.lowerBound), Self.restMs.upperBound)
    (entries[place].restMs, entries[place].dueMs) = (restMs, now + restMs)
    entries[place].cause = cause
  }
}
