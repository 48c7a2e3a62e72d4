/// Which peers lack the block that a node needs next, and whether another may still have it (N10).
///
/// Without a peer that has the history, a snapshot loses it, so no single answer decides on one.
struct BlockSearch {
  /// A peer's answers without the block, which it has executed by its own word.
  private struct Lack {
    let firstMs: UInt64
    var latestMs: UInt64
  }

  /// The part of the patience for which a peer must repeat its answer. An honest peer also answers
  /// without a block while no certificate proves that block yet.
  private static let confirmationsPerPatience: UInt64 = 60

  /// How long peers that are away or silent are waited for.
  private let patienceMs: UInt64
  /// The block that `lacks` is about.
  private var height: UInt64 = 0
  private var lacks: [PeerID: Lack] = [:]
  /// The executed height that each peer first reported to this node while it had no blocks.
  private var firstHeights: [PeerID: UInt64] = [:]
  /// Since when enough peers lack the first block.
  private var waitingSinceMs: UInt64?
  /// The linked peers that have given the first block, and when the first of them did.
  private(set) var holders: Set<PeerID> = []
  private(set) var firstHolderMs: UInt64 = 0
  /// No peer had a snapshot to give.
  private(set) var isWithoutSnapshots: Bool = false

  init(patienceMs: UInt64) { self.patienceMs = patienceMs }

  /// The peers that have reported to this node while it had no blocks.
  var heardPeers: Set<PeerID> { Set(firstHeights.keys) }

  mutating func hear(_ peer: PeerID, executedHeight: UInt64) {
    if firstHeights[peer] == nil { firstHeights[peer] = executedHeight }
  }

  /// Whether a peer has executed further blocks since it first reported.
  func hasAdvanced(_ peer: PeerID, to executedHeight: UInt64) -> Bool {
    executedHeight > firstHeights[peer] ?? executedHeight
  }

  mutating func noteLack(of block: UInt64, at peer: PeerID, nowMs: UInt64) {
    if block != height { forgetLacks() }
    height = block
    lacks[peer, default: Lack(firstMs: nowMs, latestMs: nowMs)].latestMs = nowMs
  }

  /// A peer that comes back may have been restored from a backup, so its answers count no more.
  mutating func lose(_ peer: PeerID) {
    lacks[peer] = nil
    holders.remove(peer)
  }

  mutating func noteHolder(_ peer: PeerID, nowMs: UInt64) {
    if holders.isEmpty { firstHolderMs = nowMs }
    holders.insert(peer)
  }

  /// Nobody has a snapshot to give, so the search for blocks begins again.
  mutating func goWithoutSnapshots() {
    isWithoutSnapshots = true
    forgetLacks()
  }

  private mutating func forgetLacks() {
    lacks = [:]
    waitingSinceMs = nil
  }

  /// Whether any peer has answered without this block.
  func isMissed(_ block: UInt64) -> Bool { block == height && !lacks.isEmpty }

  /// The peers that have answered without this block for long enough to be believed.
  func peers(lacking block: UInt64) -> Set<PeerID> {
    guard block == height else { return [] }
    let confirmationMs = patienceMs / Self.confirmationsPerPatience
    return Set(lacks.filter { $0.value.latestMs > $0.value.firstMs + confirmationMs }.keys)
  }

  /// Whether to give up the first block: no peer is left that may have it, or those that are left
  /// have been waited for long enough.
  /// - Parameters:
  ///   - undecided: The peers that may have it.
  ///   - witnesses: How many peers must lack it before the wait for the others begins.
  mutating func isInVain(undecided: Set<PeerID>, witnesses: Int, nowMs: UInt64) -> Bool {
    let lacking = peers(lacking: 1)
    if !lacking.isEmpty, undecided.isEmpty { return true }
    waitingSinceMs = lacking.count >= witnesses ? waitingSinceMs ?? nowMs : nil
    return remainingMs(nowMs: nowMs) == 0
  }

  /// The rest of the wait for the first block; `nil` before that wait begins.
  func remainingMs(nowMs: UInt64) -> UInt64? {
    waitingSinceMs.map { sinceMs in
      let endMs = sinceMs + patienceMs
      return endMs - min(endMs, nowMs)
    }
  }
}
