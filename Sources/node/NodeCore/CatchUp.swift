/// Whom a node asks for the final blocks that it misses: one peer, and another one if it is slow.
struct CatchUp {
  struct Request {
    let from: UInt64
    let peer: PeerID
    /// From then on others are asked as well.
    let patienceMs: UInt64
    let deadlineMs: UInt64
    /// Nobody else tells that the blocks exist: others are asked at any time.
    let isDoubtful: Bool
    /// The answer has come and is being judged.
    var isJudged = false
  }

  private var requests: [Request] = []
  /// Who had the last good answer. Its word about its height is believed until it fails.
  private(set) var provider: PeerID?
  private var rests = Rests()

  /// The oldest open request.
  var request: Request? { requests.first }

  func isAsked(_ peer: PeerID) -> Bool { requests.contains { $0.peer == peer } }

  /// The first block that a peer is asked for.
  func height(askedOf peer: PeerID) -> UInt64? { requests.first { $0.peer == peer }?.from }

  /// When time alone may bring about another request.
  var dueMs: [UInt64] {
    requests.flatMap { $0.isJudged ? [] : [$0.patienceMs, $0.deadlineMs] }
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
    for late in requests where !late.isJudged && late.deadlineMs <= nowMs {
      fail(late.peer, nowMs: nowMs)
    }
    let mayAsk = requests.allSatisfy { request in
      request.isDoubtful && !isDoubtful || !request.isJudged && request.patienceMs <= nowMs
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
        from: height, peer: chosen, patienceMs: nowMs + (patienceMs ?? timeoutMs),
        deadlineMs: nowMs + timeoutMs, isDoubtful: isDoubtful))
    return chosen
  }

  /// Whether an answer is one that was asked for; then it is judged.
  mutating func isExpected(from peer: PeerID) -> Bool {
    guard let index = requests.firstIndex(where: { $0.peer == peer && !$0.isJudged }) else {
      return false
    }
    requests[index].isJudged = true
    return true
  }

  /// The peer had a good answer. Others that were asked still have to give theirs.
  mutating func succeed(_ peer: PeerID) {
    requests.removeAll { $0.peer == peer }
    provider = peer
    rests.succeed(peer)
  }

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
