internal import Synchronization

/// Keeps a limited number of values that are costly to make, for any number of threads.
///
/// When it is full, a hand goes round the entries. It replaces the first one that was not used
/// since the hand last passed, so keys that come only once displace each other first.
// A class because it owns a lock.
final class BoundedCache<Value: Sendable>: Sendable {
  /// Bytes that are hashed in one piece; an array hashes them one by one.
  private struct Key: Hashable {
    let bytes: [UInt8]

    func hash(into hasher: inout Hasher) { bytes.withUnsafeBytes { hasher.combine(bytes: $0) } }
  }

  private struct Ring {
    let capacity: Int
    var entries: [(key: Key, value: Value, wasUsed: Bool)] = []
    var places: [Key: Int] = [:]
    var hand = 0

    mutating func use(_ key: Key) -> Value? {
      guard let place = places[key] else { return nil }
      entries[place].wasUsed = true
      return entries[place].value
    }

    mutating func keep(_ value: Value, for key: Key) {
      guard places[key] == nil else { return }
      if entries.count < capacity {
        entries.append((key, value, false))
      } else {
        while entries[hand].wasUsed {
          entries[hand].wasUsed = false
          hand = (hand + 1) % capacity
        }
        places[entries[hand].key] = nil
        entries[hand] = (key, value, false)
      }
      places[key] = hand
      hand = (hand + 1) % capacity
    }
  }

  private let ring: Mutex<Ring>

  init(capacity: Int) {
    precondition(capacity > 0, "a cache has room for a value")
    ring = Mutex(Ring(capacity: capacity))
  }

  /// The number of values kept.
  var count: Int { ring.withLock { $0.entries.count } }

  /// The value kept for `key`, if there is one.
  subscript(key: [UInt8]) -> Value? { ring.withLock { $0.use(Key(bytes: key)) } }

  /// The value kept for `key`, or else a new one.
  ///
  /// No thread waits while another makes a value, so two may make the same one.
  func value<Fault>(for key: [UInt8], make: () throws(Fault) -> Value) throws(Fault) -> Value {
    if let kept = self[key] { return kept }
    let made = try make()
    ring.withLock { $0.keep(made, for: Key(bytes: key)) }
    return made
  }
}
