import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import Synchronization
import Testing

@testable import ChainWorkflows
@testable import MemoryNation

@Suite(.judged) struct PacketComparisonTests {
  private static let channel = "hainan-national"

  @Test("A day's differences are named at both ends, and the days before cost next to nothing")
  func day() async throws {
    let nation = try await Nation()
    let way = try #require(
      nation.ways.first { $0.channel == Self.channel && $0.source.name == "hainan" })
    func send(_ keys: [String], to recipient: String = "insurance") async throws {
      let session = way.source["insurance"]
      for key in keys {
        let crossing = Crossing(over: Self.channel, to: recipient)
        _ = try await session.send(session.notice([1], matter: "m", key: key, over: crossing))
      }
    }
    try await send((0..<140).map { "before-\($0)" })
    try await nation.settle()
    nation.pass(seconds: 86_400)
    let startMs = nation.time.nowMs
    try await send(["refused", "repeated"], to: "nobody")
    try await nation.settle()
    try await send(["repeated", "arrives"])
    try await nation.settle()
    nation.isolated = "hainan"
    try await send(["waits"])

    let times = startMs..<UInt64.max
    let answered = Mutex(0)
    let connection = NodeConnection { (path, body, member, known) throws(ClientFault) in
      answered.withLock { $0 += 1 }
      return try way.source.node.answer(path, body ?? [], for: member, knowing: known)
    }
    let sent = try await RemoteLedger(connection: connection, genesis: way.source.ledger.genesis)
      .asked(by: Asker(nowMs: way.source.clock.nowMs) { way.source["router"].identity })
      .compare(Self.channel, received: false, during: times)
    #expect((sent.count, sent.arrived) == (5, 2))
    #expect(sent.differences.map(\.packet?.businessKey) == ["refused", "waits"])
    #expect(sent.differences.map(\.outcome?.failure) == [.unknownRecipient, nil])
    #expect(answered.withLock { $0 } <= 6)

    let hub = way.destination["router"].ledger
    let received = try await hub.compare(Self.channel, received: true, during: times)
    #expect(received.differences.map(\.packet?.businessKey) == ["refused"])
    let before = try await hub.compare(Self.channel, received: true, during: 0..<startMs)
    #expect((before.count, before.arrived) == (140, 140))
  }
}
