internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Synchronization

/// The state after the newest executed block, some of which is not on disk yet.
///
/// While one thread writes a block, another executes the next one: it sees what the first is
/// writing through this view. Nothing of it is acknowledged or proven before it is written.
final class PendingState: StateView {
  /// A block that is not written yet.
  private struct Block {
    let result: BlockResult
    /// Its transactions, by the index keys of their submissions.
    let transactions: [Digest: Digest]

    init(_ result: BlockResult) {
      self.result = result
      let executed = result.transactions.map { ($0.submission.indexKey, $0.id) }
      transactions = Dictionary(executed) { first, _ in first }
    }
  }

  private let ledger: Ledger
  /// Newest first; the driver keeps them few.
  private let blocks = Mutex<[Block]>([])

  init(_ ledger: Ledger) {
    self.ledger = ledger
  }

  /// Size of the operation log after the newest executed block.
  var logSize: UInt64 { blocks.withLock { $0.first?.result.logSize } ?? ledger.executed.logSize }

  func assets(_ indexKeys: [Digest]) throws(StateFault) -> [AssetState?] {
    // Looked up before the store: a block that is written meanwhile is then in one of the two.
    var states = [AssetState?](repeating: nil, count: indexKeys.count)
    var missing = Array(indexKeys.indices)
    for block in blocks.withLock({ $0 }) {
      missing.removeAll { place in
        guard let state = block.result.assets.state(of: indexKeys[place]) else { return false }
        states[place] = state
        return true
      }
    }
    for (place, state) in zip(missing, try ledger.assets(missing.map { indexKeys[$0] })) {
      states[place] = state
    }
    return states
  }

  func transaction(_ submission: Submission) throws(StateFault) -> Digest? {
    for block in blocks.withLock({ $0 }) {
      if let id = block.transactions[submission.indexKey] { return id }
    }
    return try ledger.transaction(submission)
  }

  /// Adds the block that was just executed.
  func add(_ result: BlockResult) {
    let block = Block(result)
    blocks.withLock { $0.insert(block, at: 0) }
  }

  /// Drops the oldest block, now that it is written.
  func removeOldest() { _ = blocks.withLock { $0.removeLast() } }
}
