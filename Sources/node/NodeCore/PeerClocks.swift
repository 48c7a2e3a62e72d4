/// How long messages take, and how far apart the clocks of nodes are.
///
/// A node asks each peer for the time once a status round and measures with its own steady clock. A
/// peer may answer late, so that it looks slow, or tell a wrong time. What follows is therefore
/// taken from the value that a quorum, or more than `f`, agree on.
struct PeerClocks {
  private struct Reading {
    /// The newest question.
    var askedAtMs: UInt64 = 0
    /// The oldest question without an answer: a peer that is silent gets slower and slower.
    var openSinceMs: UInt64?
    var roundTripMs: UInt64?
    /// The peer's time of day less this node's.
    var aheadMs: Int64?
  }

  private var readings: [PeerID: Reading] = [:]
  /// Δ at most this many times as long as configured: a wait must end some day.
  private static let longestFactor = 32

  /// After a longer round trip, only a difference that no delay explains is believed.
  private static let quickMs: UInt64 = 1_000

  mutating func ask(_ peer: PeerID, atMs now: UInt64) {
    var reading = readings[peer] ?? Reading()
    reading.askedAtMs = now
    reading.openSinceMs = reading.openSinceMs ?? now
    readings[peer] = reading
  }

  /// Takes an answer, if it is to a question that has none yet.
  mutating func answered(_ peer: PeerID, askedMs: UInt64, wallMs: UInt64, at now: Moment) {
    guard var reading = readings[peer], let open = reading.openSinceMs,
      open <= askedMs, askedMs <= reading.askedAtMs
    else { return }
    let roundTrip = now.steadyMs - min(now.steadyMs, askedMs)
    reading.roundTripMs = roundTrip
    reading.openSinceMs = askedMs == reading.askedAtMs ? nil : askedMs + 1
    // The peer read its clock at some time within the round trip.
    let leastMs = Int64(clamping: wallMs) - Int64(clamping: now.wallMs)
    let isQuick = roundTrip <= Self.quickMs
    let sinceReadMs = isQuick ? roundTrip / 2 : min(roundTrip, UInt64(clamping: -leastMs))
    reading.aheadMs = leastMs + Int64(clamping: sinceReadMs)
    readings[peer] = reading
  }

  mutating func forget(_ peer: PeerID) { readings[peer] = nil }

  func roundTripMs(_ peer: PeerID) -> UInt64? { readings[peer]?.roundTripMs }

  func aheadMs(_ peer: PeerID) -> Int64? { readings[peer]?.aheadMs }

  /// Δ for now: as configured, doubled until messages from a quorum arrive in it.
  /// - Parameters:
  ///   - others: The other validators.
  ///   - needed: How many of them make a quorum with this node.
  func networkDelayMs(configured: Int, others: [PeerID], needed: Int, nowMs: UInt64) -> Int {
    let roundTrips = others.compactMap { peer -> UInt64? in
      guard let reading = readings[peer] else { return nil }
      let open = reading.openSinceMs.map { nowMs - min(nowMs, $0) }
      return [reading.roundTripMs, open].compactMap { $0 }.max()
    }.sorted()
    guard needed > 0, let slowest = roundTrips.prefix(needed).last else { return configured }
    // One way, and a quarter more.
    let wanted = Int(clamping: slowest / 2 + slowest / 8)
    var delay = configured
    while delay < wanted, delay < Self.longestFactor * configured { delay *= 2 }
    return delay
  }

  /// How far this node's clock is behind those of more than `maxFaulty` others; below 0: ahead.
  func behindMs(others: [PeerID], maxFaulty: Int) -> Int64 {
    let ahead = others.compactMap { readings[$0]?.aheadMs }.sorted()
    guard ahead.count > maxFaulty else { return 0 }
    let (low, high) = (ahead[maxFaulty], ahead[ahead.count - 1 - maxFaulty])
    return high > 0 ? high : min(0, low)
  }
}
