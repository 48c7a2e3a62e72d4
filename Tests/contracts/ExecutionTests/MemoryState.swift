import Cryptography
import LedgerModel

/// The state as a dictionary, in place of the node's database.
struct MemoryState: StateView {
  /// A result that does not follow from this state.
  struct NotSuccessor: Error { let asset: AssetID }

  private(set) var assets: [Digest: AssetState] = [:]
  private var submissions: [Submission: Digest] = [:]

  func assets(_ indexKeys: [Digest]) -> [AssetState?] { indexKeys.map { assets[$0] } }

  func transaction(_ submission: Submission) -> Digest? { submissions[submission] }

  mutating func apply(_ result: BlockResult) throws {
    for update in result.updates {
      guard update.before == assets[update.indexKey] else {
        throw NotSuccessor(asset: update.asset)
      }
      assets[update.indexKey] = update.after
    }
    for executed in result.transactions { submissions[executed.submission] = executed.id }
  }

  /// The same state in a dictionary that was filled in another order and has another capacity.
  func reordered() -> Self {
    var copy = self
    copy.assets = [:]
    copy.assets.reserveCapacity(16 * assets.count)
    for (key, state) in assets.sorted(by: { $1.key < $0.key }) { copy.assets[key] = state }
    return copy
  }

  /// Takes a value as a call left it, without trail and digests.
  mutating func put(_ value: AssetValue, at key: Digest) {
    let leaf = AssetLeaf(
      sequence: value.eventCount - 1, head: .zero, valueDigest: .zero, position: 0)
    assets[key] = AssetState(leaf: leaf, value: value.value, closed: value.closed)
  }

  /// Puts a value in place without an event, for states that would take too many blocks to reach.
  mutating func forge(_ key: Digest, value: [UInt8]) {
    guard let before = assets[key] else { return }
    assets[key] = AssetState(leaf: before.leaf, value: value, closed: before.closed)
  }
}
