internal import Merkle

/// How much of its index a ledger keeps in memory. Nodes need not agree on it.
package struct IndexBounds: Sendable {
  /// Nodes of the newest blocks, whose states stay although nobody needs them: a node that joins
  /// asks all its peers for the state that one has offered.
  package var spareNodes = 8_192
  /// The same while somebody needs the oldest of these states; beyond it, that one is written.
  package var neededNodes = 32_768
  /// Nodes of older blocks that wait for a checkpoint.
  package var unwrittenNodes = 65_536
  /// Leaves of those blocks, which a start sets again.
  package var unwrittenLeaves = 131_072
  /// Those blocks.
  package var unwrittenBlocks: UInt64 = 4_096

  package init() {}
}

/// The part of the index that is in memory, and when it must be written (L13).
///
///     checkpoint ───────────── oldest ───────────── newest
///      in the store   forgotten        each state is whole
///
/// Most nodes are replaced within a few blocks. Those that the oldest state no longer has are
/// dropped, and never reach the store.
struct RecentIndex {
  /// What one block did to the index.
  private struct Step {
    let version: IndexVersion?
    let leafCount: Int
    let nodeCount: Int
    let replaced: [NodeKey]
  }

  /// What brings the store from one checkpoint to the next.
  struct Checkpoint {
    /// The blocks since the last one.
    let heights: ClosedRange<UInt64>
    /// The version of its root, if one of those blocks made that.
    let version: IndexVersion?
    /// Stored nodes that only earlier checkpoints have.
    let stale: [NodeKey]
  }

  /// Written nodes down to this depth stay in memory, because updates read them again and again.
  /// They are at most 69,905 of 1.2 KB each.
  private static let depthKept = 4

  private let bounds: IndexBounds
  private var nodes: [NodeKey: IndexNode] = [:]
  /// The height of the newest state in the store.
  private var checkpoint: UInt64
  /// The height of the oldest state that is whole in memory.
  private var oldest: UInt64
  private var oldestVersion: IndexVersion?
  /// The blocks after it.
  private var steps: ArraySlice<Step> = []
  private var nodesOfSteps = 0
  /// What the blocks from the checkpoint to the oldest state have left behind.
  private var unwritten = (nodes: 0, leaves: 0)
  private var stale: [NodeKey] = []

  init(checkpoint: UInt64, bounds: IndexBounds) {
    (self.checkpoint, oldest, self.bounds) = (checkpoint, checkpoint, bounds)
  }

  var nodeCount: Int { nodes.count }

  subscript(key: NodeKey) -> IndexNode? { nodes[key] }

  /// Takes over the next block's update, which set so many leaves.
  mutating func add(_ update: IndexUpdate, leafCount: Int) {
    for (key, node) in update.newNodes { nodes[key] = node }
    steps.append(
      Step(
        version: update.version, leafCount: leafCount, nodeCount: update.newNodes.count,
        replaced: update.staleNodes))
    nodesOfSteps += update.newNodes.count
  }

  /// Forgets old states as far as the bounds ask for it, but none that is needed and not written.
  /// - Returns: Whether a checkpoint is due; then call this again after it.
  mutating func forgetStates(except isNeeded: (UInt64) -> Bool) -> Bool {
    while isOver(bounds.spareNodes) {
      if isNeeded(oldest) {
        guard isOver(bounds.neededNodes) else { break }
        if checkpoint < oldest { return true }
      }
      forgetOldest()
    }
    return unwritten.nodes > bounds.unwrittenNodes || unwritten.leaves > bounds.unwrittenLeaves
      || oldest - checkpoint > bounds.unwrittenBlocks
  }

  /// Forgets only states that would have been written had anybody needed them.
  mutating func forgetStatesWhileReplaying() {
    while isOver(bounds.neededNodes) { forgetOldest() }
  }

  /// The oldest state as a checkpoint; only when one is due.
  var nextCheckpoint: Checkpoint {
    Checkpoint(heights: checkpoint + 1...oldest, version: oldestVersion, stale: stale)
  }

  /// Notes that the store has the checkpoint with these new nodes.
  mutating func didWrite(_ written: Checkpoint, _ keys: [NodeKey]) {
    for key in keys where key.nibbleCount > Self.depthKept { nodes[key] = nil }
    (checkpoint, unwritten, stale) = (written.heights.upperBound, (0, 0), [])
  }

  private func isOver(_ nodeCount: Int) -> Bool {
    nodesOfSteps > nodeCount || steps.count > Ledger.versionsKept
  }

  private mutating func forgetOldest() {
    let step = steps.removeFirst()
    (oldest, oldestVersion) = (oldest + 1, step.version)
    nodesOfSteps -= step.nodeCount
    unwritten.nodes += step.nodeCount
    unwritten.leaves += step.leafCount
    for key in step.replaced {
      nodes[key] = nil
      if key.version.rawValue > checkpoint { unwritten.nodes -= 1 } else { stale.append(key) }
    }
    // A slice keeps what was removed from it.
    if steps.startIndex > steps.count { steps = Array(steps)[...] }
  }
}
