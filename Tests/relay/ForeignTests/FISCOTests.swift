import BuiltinContracts
import Cryptography
import FISCOGateway
import ForeignChains
import ForeignNodes
import Foundation
import GatewayConformance
import GatewayKit
import LedgerClient
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@Suite("FISCO BCOS as a gateway")
struct FISCOTests {
  @Test("It keeps every promise", arguments: ConformanceCheck.allCases, FISCOSuite.allCases)
  func conforms(_ check: ConformanceCheck, _ suite: FISCOSuite) async throws {
    try await Conformance(check, on: ForeignRig(MemoryFISCO(suite))).run()
  }

  @Test(
    "A block without a quorum of distinct trusted sealers stops the lane by name",
    arguments: [
      ([0, 1, 2, 3], [0, 1], ForeignFault.Cause.tooFewSigners),
      ([0, 1, 2, 3], [0, 1, 1], .countedTwice),
      ([0, 1, 4, 5], [0, 1, 4, 5], .otherSealers),
    ], FISCOSuite.allCases)
  func sealers(_ story: ([Int], [Int], ForeignFault.Cause), _ suite: FISCOSuite) async throws {
    let rig = try ForeignRig(MemoryFISCO(suite))
    let first = try rig.offer([rig.notice(1)])
    rig.foreign.with { ($0.listed, $0.signing) = (story.0, story.1) }
    try rig.offer([rig.notice(2)])
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    #expect(page.documents == first)
    await rig.expectStop(story.2) { try await rig.gateway.documents(after: page.cursor, limit: 10) }
  }

