import BuiltinContracts
import Cryptography
import FabricGateway
import ForeignChains
import ForeignNodes
import Foundation
import GatewayConformance
import GatewayKit
import LedgerClient
import SwiftProtobuf
import Synchronization
import Testing
import Wire

@Suite("Hyperledger Fabric as a gateway")
struct FabricTests {
  let rig: ForeignRig<MemoryFabric>
  var peer: MemoryFabric { rig.foreign }

  init() throws { rig = try ForeignRig(MemoryFabric()) }

  @Test("It keeps every promise", arguments: ConformanceCheck.allCases)
  func conforms(_ check: ConformanceCheck) async throws {
    try await Conformance(check, on: rig).run()
  }

  @Test(
    "Wrong endorsers stop the lane by name, and nothing is lost",
    arguments: [
      ([], ForeignFault.Cause.tooFewSigners), ([("a-peer", "A")], .countedTwice),
      ([("a-peer1", "A")], .countedTwice), ([("b-client", "B")], .notPeer),
      ([("b-expired", "B")], .expired), ([("stranger-peer", "B")], .unknownSigner),
      ([("a-peer1", "B")], .unknownSigner), ([("b-peer", "C")], .unknownSigner),
    ] as [([(String, String)], ForeignFault.Cause)])
  func endorsers(_ second: [(String, String)], _ cause: ForeignFault.Cause) async throws {
    let (offered, honest) = (try rig.offer([rig.notice(1)]), peer.with { $0.endorsers })
    let others = try second.map { try TestMember($0, of: $1) }
    peer.with { $0.endorsers = [honest[0]] + others }
    await rig.expectStop(cause) { try await rig.all() }
    await rig.expectStop(cause) { try await rig.gateway.deliver(rig.notice(2)) }
    peer.with { $0.endorsers = honest }
    #expect(try await rig.all() == offered)
    #expect(try rig.taken() == [])
  }

