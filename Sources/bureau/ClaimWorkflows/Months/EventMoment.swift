package import LedgerModel

/// An event's block. All events of a chain's predecessor have height 0.
package struct EventMoment: Comparable, Sendable {
  package private(set) var height: UInt64 = 0
  package private(set) var timeMs: UInt64 = 0

  /// Before all events.
  package init() {}

  package init(_ event: AssetEvent) {
    height = event.height
    timeMs = event.timeMs
  }

  package static func < (left: Self, right: Self) -> Bool {
    (left.height, left.timeMs) < (right.height, right.timeMs)
  }
}
