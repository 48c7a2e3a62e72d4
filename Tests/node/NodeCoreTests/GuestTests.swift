import LedgerModel
import LedgerStore
import NodeCore
import Testing

@Suite("A peer that the ledger does not register is asked, and is served nothing (N15)")
struct GuestTests {
  @Test("A guest gives blocks, and gets its first answer once it is registered")
  func guest() throws {
    var node = try RepairingNode(resetTo: 3)
    let guest = try RepairingNode.peer(9)
    let requests: [PeerMessage] = [
      .catchUpRequest(from: 1), .snapshotRequest(height: 0, place: []), .clockRequest(askedMs: 1),
      .batchRequest(try #require(try node.ledger.block(at: 1)).batches),
      .certificateRequest(epoch: 0, views: 1...8),
    ]

    try node.handle(.guestUp(guest))
    try node.tell(9, view: 30, height: 12)
    for request in requests { try node.handle(.message(request, from: guest)) }
    try node.pass(milliseconds: 1_000)
    try node.answerAll()

    #expect(node.ledger.executed.height == 12)
    #expect(node.sent[guest] == [.catchUpRequest])
    #expect(node.servedCount == 0)
    try node.handle(.linkUp(guest))
    try node.handle(.message(.catchUpRequest(from: 1), from: guest))
    #expect(node.servedCount == 1)
  }
}
