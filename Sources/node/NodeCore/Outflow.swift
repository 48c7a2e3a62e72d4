internal import Cryptography
internal import LedgerModel

/// This node's own batches on their way to the validators (N12).
struct Outflow {
  private struct Leaving {
    let byteCount: Int
    /// Those for whom it still waits in a link's queue.
    var peers: Set<PeerID>
  }

  private struct Repeat {
    var sinceMs: UInt64
    var restMs: UInt64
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

  /// Whether to send a batch again that is not ordered; each time waits twice as long. A large one
  /// waits as long as it took to leave, and until the chain has made a block without it: a copy
  /// helps no chain that stands.
  mutating func isDueAgain(
    _ batch: HeldBatches.Held, isSpread: Bool, lastBlockMs: UInt64, nowMs: UInt64
  ) -> Bool {
    let digest = batch.batch.batch.digest
    var last = repeats[digest] ?? Repeat(sinceMs: batch.sinceMs, restMs: NodeCore.Bound.resendMs)
    defer { repeats[digest] = last }
    let ageMs = nowMs - batch.sinceMs
    // The slowest validator is waited for too, but it may never read.
    let isOnItsWay = batch.isLarge && leaving[digest] != nil && ageMs < Self.restMsMax
    if !isSpread || isOnItsWay {
      last.sinceMs = nowMs
      if batch.isLarge { last.restMs = max(last.restMs, min(ageMs, Self.restMsMax)) }
    }
    guard (batch.isLarge ? lastBlockMs : nowMs) >= last.sinceMs + last.restMs else { return false }
    last = Repeat(sinceMs: nowMs, restMs: min(2 * last.restMs, Self.restMsMax))
    return true
  }

  mutating func forgetRepeats(except isHeld: (Digest) -> Bool) {
    repeats = repeats.filter { isHeld($0.key) }
  }
}