  @Test("A revoked certificate counts no longer")
  func revoked() async throws {
    try rig.offer([rig.notice(1)])
    try rig.trust(peer.root().replacing(#""id": "B","#, with: #""id": "B", "revoked": ["21"],"#))
    await rig.expectStop(.unknownSigner) { try await rig.all() }
  }

  @Test(
    "A lying peer stops the lane by name, and nothing is lost",
    arguments: [
      (MemoryFabric.Lie.altersAnswer, ForeignFault.Cause.altered), (.repeatsAnswer, .oldAnswer),
      (.withholdsBlock, .withheld), (.dropsTransaction, .withheld),
    ])
  func lies(_ lie: MemoryFabric.Lie, _ cause: ForeignFault.Cause) async throws {
    let offered = try rig.offer([rig.notice(1)])
    #expect(try await rig.all() == offered)
    try rig.restart()
    peer.with { $0.lie = lie }
    await rig.expectStop(cause) { try await rig.all() }
    peer.with { $0.lie = nil }
    #expect(try await rig.all() == offered)
  }

  @Test(
    "An endorsed transaction that was never committed gives no document",
    arguments: ["new", "key-1"])
  func neverCommitted(_ key: String) async throws {
    let first = try rig.offer([rig.notice(1)])
    try peer.record("invalid", [1], takesEffect: false, verdict: 11)
    try peer.record(key, [1], takesEffect: false)
    let last = try rig.offer([rig.notice(2)])
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    guard key != "new" else {
      // It looks like a record that was deleted.
      #expect(page.documents == first + last && rig.troubles.records.codes == ["foreign.no_record"])
      return
    }
    #expect(page.documents == first)
    await rig.expectStop(.notCommitted) {
      try await rig.gateway.documents(after: page.cursor, limit: 10)
    }
    try rig.trust(peer.root() + #", "passOver": ["t3"]"#)
    #expect(try await rig.gateway.documents(after: page.cursor, limit: 10).documents == last)
  }

  @Test(
    "A status names the parts that its rule maps",
    arguments: [
      (#""postedFen": "{posted|optional}", "redNumber": "{red|optional}""#, "maps/posted"),
      (#""locked_until_ms": 0, "redNumber": "{red}""#, "maps/locked/red"), ("", "maps"),
    ])
  func mappedParts(state: String, policy: String) async throws {
    try rig.trust(
      """
      \(try MemoryFabric.trust()),
      "collect": [{"type": "invoice.status", "event": "Recorded", "each": "{ids}",
        "query": ["Read", "{.}"], "body": {"code": "46", "number": "1"}, "state": {\(state)}}]
      """)
    try peer.record("46:1", Array(#"{"red": ""}"#.utf8))
    #expect(try await rig.all().map(\.heading.policy) == [policy])
  }

  @Test("The version of a status rises with each key of a range, and with a deletion")
  func ranges() async throws {
    try rig.trust(
      """
      \(try MemoryFabric.trust()),
      "collect": [{"type": "invoice.status", "event": "Recorded", "query": ["Count", "46:1/"],
        "body": {"code": "46", "number": "1"}, "state": {"postedFen": "{.}"}}]
      """)
    var (cursor, uses) = (GatewayCursor?.none, [InvoiceUse]())
    for (key, value) in [("V1", [1]), ("V2", [1]), ("V2", [])] as [(String, [UInt8])] {
      try peer.record("46:1/\(key)", value)
      let page = try await rig.gateway.documents(after: cursor, limit: 10)
      uses += try page.documents.map { try InvoiceUse(serializedBytes: $0.told) }
      cursor = page.cursor
    }
    #expect(uses.map(\.postedFen) == [1, 2, 1])
    #expect(uses.map(\.events) == [1 << 32, 2 << 32, 3 << 32])
  }

  @Test("A query that never ends holds up no later record")
  func slowQuery() async throws {
    let offered = try rig.offer([rig.notice(1), rig.notice(2)])
    peer.with { $0.slow = ["key-1"] }
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    #expect(page.documents == [offered[1]])
    peer.with { $0.slow = [] }
    #expect(
      try await rig.gateway.documents(after: page.cursor, limit: 10).documents == [offered[0]])
  }

  @Test("A record at which collecting has stopped holds the postings on its invoice")
  func stalled() async throws {
    try peer.record("46:123", [1])
    peer.with { $0.slow = ["46:123"] }
    await #expect(throws: GatewayFault.timedOut) { try await rig.all() }
    var heading = try rig.notice(1).heading
    heading.messageType = "invoice.post"
    let post = try GatewayDocument(
      id: DocumentID(origin: "chain", key: "1"), heading: heading,
      body: InvoiceRemotePost.with { ($0.code, $0.number) = ("46", "123") }.encoded, content: nil)
    #expect(try await rig.gateway.deliver(post) == .pending)
    #expect(rig.troubles.calls.first?.cause.hasPrefix("collecting has stopped") == true)
  }

  @Test("A call that never ends is set aside, although it came alone")
  func slowCall() async throws {
    peer.with { $0.slow = ["key-1"] }
    #expect(try await rig.gateway.deliver(rig.notice(1)) == .pending)
    #expect(rig.troubles.calls.codes == ["no answer in time"])
  }

  @Test("A peer that lags by one block decides no call")
  func lagging() async throws {
    let rig = try ForeignRig(MemoryFabric(), spares: 1)
    try rig.offer([rig.notice(1)])
    rig.board.trouble.withLock { $0 = .behind }
    #expect(try await rig.gateway.deliver(rig.notice(2)) == .done)
    #expect(try rig.taken() == [rig.notice(2)])
  }

  @Test("An event without its list is set aside, and a corrected mapping finds all of its items")
  func wholeEvent() async throws {
    let first = try rig.offer([rig.notice(1), rig.notice(2)])
    try peer.record("other", [1], payload: #"{"keys": ["key-1", "key-2"]}"#)
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    #expect(page.documents == first && rig.troubles.records.codes == ["foreign.mapping"])
    let last = try rig.offer([rig.notice(3)])
    let end = try await rig.gateway.documents(after: page.cursor, limit: 10)
    #expect(end.documents == last)
    try rig.trust(peer.root().replacing("{ids}", with: "{keys}"))
    #expect(try await rig.gateway.documents(after: end.cursor, limit: 10).documents == [])
    let found = try await rig.gateway.documents(after: end.cursor, limit: 10).documents
    #expect(found.map(\.id.key) == ["1:3:0:0:0", "1:3:0:1:0"])
  }

  @Test("A call can take the limit of its invoice's postings, and the sender's unit")
  func limit() async throws {
    try rig.trust(peer.root().replacing("{purpose}", with: "{limitFen} {unit}"))
    _ = try await rig.gateway.deliver(rig.notice(1))
    #expect(peer.calls().map { $0[3] } == [Array("3226 office".utf8)])
  }

  @Test("A reader takes neither a write, nor an old answer, nor other facts for evidence")
  func readers() async throws {
    try rig.offer([rig.notice(1)])
    let (document, root) = (try await rig.all()[0], try rig.root)
    let packet = RelayPacket.with {
      ($0.messageType, $0.recipient, $0.schema) = ("notice", "hospital", 1)
      ($0.businessKey, $0.body) = ("key-1", document.body.data)
    }
    func cause(_ packet: RelayPacket, _ evidence: [UInt8], days: UInt64 = 0) -> ForeignFault.Cause?
    {
      do {
        let time = rig.nowMs() + days * 86_400_000
        _ = try ForeignRecord(
          verifying: packet, by: WholeEvidence(evidence, under: root, atMs: time), under: root,
          suite: SMSuite())
        return nil
      } catch { return error.cause }
    }
    #expect(cause(packet, document.evidence) == nil)
    #expect(cause(packet, document.evidence, days: 8) == .oldAnswer)
    #expect(cause(packet, document.content?.bytes ?? []) == .malformed)
    let changes: [(inout RelayPacket) -> Void] = [
      { $0.body.append(0x41) }, { $0.businessKey = "key-2" }, { $0.recipient = "clerk" },
      { $0.told = Data([8, 1]) }, { $0.schema = 3 }, { $0.policy = "maps/red" },
    ]
    for change in changes {
      var other = packet
      change(&other)
      #expect(cause(other, document.evidence) == .otherFacts)
    }
    // The chaincode answers this write with whatever it is given.
    _ = try await rig.gateway.deliver(rig.notice(2))
    let write = try #require(peer.with { $0.lastEnvelope }).payload
    #expect(cause(packet, ForeignEvidence.with { $0.fabric = write }.encoded) == .notCommitted)
  }

  @Test("A call is made once: after conflicts, and after the journal is lost")
  func once() async throws {
    let document = try rig.notice(1)
    peer.with { $0.conflicts = 5 }
    #expect(try await rig.gateway.deliver(document) == .pending)
    #expect(try await rig.gateway.outcome(of: document.id) == .done)
    try rig.loseJournal()
    rig.pass(.seconds(7_200))
    #expect(try await rig.gateway.deliver(document) == .done)
    #expect(try rig.taken() == [document])
  }

  @Test("A transaction on its way is neither late nor refused")
  func onItsWay() async throws {
    let document = try rig.notice(1)
    peer.decide("key-1", .holds)
    #expect(try await rig.gateway.deliver(document) == .pending)
    rig.pass(.seconds(7_200))
    try rig.restart()
    peer.decide("key-1", .refuses("an unknown voucher"))
    #expect(try await rig.gateway.deliver(document) == .done)
  }

  @Test("A commit that the state does not show, and an unknown error, decide nothing")
  func undecided() async throws {
    peer.decide("key-1", .refuses("access denied"))
    #expect(try await rig.gateway.deliver(rig.notice(1)) == .pending)
    peer.decide("key-1", .takes)
    rig.retry()
    #expect(try await rig.gateway.deliver(rig.notice(1)) == .done)
    peer.with { $0.lie = .claimsCommit }
    #expect(try await rig.gateway.deliver(rig.notice(2)) == .pending)
    #expect(rig.troubles.calls.codes == ["foreign.unconfirmed"])
  }
}