  @Test("Another list of sealers needs a quorum of the trusted one, or a decision")
  func changedSealers() async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    rig.foreign.with { ($0.listed, $0.signing) = ([0, 1, 2, 4], [0, 1, 2]) }
    let first = try rig.offer([rig.notice(1)])
    rig.foreign.with { ($0.listed, $0.signing) = ([0, 4, 5, 6], [4, 5, 6]) }
    let second = try rig.offer([rig.notice(2)])
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    #expect(page.documents == first)
    let (old, new) = ([0, 1, 2, 3], [0, 4, 5, 6])
    let roots = [old, new].map { rig.foreign.trust(#""agreeingNodes": 2"#, sealers: $0) }
    try rig.trust(rig.foreign.root().replacing(roots[0], with: roots[1]) + #", "firstBlock": 2"#)
    #expect(try await rig.gateway.documents(after: page.cursor, limit: 10).documents == second)
  }

  @Test(
    "A lying node stops the lane by name, and nothing is lost",
    arguments: [
      (MemoryFISCO.Lie.withholdsBlock, ForeignFault.Cause.withheld), (.dropsTransaction, .withheld),
      (.withholdsReceipt, .withheld), (.altersLog, .altered),
      (.posesOutputAsLog, .nodesDisagree),
    ])
  func lies(_ lie: MemoryFISCO.Lie, _ cause: ForeignFault.Cause) async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    if lie == .posesOutputAsLog {
      try rig.foreign.emit(
        MemoryFISCO.event, [.text("forged"), .text("m"), .bytes([1])], asOutput: true)
    }
    let offered = try rig.offer([rig.notice(1)])
    rig.foreign.with { $0.lie = lie }
    await rig.expectStop(cause) { try await rig.all() }
    rig.foreign.with { $0.lie = nil }
    #expect(try await rig.all() == offered)
  }

  @Test("With one node, an output posing as a log lacks its author's signature")
  func authors() async throws {
    let (chain, author) = (try MemoryFISCO(.ecdsa), try TestMember("a-client", of: "A"))
    let event = "Signed(bytes file, bytes signature, string matter)"
    let rig = try ForeignRig(
      chain,
      root: chain.trust(#""authors": ["\#(try TestMember.entry("a-client"))"]"#) + """
        , "collect": [{"type": "notice", "event": "\(event)", "file": "{file}",
                       "signature": "{signature}", "body": {"matter": "{matter}"}}]
        """)
    let file = Array(#"{"matter": "signed"}"#.utf8)
    let forged = try TestMember("b-client", of: "B").sign(file)
    try chain.emit(event, [.bytes(file), .bytes(forged), .text("unsigned")], asOutput: true)
    try chain.emit(event, [.bytes(file), .bytes(author.sign(file)), .text("unsigned")])
    chain.with { $0.lie = .posesOutputAsLog }
    let signed: [[UInt8]] = [[0x0a, 6] + "signed".utf8]
    #expect(try await rig.all().map(\.body) == signed)
    #expect(rig.troubles.records.codes == ["foreign.unsigned_payload"])
    // The other node shows that there never was such an event.
    chain.with { $0.lie = .withholdsReceipt }
    try rig.restart()
    #expect(try await rig.all().map(\.body) == signed && rig.troubles.records.isEmpty)
    chain.with { $0.lie = .altersLog }
    try rig.restart()
    #expect(try await rig.all().map(\.body) == signed)
    #expect(rig.troubles.nodes.map { $0.hasPrefix("first: foreign.altered") } == [true])
  }

  @Test("A repeated state keeps its own version, and readers still take one of release 0.3.0")
  func ownVersions() async throws {
    let (chain, event) = (try MemoryFISCO(.sm), "Changed(uint256 version)")
    let rig = try ForeignRig(
      chain,
      root: chain.trust(#""agreeingNodes": 2"#) + """
        , "collect": [
          {"type": "invoice.status", "event": "\(event)",
           "body": {"code": "46", "number": "1", "version": "{version}"}},
          {"type": "catalogue.items", "event": "\(event)", "body": {"record": "46:YP"},
           "state": {"items": [{"code": "X1", "version": "{version}"}]}}]
        """)
    for version in [1, 2, 1] { try chain.emit(event, [.number("\(version)")]) }
    let (documents, root) = (try await rig.all(), try rig.root)
    let versions = try documents.map { document in
      document.heading.messageType == "invoice.status"
        ? try InvoiceUse(serializedBytes: document.told).events
        : try PublicationToldItems(serializedBytes: document.told).items[0].version
    }
    #expect(versions.map { $0 - 1 << 62 } == [1, 1, 2, 2, 1, 1])
    let evidence = documents[0].evidence
    let proven = try root.events(in: evidence, of: "invoice.status", atMs: 0)[0]
    let old = try ForeignRecord(
      proven, under: root, along: RelayPacket(), suite: SMSuite(), isOrderedByPlace: true)
    #expect(try InvoiceUse(serializedBytes: old.packet.told).events == proven.version)
    _ = try ForeignRecord(
      verifying: old.packet, by: WholeEvidence(evidence, under: root, atMs: 0), under: root,
      suite: SMSuite())
  }

  @Test(
    "An invoice's own signatures name its author", arguments: [("sm2", true), ("stranger", false)])
  func signedInvoices(_ name: String, _ isTrusted: Bool) async throws {
    let folder = Checkout.root.appending(path: "Tests/Fixtures/signed")
    let seal = try #require(
      MemberCertificate(Data(contentsOf: folder.appending(path: "seal-sm2.pem")).octets))
    let chain = try MemoryFISCO(.sm)
    let rig = try ForeignRig(
      chain,
      root: chain.trust(#""authors": ["\#(seal.der.data.base64EncodedString())"]"#)
        + #", "collect": [{"type": "invoice.share", "event": "Issued(bytes file)", "file": "{file}"}]"#
    )
    let file = try Data(contentsOf: folder.appending(path: "\(name).xml")).octets
    try chain.emit("Issued(bytes file)", [.bytes(file)])
    #expect(try await rig.all().map(\.content?.bytes) == (isTrusted ? [file] : []))
    #expect(rig.troubles.records.codes == (isTrusted ? [] : ["foreign.unsigned_payload"]))
  }

  @Test(
    "A call is repeated, or refused as late, only if the blocks prove that it was not executed",
    arguments: [(true, true), (true, false), (false, false)])
  func asksFirst(_ hadEffect: Bool, _ hasConfirm: Bool) async throws {
    let chain = try MemoryFISCO(.sm)
    let root = hasConfirm ? chain.root() : chain.root().replacing("confirm", with: "unused")
    let rig = try ForeignRig(chain, root: root)
    let document = try rig.notice(1)
    chain.decide("key-1", hadEffect ? .takes : .holds)
    chain.with { $0.losesReceipts = true }
    #expect(try await rig.gateway.deliver(document) == .pending)
    chain.decide("key-1", .takes)
    try chain.idle(blocks: 501)
    if hadEffect { rig.pass(.seconds(7_200)) }
    #expect(try await rig.gateway.outcome(of: document.id) == (hasConfirm ? .done : .pending))
    chain.with { $0.losesReceipts = false }
    rig.retry()
    #expect(try await rig.gateway.deliver(document) == .done)
    #expect(try rig.taken() == [document])
  }

  @Test("A refusal that nobody listed is sealed once, until a retry")
  func sealedOnce() async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    let document = try rig.notice(1)
    rig.foreign.decide("key-1", .refuses("is locked"))
    #expect(try await rig.gateway.deliver(document) == .pending)
    rig.pass(.seconds(60))
    #expect(try await rig.gateway.outcome(of: document.id) == .pending)
    #expect(try rig.foreign.node("second").call("getBlockNumber", []) == .number("1"))
  }
}
