import Testing

@testable import NodeCore

/// Three others, of which two make a quorum with this node.
@Suite("Clocks of peers")
struct PeerClocksTests {
  private let others = (0..<3).map { PeerID(key: [UInt8](repeating: $0, count: 32)) }

  /// Asks all at 1,000 ms; each answers after its round trip, with its clock ahead by so much.
  private func measured(_ roundTrips: [UInt64?], ahead: [Int64] = [0, 0, 0]) -> PeerClocks {
    var clocks = PeerClocks()
    for peer in others { clocks.ask(peer, atMs: 1_000) }
    for (index, peer) in others.enumerated() {
      guard let roundTrip = roundTrips[index] else { continue }
      let wall = UInt64(Int64(5_000_000 + roundTrip / 2) + ahead[index])
      clocks.answered(
        peer, askedMs: 1_000, wallMs: wall,
        at: Moment(wallMs: 5_000_000 + roundTrip, steadyMs: 1_000 + roundTrip))
    }
    return clocks
  }

  private func delay(_ clocks: PeerClocks, nowMs: UInt64 = 3_000) -> Int {
    clocks.networkDelayMs(configured: 500, others: others, needed: 2, nowMs: nowMs)
  }

  @Test("In a quick network Δ is as configured; a slow quorum makes it longer, one slow peer not")
  func followsQuorum() {
    #expect(delay(measured([2, 4, 3])) == 500)
    #expect(delay(measured([2, 4, 1_900])) == 500)
    #expect(delay(measured([2, 1_400, 1_400])) == 1_000)
  }

  @Test("A peer that does not answer gets slower and slower, up to a bound")
  func countsSilence() {
    let clocks = measured([2, nil, nil])
    #expect(delay(clocks, nowMs: 1_100) == 500)
    #expect(delay(clocks, nowMs: 3_000) == 2_000)
    #expect(delay(clocks, nowMs: 100_000_000) == 16_000)
  }

  @Test("An answer to a question that was not asked, or was answered, changes nothing")
  func ignoresInventions() {
    var clocks = measured([2, 2, 2])
    for asked in [0, 999, 1_000, 1_001, .max] as [UInt64] {
      clocks.answered(
        others[0], askedMs: asked, wallMs: .max, at: Moment(wallMs: 0, steadyMs: 90_000))
    }
    #expect(delay(clocks) == 500)
    #expect(clocks.aheadMs(others[0]) == 0)
  }

  @Test("One wrong clock among the others is theirs; if more than f differ, it is this node's")
  func findsOwnFault() {
    #expect(
      measured([2, 2, 2], ahead: [60_000, 0, 0]).behindMs(others: others, maxFaulty: 1) == 0)
    let behind = measured([2, 2, 2], ahead: [60_000, 59_000, 61_000])
    #expect(behind.behindMs(others: others, maxFaulty: 1) == 60_000)
    let ahead = measured([2, 2, 2], ahead: [-60_000, -59_000, 0])
    #expect(ahead.behindMs(others: others, maxFaulty: 1) == -59_000)
  }

  @Test("A slow answer is no wrong clock, and a wrong clock shows through a slow answer")
  func slowAnswer() {
    let peer = PeerID(key: [1])
    // It read its clock 500 ms after the question, and the answer took 7.5 s more.
    let expectedMs: [Int64: Int64] = [0: 0, 60_000: 52_500, -60_000: -59_500]
    for (errorMs, aheadMs) in expectedMs {
      var clocks = PeerClocks()
      clocks.ask(peer, atMs: 1_000)
      clocks.answered(
        peer, askedMs: 1_000, wallMs: UInt64(101_500 + errorMs),
        at: Moment(wallMs: 109_000, steadyMs: 9_000))
      #expect(clocks.aheadMs(peer) == aheadMs)
    }
  }
}
