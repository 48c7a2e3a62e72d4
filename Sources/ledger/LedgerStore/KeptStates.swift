internal import Cryptography
internal import LedgerModel
internal import PagedIndex

/// The index after one block. It stays readable for as long as this value lives.
struct IndexState: Sendable {
  let executed: ExecutedState
  let version: PagedIndex.Version
  /// Leaves that were set since the index was loaded or built.
  let leaves: Int

  var height: UInt64 { executed.height }
}

/// The states of the index that proofs and joining nodes may ask for (L13).
struct KeptStates {
  /// Each can keep a whole trie in memory.
  private static let offersMax: Int = 8

  private let bounds: IndexBounds
  /// Without gaps, up to the newest.
  private var recent: [IndexState]
  /// The height of the state that the newest certified header commits to.
  private var proven: UInt64
  /// Offered to nodes that join, which may ask for them soon. Oldest first.
  private var offered: [IndexState] = []
  /// Being given to such nodes.
  private var lent: [IndexState] = []
  /// The value of `proven` when such a node last asked for a state that was gone.
  private var missed: UInt64?

  /// - Parameter provable: From the proven state to the newest.
  init(_ provable: [IndexState] = [], bounds: IndexBounds) {
    (recent, proven, self.bounds) = (provable, provable.first?.height ?? 0, bounds)
  }

  var newest: IndexState? { recent.last }
  var provable: [IndexState] { Array(recent(from: proven)) }

  subscript(height: UInt64) -> IndexState? {
    if let state = recent(from: height).first, state.height == height { return state }
    return (offered + lent).first { $0.height == height }
  }

  mutating func add(_ state: IndexState) { recent.append(state) }

  /// Lets go of the states that nobody needs any more.
  mutating func advance(proven height: UInt64) {
    proven = max(proven, height)
    let limit = proven - min(proven, Ledger.versionsKept)
    offered.removeAll { $0.height < limit }
    if missed ?? limit < limit { missed = nil }
    let spare = missed == nil ? bounds.spareLeaves : bounds.leavesWhileJoining
    while let oldest = recent.first, let newest, oldest.height < proven,
      oldest.height < limit || newest.leaves - oldest.leaves > spare
    {
      recent.removeFirst()
    }
  }

  mutating func offer(_ state: IndexState) {
    guard offered.last?.height != state.height else { return }
    offered = offered.suffix(Self.offersMax - 1) + [state]
  }

  mutating func lend(_ heights: Set<UInt64>) { lent = heights.compactMap { self[$0] } }

  mutating func expectJoining() { missed = proven }

  private func recent(from height: UInt64) -> ArraySlice<IndexState> {
    recent.dropFirst(Int(clamping: height - min(height, recent.first?.height ?? 0)))
  }
}
