internal import LedgerModel
internal import LedgerStore
internal import Pacing

/// How a node without blocks takes over the newest state: from whom it asks what (N10).
struct Joining {
  private struct Request {
    /// Of the index; empty if the peer was asked for a state.
    let place: [UInt8]
    /// From then on another peer is asked for the same.
    var patience: MovingDeadline
    var deadline: MovingDeadline
    let sinceMs: UInt64
    /// The answer has come and is being judged.
    var isJudged = false
  }

  /// What is taken over; `nil` while peers are asked for a state.
  private(set) var snapshot: Snapshot?
  private var requests: [PeerID: Request] = [:]
  private var rests = Rests()
  /// Peers that had no such state when they were asked last.
  private(set) var without: Set<PeerID> = []
  /// Whether each peer that answered has ever had this state.
  private var hadState: [PeerID: Bool] = [:]
  /// Who offered it, if that was in this life of the process.
  private var offerer: PeerID?
  private(set) var partsTaken = 0
  /// When the last one was taken, or this began to wait for one.
  private var takenAtMs: UInt64?
  /// Everything has come and is being put together.
  var isEnding = false

  init(_ snapshot: Snapshot? = nil) {
    self.snapshot = snapshot
  }

  /// Places that somebody was asked for a short time ago: others are asked for different ones.
  func placesAsked(nowMs: UInt64) -> Set<[UInt8]> {
    Set(requests.values.filter { $0.isJudged || !$0.patience.hasPassed(atMs: nowMs) }.map(\.place))
  }

  /// Whether an answer is being judged, and written if it is good.
  var isJudging: Bool { requests.values.contains(where: \.isJudged) }

  /// After this time another peer is asked for the same.
  private static let patienceMs: UInt64 = 5_000
  /// After this time a peer counts as silent.
  private static let timeoutMs: UInt64 = 30_000
  /// On a slow line, more parts at once would each take longer than a peer keeps the state.
  private static let requestsMax: Int = 6

  /// Those of `peers` that may be asked now.
  mutating func free(_ peers: [PeerID], nowMs: UInt64) -> [PeerID] {
    for (peer, request) in requests
    where !request.isJudged && request.deadline.hasPassed(atMs: nowMs) {
      fail(peer, nowMs: nowMs)
    }
    let free = peers.filter { requests[$0] == nil }.sorted()
    let rested = rests.rested(free, nowMs: nowMs)
    if rested.isEmpty, requests.isEmpty { return rests.lastResort(free, nowMs: nowMs) }
    let awaited = requests.values.count { !$0.patience.hasPassed(atMs: nowMs) }
    return Array(rested.prefix(max(0, Self.requestsMax - awaited)))
  }

  mutating func ask(_ peer: PeerID, for place: [UInt8], nowMs: UInt64) {
    requests[peer] = Request(
      place: place, patience: MovingDeadline(dueMs: nowMs + Self.patienceMs),
      deadline: MovingDeadline(dueMs: nowMs + Self.timeoutMs), sinceMs: nowMs)
  }

  /// Bytes of a peer's answer have come. The open requests share this node's line.
  mutating func arrived(_ byteCount: Int, from peer: PeerID, nowMs: UInt64) {
    guard var request = requests[peer] else { return }
    let expected = MovingDeadline.slowestLine / requests.count
    request.patience.credit(
      byteCount, bytesPerSecond: expected, silenceMs: Self.patienceMs, nowMs: nowMs)
    // Another peer must be asked before all have given the state up.
    request.patience.limit(toMs: request.sinceMs + NodeCore.Bound.lendingRestMs * 3 / 4)
    request.deadline.credit(
      byteCount, bytesPerSecond: expected, silenceMs: Self.timeoutMs, nowMs: nowMs)
    requests[peer] = request
  }

  /// The place that a peer was asked for, if its answer is one to that; then it is judged. Others
  /// come late.
  mutating func isExpected(isPart: Bool, from peer: PeerID) -> [UInt8]? {
    guard let request = requests[peer], !request.isJudged, isPart != request.place.isEmpty
    else { return nil }
    if snapshot == nil, isJudging {
      // One state is enough.
      requests[peer] = nil
      return nil
    }
    requests[peer]?.isJudged = true
    return request.place
  }

  mutating func begin(_ snapshot: Snapshot, from peer: PeerID, nowMs: UInt64) {
    self.snapshot = snapshot
    requests = [:]
    (hadState, offerer) = ([:], peer)
    take(from: peer, nowMs: nowMs)
    partsTaken = 0
  }

  /// Whether no part has come for so long that those who had the state have given it up.
  mutating func isStuck(nowMs: UInt64) -> Bool {
    let since = takenAtMs ?? nowMs
    takenAtMs = since
    return snapshot != nil && nowMs >= since + NodeCore.Bound.lendingRestMs
  }

  /// Gives up a state that more than `most` of the validators never had. One of them is honest, so
  /// those who do have it may all be liars, who would give it as slowly as they like. The others
  /// keep their next states (09-storage.md, L13), and are asked first.
  mutating func leaveIfRare(among validators: [PeerID], most: Int, nowMs: UInt64) {
    let lacking = validators.filter { hadState[$0] == false }
    guard snapshot != nil, !isJudging, lacking.count > most else { return }
    for peer in lacking { rests.succeed(peer) }
    if let offerer { rests.fail(offerer, .answer, nowMs: nowMs) }
    beginAgain()
  }

  /// Looks for another state: nobody has this one any more.
  mutating func beginAgain() {
    snapshot = nil
    requests = [:]
    without = []
    (hadState, offerer, takenAtMs) = ([:], nil, nil)
  }

  mutating func take(from peer: PeerID, nowMs: UInt64) {
    takenAtMs = nowMs
    requests[peer] = nil
    rests.succeed(peer)
    without = []
    hadState[peer] = true
    partsTaken += 1
  }

  /// A peer had no good answer: it rests, each time for twice as long.
  mutating func fail(_ peer: PeerID, _ failure: Rests.Failure = .answer, nowMs: UInt64) {
    guard requests.removeValue(forKey: peer) != nil else { return }
    rests.fail(peer, failure, nowMs: nowMs)
  }

  /// The link to a peer has ended; an answer that it gave is judged all the same.
  mutating func lose(_ peer: PeerID, nowMs: UInt64) {
    if requests[peer]?.isJudged == false { fail(peer, .link, nowMs: nowMs) }
  }

  /// A peer does not have the state, which may be nobody's fault.
  mutating func lacks(_ peer: PeerID, nowMs: UInt64) {
    fail(peer, nowMs: nowMs)
    without.insert(peer)
    if hadState[peer] == nil { hadState[peer] = false }
  }

  /// When time alone may bring about another request.
  var dueMs: [UInt64] {
    requests.values.filter { !$0.isJudged }
      .flatMap { [$0.patience.dueMs, $0.deadline.dueMs] } + rests.dueMs
  }

  var words: String {
    guard let snapshot else { return "asks for the newest state" }
    return "takes over the state of height \(snapshot.executed.height): \(partsTaken) parts so far"
  }
}
