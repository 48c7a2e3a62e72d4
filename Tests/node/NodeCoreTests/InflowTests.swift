import Testing

@testable import NodeCore

@Suite("A node that has asked for a copy of a batch waits for it to show (N12)")
struct InflowTests {
  private let author = PeerID(key: [1])
  private let leader = PeerID(key: [2])
  private let askedAtMs: UInt64 = 10_000

  /// Whether the node still waits, at some times after it has asked the leader.
  private func waits(_ inflow: Inflow, afterMs delays: [UInt64]) -> [Bool] {
    var inflow = inflow
    inflow.askForCopy(of: leader, nowMs: askedAtMs)
    return delays.map { inflow.isWorthWaiting(hurriedMs: nil, nowMs: askedAtMs + $0) }
  }

  @Test("After a large batch has stalled, the next peer is asked a second later")
  func stalled() {
    var inflow = Inflow()
    inflow.arrived(8_192, from: author, receivers: 30, nowMs: 0)
    let waitsForAuthor = inflow.isWorthWaiting(hurriedMs: nil, nowMs: askedAtMs)
    #expect(!waitsForAuthor)
    #expect(waits(inflow, afterMs: [300, 999, 1_000]) == [true, true, false])
  }

  @Test("Without a sign of a large batch, nothing holds the next request back")
  func small() {
    #expect(waits(Inflow(), afterMs: [300]) == [false])
  }
}
