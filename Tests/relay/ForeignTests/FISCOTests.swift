import Cryptography
import FISCOGateway
import ForeignChains
import ForeignNodes
import Foundation
import GatewayConformance
import GatewayKit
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
      (.withholdsReceipt, .withheld), (.altersLog, .nodesDisagree),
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
    await rig.expectStop(.unsignedPayload) { try await rig.all() }
    chain.with { $0.lie = .altersLog }
    await rig.expectStop(.altered) { try await rig.all() }
    chain.with { $0.lie = nil }
    #expect(try await rig.all().map(\.body) == [[0x0a, 6] + "signed".utf8])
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
    guard isTrusted else { return await rig.expectStop(.unsignedPayload) { try await rig.all() } }
    #expect(try await rig.all().map(\.content?.bytes) == [file])
  }

  @Test(
    "Before a call is repeated, the contract is asked whether it had effect",
    arguments: [true, false])
  func asksFirst(_ hadEffect: Bool) async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    let document = try rig.notice(1)
    if hadEffect { rig.disturb(.answerLost) } else { rig.foreign.decide("key-1", .holds) }
    #expect((try? await rig.gateway.deliver(document)) != .done)
    rig.disturb(nil)
    rig.foreign.decide("key-1", .takes)
    rig.foreign.forgetReceipts()
    rig.foreign.with { $0.idleBlocks = 1_000 }
    #expect(try await rig.gateway.deliver(document) == .done)
    #expect(try rig.taken() == [document])
  }
}
