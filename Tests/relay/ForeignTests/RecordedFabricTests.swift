import BuiltinContracts
import Clocks
import Cryptography
import FabricGateway
import ForeignChains
import ForeignGateway
import ForeignNodes
import Foundation
import GatewayKit
import LedgerClient
import LedgerModel
import Storage
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire
import Workflows

let recordedFolder = Checkout.root.appending(path: "Tests/Fixtures/foreign")

/// The answers of a real network: Fabric 3.1.4, with two organisations and a Raft orderer.
///
/// `YILIAN_FABRIC` names a folder with a `fabric.json` as `Access` reads it. The story then runs
/// against that network. With `YILIAN_WRITE_FIXTURES` its answers are recorded.
@Suite("A real Fabric network", .serialized)
struct RecordedFabricTests {
  struct Access: Decodable {
    let url, organisation, certificate, key, trustRoots, trustRoot: String
  }

  struct Recording: Codable {
    struct Exchange: Codable {
      /// The method, and the hash of the request without its signature.
      let request: String
      var answer: Data?
      var error: String?
    }

    let timeMs: UInt64
    let organisation: String
    let certificate: Data
    let root: TrustRoot
    var exchanges: [Exchange] = []

    static let file = recordedFolder.appending(path: "fabric-answers.json")
    static func read() throws -> Recording {
      try JSONDecoder().decode(Self.self, from: Data(contentsOf: file))
    }
  }

  /// Records a peer's answers, or without one gives them again.
  final class Tape: FabricPeer {
    let peer: PeerConnection?
    let exchanges: Mutex<[Recording.Exchange]>

    init(_ peer: PeerConnection?, _ exchanges: [Recording.Exchange]) {
      self.peer = peer
      self.exchanges = Mutex(exchanges)
    }

    func close() async { await peer?.close() }

    func call(_ method: FabricMethod, _ bytes: [UInt8]) async throws -> [UInt8] {
      let signed =
        try method == .commitStatus
        ? FabricSigned(foreign: bytes) : FabricRequest(foreign: bytes).signed
      var exchange = Recording.Exchange(request: "\(method) \(sha256(signed.payload.octets).hex)")
      if let peer {
        do { exchange.answer = try await peer.call(method, bytes).data } catch let error
          as ChaincodeError
        {
          exchange.error = error.reason
        }
        exchanges.withLock { $0.append(exchange) }
      } else {
        let request = exchange.request
        let recorded = exchanges.withLock { all in
          all.firstIndex { $0.request == request }.map { all.remove(at: $0) }
        }
        guard let recorded else {
          throw GatewayFault.violation(reason: "\(request) was not recorded")
        }
        exchange = recorded
      }
      guard let answer = exchange.answer else { throw ChaincodeError(exchange.error ?? "") }
      return answer.octets
    }
  }

