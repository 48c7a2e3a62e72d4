internal import LedgerClient
internal import RouterCore
internal import Synchronization

/// Wakes a driver at the earliest time that it has asked for, and once at the start.
final class Alarm: Sendable {
  private let dueMs: Mutex<UInt64?> = Mutex(0)
  private let moved: WakeUp = WakeUp()

  /// - Parameter steadyMs: `nil` asks for nothing.
  func ring(by steadyMs: UInt64?) {
    let isEarlier = dueMs.withLock { dueMs in
      guard let steadyMs, steadyMs < dueMs ?? .max else { return false }
      dueMs = steadyMs
      return true
    }
    if isEarlier { moved.wake() }
  }

  /// Returns at that time, and forgets it.
  /// - Returns: False if the task is cancelled.
  func wait(on clock: @Sendable () -> RouterMoment) async -> Bool {
    while !Task.isCancelled {
      let (due, now) = (dueMs.withLock { $0 }, clock().steadyMs)
      if let due, due <= now {
        dueMs.withLock { $0 = nil }
        return true
      }
      await moved.sleep(atMost: due.map { .milliseconds($0 - now) }) {
        dueMs.withLock { $0 != due }
      }
    }
    return false
  }
}
