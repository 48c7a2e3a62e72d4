/// A gateway that keeps an unusable record or a failed call apart, so that it holds up no other.
/// - Source: docs/spec/38-foreign-chains.md, "What is set aside".
package protocol SettingAside: Gateway {
  var troubles: GatewayTroubles { get }
  /// Makes all that is set aside due at once.
  func retry()
}

/// All that an operator must see to, although both lanes go on.
package struct GatewayTroubles: Sendable {
  /// Documents that cannot come from the endpoint, the oldest first.
  package let records: [WireGatewaySetAside]
  /// Documents that cannot go to it.
  package let calls: [WireGatewaySetAside]
  /// Each of its nodes that is away or behind, with the reason.
  package let nodes: [String]

  package init(records: [WireGatewaySetAside], calls: [WireGatewaySetAside], nodes: [String]) {
    self.records = records
    self.calls = calls
    self.nodes = nodes
  }
}

/// When to try again what is set aside. A key that was never tried is due.
package struct Retries<Key: Hashable & Sendable>: Sendable {
  /// The first pause, which doubles with each failure, and the longest, in milliseconds.
  package typealias Pauses = ClosedRange<UInt64>

  /// For a cause that a person must remove.
  package static var rarely: Pauses { 300_000...3_600_000 }
  /// For a node that did not answer.
  package static var soon: Pauses { 1_000...60_000 }

  private var tries: [Key: (count: Int, dueMs: UInt64)] = [:]

  package init() {}

  package func isDue(_ key: Key, atMs time: UInt64) -> Bool { tries[key]?.dueMs ?? 0 <= time }

  package mutating func putOff(_ key: Key, by pauses: Pauses, fromMs time: UInt64) {
    let count = tries[key]?.count ?? 0
    tries[key] = (count + 1, time + min(pauses.upperBound, pauses.lowerBound << min(count, 20)))
  }

  /// Makes it due by this time at the latest.
  package mutating func limit(_ key: Key, toMs time: UInt64) {
    if let known = tries[key] { tries[key] = (known.count, min(known.dueMs, time)) }
  }

  /// No time makes it due.
  package mutating func suspend(_ key: Key) { tries[key] = (0, .max) }

  package mutating func forget(_ key: Key) { tries[key] = nil }
}
