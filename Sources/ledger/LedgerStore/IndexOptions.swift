/// How much of its index a ledger keeps in memory. Nodes need not agree on it.
package struct IndexBounds: Sendable {
  /// Leaves of the newest blocks, whose states stay although nobody needs them: a node that joins
  /// asks all its peers for the state that one has offered.
  package var spareLeaves: Int = 16_384
  /// The same after such a node has asked for a state that was gone.
  package var leavesWhileJoining: Int = 262_144
  /// Leaves after which a checkpoint is due. A start after a crash sets them again.
  package var checkpointLeaves: Int = 1 << 20
  /// Enough for the blocks between their execution and their commit.
  package var cachedPages: Int = 16_384
  /// Leaves that a start or a new build sets in one step.
  package var portionLeaves: Int = 8_192

  package init() {}
}

/// An event of the index that an operator should know of.
package enum IndexNotice: Hashable, Sendable {
  /// A store of format 1 is about to become one of format 2.
  case migrating
  case rebuilding(reason: String)
  /// The progress of one pass over the stored values; a build has up to two.
  case progress(percent: Int)
  case migrated
  case rebuilt
  case migrationFailed
  case rebuildFailed(reason: String)
  /// Nothing is lost, but the next start has more to do.
  case checkpointFailed(reason: String)
}

/// The bounds and services that a program hands to a ledger for its index.
package struct IndexOptions: Sendable {
  package var bounds: IndexBounds
  package var report: @Sendable (IndexNotice) -> Void
  /// Runs the writing of a checkpoint; a node does that on another thread.
  package var inBackground: @Sendable (@escaping @Sendable () -> Void) -> Void

  package init(
    bounds: IndexBounds = IndexBounds(),
    report: @escaping @Sendable (IndexNotice) -> Void = { _ in },
    inBackground: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void = { $0() }
  ) {
    (self.bounds, self.report, self.inBackground) = (bounds, report, inBackground)
  }
}
