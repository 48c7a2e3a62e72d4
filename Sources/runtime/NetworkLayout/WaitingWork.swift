/// One line of a router's `/v1/waiting`.
///
/// - Source: docs/spec/21-routers.md, "What waits".
package struct WaitingWork: Codable, Hashable, Sendable {
  package enum Kind: String, Codable, Sendable {
    /// A record that is on its way, or waits for room in the channel.
    case underWay
    /// A record that has not arrived, and is tried again.
    case failed
    /// A record behind a channel that this chain has closed.
    case closed
    /// Packets whose outcome the other end has not shown yet.
    case unsettled
    /// Packets on a channel that does not move.
    case stalled
    /// Packets on a channel that the other chain has closed, as its router says.
    case closedThere
    /// Records that the other chain cannot pass on, as its router says.
    case heldThere
    /// A document that a gateway keeps apart.
    case setAside
  }

  package var channel: String
  package var kind: Kind
  /// Absent in a line about several packets or records.
  package var record: String?
  package var count: Int
  package var cause: String?
  package var sinceMs: UInt64?

  package init(
    _ kind: Kind, on channel: String, record: String? = nil, count: Int = 1, cause: String? = nil,
    sinceMs: UInt64? = nil
  ) {
    self.channel = channel
    self.kind = kind
    self.record = record
    self.count = count
    self.cause = cause
    self.sinceMs = sinceMs
  }
}
