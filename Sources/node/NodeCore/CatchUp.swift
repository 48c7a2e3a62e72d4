internal import Pacing

/// Whom a node asks for the final blocks that it misses: one peer, and another one if it is slow.
struct CatchUp {
  struct Request {
    let from: UInt64
    let peer: PeerID
    /// The height that the peer told when it was asked.
    let toldHeight: UInt64
    let sinceMs: UInt64
    /// From then on others are asked as well.
    var patience: MovingDeadline
    var deadline: MovingDeadline
    /// Nobody else tells that the blocks exist: others are asked at any time.
    var isDoubtful: Bool
    /// The answer has come and is being judged.
    var isJudged = false
  }

  private var requests: [Request] = []
  /// Who had the last good answer. Its word about its height is believed until it fails.
  private(set) var provider: PeerID?
  private var rests = Rests()
  /// The speed that large answers have had lately, in bytes a second.
  private var speed: Int = 0

  /// The longest pause of an answer that has begun to come.
  private static let silenceMs: UInt64 = 3_000
  /// After this time another peer is asked, however steadily an answer comes.
  private static let longestMs: UInt64 = 90_000
  /// A peer may be so many times slower than others were. Asking another one then wastes little.
  private static let slowness: Int = 8
  /// Below this speed another peer is asked too. A peer's line also carries its batches.
  private static let bytesPerSecondSlow: Int = MovingDeadline.slowestLine / 2
  /// Below this speed a peer has failed.
  private static let bytesPerSecondMin: Int = 1 << 10

  /// The oldest open request.
  var request: Request? { requests.first }

  func isAsked(_ peer: PeerID) -> Bool { requests.contains { $0.peer == peer } }

  /// Whether the answer to an earlier request is still coming at a good speed, or is being judged.
  func awaits(askedBeforeMs endMs: UInt64, nowMs: UInt64) -> Bool {
    requests.contains { $0.sinceMs < endMs && ($0.isJudged || !$0.patience.hasPassed(atMs: nowMs)) }
  }

  /// The first block that a peer is asked for.
  func height(askedOf peer: PeerID) -> UInt64? { requests.first { $0.peer == peer }?.from }

  /// When time alone may bring about another request.
  var dueMs: [UInt64] {
    requests.flatMap { $0.isJudged ? [] : [$0.patience.dueMs, $0.deadline.dueMs] }
      + rests.dueMs
  }

  /// The peer to ask next: those that did not fail lately take turns.
  /// - Parameters:
  ///   - peers: Heights of those that are ahead.
  ///   - patienceMs: After which time another peer is asked as well; by default only one is asked.
  ///   - isDoubtful: Whether no more than these tell that the blocks exist.
  mutating func next(
    from height: UInt64, peers: [(peer: PeerID, height: UInt64)], nowMs: UInt64,
    timeoutMs: UInt64, patienceMs: UInt64? = nil, isDoubtful: Bool = false
  ) -> PeerID? {
    for late in requests where !late.isJudged && late.deadline.hasPassed(atMs: nowMs) {
      fail(late.peer, nowMs: nowMs)
    }
    let mayAsk = requests.allSatisfy { request in
      request.isDoubtful && !isDoubtful
        || !request.isJudged && request.patience.hasPassed(atMs: nowMs)
    }
    guard mayAsk else { return nil }
    let free = peers.map(\.peer).filter { !isAsked($0) }.sorted()
    var candidates = rests.rested(free, nowMs: nowMs)
    if candidates.isEmpty, requests.isEmpty {
      candidates = rests.lastResort(free, nowMs: nowMs)
    }
    guard !candidates.isEmpty else { return nil }
    // Spread over the peers, so that no single one serves a node that starts empty.
    let chosen = candidates[Int(height / 16 % UInt64(candidates.count))]
    requests.append(
      Request(
        from: height, peer: chosen, toldHeight: peers.first { $0.peer == chosen }?.height ?? 0,
        sinceMs: nowMs, patience: MovingDeadline(dueMs: nowMs + (patienceMs ?? timeoutMs)),
        deadline: MovingDeadline(dueMs: nowMs + timeoutMs), isDoubtful: isDoubtful))
    return chosen
  }

  /// Ends the doubt about peers that were merely the first to tell of a height.
  mutating func confirm(height: UInt64) {
    for index in requests.indices where requests[index].toldHeight <= height {
      requests[index].isDoubtful = false
    }
  }

  /// Bytes of a peer's answer have come. The open requests share this node's line.
  mutating func arrived(_ byteCount: Int, from peer: PeerID, nowMs: UInt64) {
    guard let index = requests.firstIndex(where: { $0.peer == peer }) else { return }
    var request = requests[index]
    // An answer that ends within seconds is not worth a copy, however fast others were.
    let isYoung = nowMs < request.sinceMs + Self.silenceMs
    let compared = isYoung ? 0 : speed / Self.slowness
    let expected = max(Self.bytesPerSecondSlow, compared) / requests.count
    request.patience.credit(
      byteCount, bytesPerSecond: expected, silenceMs: Self.silenceMs, nowMs: nowMs)
    request.patience.limit(toMs: request.sinceMs + Self.longestMs * UInt64(requests.count))
    request.deadline.credit(
      byteCount, bytesPerSecond: Self.bytesPerSecondMin,
      silenceMs: NodeCore.Bound.catchUpTimeoutMs, nowMs: nowMs)
    request.isDoubtful = false
    requests[index] = request
  }

  /// Whether an answer is one that was asked for; then it is judged.
  mutating func isExpected(from peer: PeerID, byteCount: Int = 0, nowMs: UInt64 = 0) -> Bool {
    guard let index = requests.firstIndex(where: { $0.peer == peer && !$0.isJudged }) else {
      return false
    }
    requests[index].isJudged = true
    if byteCount >= NodeCore.Bound.largeBytes {
      let tookMs = max(1, nowMs - requests[index].sinceMs)
      speed = max(speed / 2, byteCount * 1_000 / Int(tookMs))
    }
    return true
  }

  /// The peer had a good answer. Others that were asked still have to give theirs.
  mutating func succeed(_ peer: PeerID) {
    requests.removeAll { $0.peer == peer }
    provider = peer
    rests.succeed(peer)
  }

  /// The peer's answer has come, and is not needed.
  mutating func forget(_ peer: PeerID) { requests.removeAll { $0.peer == peer } }

  /// Nothing is missing any more.
  mutating func succeed() { requests = [] }

  /// A peer that was asked had no good answer: it rests, each time for twice as long.
  mutating func fail(_ peer: PeerID, _ failure: Rests.Failure = .answer, nowMs: UInt64) {
    guard let index = requests.firstIndex(where: { $0.peer == peer }) else { return }
    requests.remove(at: index)
    if provider == peer { provider = nil }
    rests.fail(peer, failure, nowMs: nowMs)
  }
}