  @Test("Its recorded answers give the same story over gRPC and TLS")
  func replayed() async throws {
    let recording = try Recording.read()
    let (tape, port) = (Tape(nil, recording.exchanges), 30_910)
    let server = Task { try await tape.serve(on: port) }
    defer { server.cancel() }
    var security = PeerConnection.Security()
    (security.trustRoots, security.serverName) = (
      TestMember.folder.appending(path: "a.pem").path, "peer0.a"
    )
    let peer = try PeerConnection(url: "grpcs://127.0.0.1:\(port)", security: security)
    // The server answers a request that was not recorded, once it listens.
    for _ in 0..<600 {
      do { _ = try await peer.call(.evaluate, []) } catch {
        if "\(error)".contains("not recorded") { break }
      }
      try await Task.sleep(for: .milliseconds(100))
    }
    try await story(peer, recording, key: TestMember("a-client", of: "A").key)
    #expect(tape.exchanges.withLock { $0.count } == 0)

    security.trustRoots = TestMember.folder.appending(path: "b.pem").path
    let untrusting = try PeerConnection(url: "grpcs://127.0.0.1:\(port)", security: security)
    let fault = await #expect(throws: GatewayFault.self) {
      try await untrusting.call(.evaluate, [])
    }
    #expect(fault?.description.contains("not recorded") == false)
    await untrusting.close()
  }

  @Test(
    "The story holds against a running network",
    .enabled(if: ProcessInfo.processInfo.environment["YILIAN_FABRIC"] != nil))
  func live() async throws {
    let environment = ProcessInfo.processInfo.environment
    let folder = URL(filePath: environment["YILIAN_FABRIC"] ?? "", directoryHint: .isDirectory)
    func file(_ path: String) -> URL { URL(filePath: path, relativeTo: folder) }
    let access = try JSONDecoder().decode(Access.self, from: Data(contentsOf: file("fabric.json")))
    var recording = Recording(
      timeMs: ProgramClock.system.nowMs(), organisation: access.organisation,
      certificate: try Data(contentsOf: file(access.certificate)),
      root: try TrustRoot(file: file(access.trustRoot)))
    var security = PeerConnection.Security()
    security.trustRoots = file(access.trustRoots).path
    let tape = Tape(try PeerConnection(url: access.url, security: security), [])
    try await story(
      tape, recording, key: ForeignKey(pem: Data(contentsOf: file(access.key)).octets))
    guard environment["YILIAN_WRITE_FIXTURES"] != nil else { return }
    recording.exchanges = tape.exchanges.withLock { $0 }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    try encoder.encode(recording).write(to: Recording.file)
  }

  /// The network has the chaincode of docs/guides/foreign-chains.md, and two invoices or more.
  private func story(_ peer: any FabricPeer, _ recording: Recording, key: ForeignKey) async throws {
    var clock = ProgramClock.system
    clock.nowMs = { recording.timeMs }
    let client = FabricClient(
      peer, organisation: recording.organisation, certificate: recording.certificate.octets,
      key: key, clock: clock
    ) { sha256($0.flatMap(\.self) + recording.timeMs.bigEndianBytes) }
    let terms = WireChannelRecord.with {
      ($0.place, $0.trustRoot) = ("finance", recording.root.encoded.data)
    }
    func gateway() throws -> ForeignChainGateway<FabricChain> {
      try .init(
        "fabric", chain: FabricChain(NodeRotation([("peer", client)])),
        journal: Journal(MemoryStore()), suite: SMSuite(), clock: clock,
        home: MemoryHome(terms, SourceFacts(limitFen: 80_000)))
    }
    let documents = try await gateway().documents(after: nil, limit: 2).documents
    #expect(documents.map(\.heading.messageType) == ["invoice.share", "invoice.share"])
    let facts = try InvoiceShare(serializedBytes: #require(documents.first).body).facts
    let event = try recording.root.events(
      in: documents[0].evidence, of: "invoice.share", atMs: recording.timeMs)[0]
    #expect(event.grade.signers.count == 2)
    #expect(event.fields["number"] == .text(facts.number))

    func posting(_ number: Int, fen: Int64) throws -> GatewayDocument {
      let id = "T\(recording.timeMs)-\(number)"
      let post = InvoiceRemotePost.with {
        ($0.code, $0.number, $0.unit, $0.postingID, $0.amountFen) = (
          facts.code, facts.number, "test", id, fen
        )
      }
      return try GatewayDocument(
        id: DocumentID(origin: "test", key: id),
        heading: .init(
          messageType: "invoice.post", sender: "s", recipient: "r", policy: "p", purpose: "u",
          timeoutMs: .max, businessKey: id), body: post.encoded, content: nil)
    }
    // The second gateway has no journal of the first. A second effect would double the amount.
    for _ in 0..<2 { #expect(try await gateway().deliver(posting(1, fen: 1)) == .done) }
    let code = try #require(GatewayCode("invoice.exceeds_remaining"))
    #expect(try await gateway().deliver(posting(2, fen: facts.amountFen)) == .refused(code))
    await peer.close()
  }

  @Test("Its block file is right, and the mapping finds its invoices")
  func blockFile() throws {
    let file = try Data(contentsOf: recordedFolder.appending(path: "fabric.blockfile")).octets
    let blocks = try ForeignBlocks(file, receipt: nil, root: Recording.read().root)
    #expect(blocks.inspection.faults == [])
    #expect(
      blocks.inspection.blocks.dropFirst().allSatisfy { $0.signers.map(\.certified) == [true] })
    let shares = blocks.mapped.filter { $0.type == "invoice.share" }
    #expect(shares.first?.query == ["ReadInvoice", "46060225:9581498847"])
    #expect(shares.map { $0.body?["facts"]?["amountFen"] } == [.text("94860"), .text("80160")])
  }

  @Test("A trust root that collects nothing of a file proves none of its signers")
  func otherChaincode() throws {
    let file = try Data(contentsOf: recordedFolder.appending(path: "fabric.blockfile")).octets
    let text = String(decoding: try Recording.read().root.encoded, as: UTF8.self)
    let other = text.replacing(#""invoices""#, with: #""vouchers""#)
    let root = try JSONDecoder().decode(TrustRoot.self, from: Data(other.utf8))
    let faults = try ForeignBlocks(file, receipt: nil, root: root).inspection.faults
    #expect(faults.count == 1 && faults[0].contains("foreign.trust_root"))
  }

  @Test(
    "A node's error and an empty receipt are named",
    arguments: [(#"{"error": {"message": "gone"}}"#, "{}", "gone"), ("{}", "", "the receipt")])
  func unreadable(block: String, receipt: String, reason: String) {
    let fault = #expect(throws: ForeignFault.self) {
      try ForeignBlocks(Array(block.utf8), receipt: Array(receipt.utf8), root: nil)
    }
    #expect(fault?.detail.contains(reason) == true)
  }
}
