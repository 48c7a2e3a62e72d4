internal import Cryptography
internal import LedgerModel

/// This node's own batches on their way to the validators (N12).
struct Outflow {
  private struct Leaving {
    let byteCount: Int
    /// Those for whom it still waits in a link's queue.
    var peers: Set<PeerID>
  }

  /// How far the chain has come, as this node knows it.
  struct Chain {
    let lastBlockMs: UInt64
    let height: UInt64
    /// The height that its peers tell.
    let toldHeight: UInt64
  }

  private struct Repeat {
    var sinceMs: UInt64
    let restMs: UInt64
    /// Whether the chain has made a block since the batch left.
    var hasBegun: Bool = false
    /// The peers' height when the rest was over. Any block up to it may have the batch.
    var awaitedHeight: UInt64?

    /// Whether the chain has made blocks without the batch for the whole rest. A copy helps no
    /// chain that stands.
    mutating func isPassedOver(on chain: Chain) -> Bool {
      if !hasBegun, chain.lastBlockMs > sinceMs {
        sinceMs = chain.lastBlockMs
        hasBegun = true
      }
      guard chain.lastBlockMs >= sinceMs + restMs else { return false }
      let height = awaitedHeight ?? chain.toldHeight
      awaitedHeight = height
      return chain.height >= height
    }
  }

  private static let restMsMax: UInt64 = 8 * NodeCore.Bound.resendMs

  private var leaving: [Digest: Leaving] = [:]
  private var repeats: [Digest: Repeat] = [:]
  /// The bytes that were sent since a batch was last followed.
  private var unfollowedBytes: Int = 0

  /// Whether a batch that is sent now is followed until it has left. Small ones are followed only
  /// behind others, and now and then: that shows a line that is full of them.
  mutating func follows(_ digest: Digest, byteCount: Int, to peers: [PeerID]) -> Bool {
    unfollowedBytes += byteCount
    guard unfollowedBytes >= NodeCore.Bound.largeBytes || !leaving.isEmpty else { return false }
    unfollowedBytes = 0
    leaving[digest, default: Leaving(byteCount: byteCount, peers: [])].peers.formUnion(peers)
    return true
  }

  mutating func left(_ digest: Digest, for peer: PeerID) {
    leaving[digest]?.peers.remove(peer)
    if leaving[digest]?.peers.isEmpty == true { leaving[digest] = nil }
  }

  mutating func lose(_ peer: PeerID) {
    for digest in leaving.keys { left(digest, for: peer) }
  }

  func isLeaving(_ digest: Digest, for peer: PeerID) -> Bool {
    leaving[digest]?.peers.contains(peer) ?? false
  }

  /// The sizes of the batches that still wait for more than `spare` validators.
  func unspread(spare: @autoclosure () -> Int) -> [Digest: Int] {
    guard !leaving.isEmpty else { return [:] }
    let spare = spare()
    return leaving.filter { $0.value.peers.count > spare }.mapValues(\.byteCount)
  }

  /// Whether to send a batch again that is not ordered; each time waits twice as long.
  mutating func isDueAgain(
    _ batch: HeldBatches.Held, isSpread: Bool, on chain: Chain, nowMs: UInt64
  ) -> Bool {
    let digest = batch.batch.batch.digest
    var last = repeats[digest] ?? Repeat(sinceMs: batch.sinceMs, restMs: NodeCore.Bound.resendMs)
    defer { repeats[digest] = last }
    let ageMs = min(nowMs - batch.sinceMs, Self.restMsMax)
    // The slowest validator is waited for too, but it may never read.
    let isLeaving = batch.isLarge && leaving[digest] != nil && ageMs < Self.restMsMax
    guard isSpread, !isLeaving else {
      // A large batch waits as long as it took to leave.
      last = Repeat(sinceMs: nowMs, restMs: max(last.restMs, batch.isLarge ? ageMs : 0))
      return false
    }
    let isDue = batch.isLarge ? last.isPassedOver(on: chain) : nowMs >= last.sinceMs + last.restMs
    if isDue { last = Repeat(sinceMs: nowMs, restMs: min(2 * last.restMs, Self.restMsMax)) }
    return isDue
  }

  mutating func forgetRepeats(except isHeld: (Digest) -> Bool) {
    repeats = repeats.filter { isHeld($0.key) }
  }
}
