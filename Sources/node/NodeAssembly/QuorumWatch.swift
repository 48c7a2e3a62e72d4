internal import NodeCore

/// Notices when a validator no longer reaches a quorum and when it does again, once each.
struct QuorumWatch {
  enum Change {
    /// With the names of the validators that are not linked.
    case lost(reachable: Int, quorum: Int, missing: [String])
    case regained(reachable: Int, quorum: Int)
  }

  /// A link that is replaced by another is down for a moment: this is no loss.
  private static let patienceMs: UInt64 = 1_000
  /// The nodes of a network are started one after the other.
  private static let startMs: UInt64 = 30_000

  private var hadQuorum = false
  private var isLost = false
  /// Since when what is seen differs from what was last said.
  private var differsSinceMs: UInt64?

  /// - Parameter now: Of the steady clock.
  mutating func update(_ overview: Overview, atMs now: UInt64) -> Change? {
    let isShort = overview.validator != nil && overview.reachable < overview.quorum
    hadQuorum = hadQuorum || overview.reachable >= overview.quorum
    guard isShort != isLost else {
      differsSinceMs = nil
      return nil
    }
    let since = differsSinceMs ?? now
    differsSinceMs = since
    guard now - since >= (hadQuorum ? Self.patienceMs : Self.startMs) else { return nil }
    isLost = isShort
    differsSinceMs = nil
    guard isShort else {
      return .regained(reachable: overview.reachable, quorum: overview.quorum)
    }
    return .lost(
      reachable: overview.reachable, quorum: overview.quorum, missing: overview.unlinked)
  }
}
