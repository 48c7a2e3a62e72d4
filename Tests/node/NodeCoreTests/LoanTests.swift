import LedgerModel
import Testing

@testable import NodeCore

/// States that are kept because peers take them over (N10).
struct LoanTests {
  private func node() throws -> RepairingNode {
    var node = try RepairingNode(resetTo: 8)
    for peer in 2...4 as ClosedRange<UInt8> { try node.link(peer, height: 8) }
    return node
  }

  @Test("A peer that asks for one state after the other has one kept, and others have theirs")
  func oneForEach() throws {
    var node = try node()
    for height in 1...8 as ClosedRange<UInt64> {
      try node.handle(
        .message(.snapshotRequest(height: height, place: [0]), from: RepairingNode.peer(2)))
    }
    try node.handle(
      .message(.snapshotRequest(height: 7, place: [0]), from: RepairingNode.peer(3)))
    #expect(
      try node.core.loans.mapValues(\.height)
        == [RepairingNode.peer(2): 4, RepairingNode.peer(3): 7])
  }

  @Test("No state is kept that nobody has reached, nor any for hours on end")
  func bounded() throws {
    var node = try node()
    let peer = try RepairingNode.peer(2)
    for height in [9, UInt64.max] {
      try node.handle(.message(.snapshotRequest(height: height, place: [0]), from: peer))
    }
    #expect(node.core.loans.isEmpty)
    try node.handle(.message(.snapshotRequest(height: 8, place: [0]), from: peer))
    #expect(node.core.loans[peer]?.lasts(atMs: 3_600_000) == true)
    #expect(node.core.loans[peer]?.lasts(atMs: 7 * 3_600_000) == false)
  }

  @Test("A large state is kept for days, as long as its parts are asked for")
  func large() {
    let day: UInt64 = 24 * 3_600_000
    let loan = NodeCore.Loan(height: 8, sinceMs: 0, askedMs: 0, parts: 500_000)
    #expect(loan.lasts(atMs: 13 * day))
    #expect(!loan.lasts(atMs: 14 * day))
  }
}
