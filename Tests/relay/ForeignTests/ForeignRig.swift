import BuiltinContracts
import Clocks
import Cryptography
import FISCOGateway
import FabricGateway
import ForeignChains
import ForeignGateway
import ForeignNodes
import Foundation
import GatewayConformance
import GatewayKit
import LedgerModel
import Storage
import SwiftProtobuf
import Synchronization
import Testing
import Wire

/// A foreign chain in memory, as a rig moves it. Its records and calls are notices.
protocol RiggedChain: Sendable {
  associatedtype Chain: ForeignChain
  func adapter(_ clock: ProgramClock, _ board: Switchboard) throws -> Chain
  /// The trust root, without its braces and its recipient.
  func root() throws -> String
  /// - Returns: The key of the document that it becomes.
  func add(key: String, matter: String, file: [UInt8]) throws -> String
  /// Business key, id, matter, purpose, timeout and file of each call that had effect.
  func calls() throws -> [[[UInt8]]]
  func decide(_ key: String, _ verdict: Verdict)
  func disturb(_ disturbance: Disturbance?)
}

private let arguments = """
  "{businessKey}", "{id}", "{body.matter}", "{purpose}", "{timeoutMs}", "{file|to-base64}"
  """
private let refusals = #""refusals": {"unknown voucher": "bureau.unknown_voucher"}"#

extension MemoryFabric: RiggedChain {
  func adapter(_ clock: ProgramClock, _ board: Switchboard) throws -> FabricChain {
    let user = try TestMember("a-client", of: "A")
    let peers = try (0...board.spares).map { index in
      let peer = Switchboard.Peer(board: board, index: index, peer: self, empty: try MemoryFabric())
      let client = FabricClient(
        peer, organisation: "A", certificate: user.certificate, key: user.key, clock: clock)
      return (name: index == 0 ? "first" : "spare", node: client)
    }
    return FabricChain(NodeRotation(peers, clock: board.clock))
  }

  func root() throws -> String {
    """
    \(try Self.trust()),
    "collect": [{"type": "notice", "event": "Recorded", "each": "{ids}", "query": ["Read", "{.}"],
                 "key": "{key}", "body": {"matter": "{matter}"}, "file": "{file|base64}"}],
    "submit": [{"type": "notice", "call": ["Take", \(arguments)], \(refusals),
                "confirm": {"query": ["Read", "{businessKey}"], "answer": "{.}",
                            "equals": "{file|to-base64}"}}]
    """
  }

  func add(key: String, matter: String, file: [UInt8]) throws -> String {
    try record(
      key,
      ForeignValue.fields(["key": .text(key), "matter": .text(matter), "file": .bytes(file)]).json)
    return "1:\(height):0:0:0"
  }

  func calls() -> [[[UInt8]]] { with { $0.calls.map { Array($0.dropFirst()) } } }
  func decide(_ key: String, _ verdict: Verdict) { with { $0.verdicts[key] = verdict } }
  func disturb(_ disturbance: Disturbance?) { with { $0.disturbance = disturbance } }
}

extension MemoryFISCO: RiggedChain {
  static let event = "Recorded(string key, string matter, bytes file)"
  static let function = "take(string,string,string,string,uint64,string)"

  func adapter(_ clock: ProgramClock, _ board: Switchboard) throws -> FISCOChain {
    let nodes = try ["first", "second", "spare"].prefix(2 + board.spares).enumerated().map {
      Switchboard.Node(
        board: board, index: $0, node: node($1), empty: try MemoryFISCO(suite).node($1))
    }
    return FISCOChain(nodes, key: try Self.account(suite), clock: board.clock)
  }

  func root() -> String {
    """
    \(trust(#""agreeingNodes": 2"#)),
    "collect": [{"type": "notice", "event": "\(Self.event)", "key": "{key}",
                 "body": {"matter": "{matter}"}, "file": "{file}"}],
    "submit": [{"type": "notice", "call": ["\(Self.function)", \(arguments)], \(refusals),
                "confirm": {"query": ["count(string)", "{businessKey}"], "returns": "(uint256 count)",
                            "answer": "{count}", "equals": "1"}}]
    """
  }

  func add(key: String, matter: String, file: [UInt8]) throws -> String {
    try emit(Self.event, [.text(key), .text(matter), .bytes(file)])
    return "1:\(try node("second").call("getBlockNumber", []).text ?? ""):1:0:0"
  }

  func calls() throws -> [[[UInt8]]] {
    try with { $0.calls }.map { input in
      let fields = try Solidity(Self.function).decode(Array(input.dropFirst(4)))
      return (0..<6).map { fields["\($0)"]?.content ?? [] }
    }
  }

  func decide(_ key: String, _ verdict: Verdict) { with { $0.verdicts[key] = verdict } }
  func disturb(_ disturbance: Disturbance?) { with { $0.disturbance = disturbance } }
}

/// A gateway before a foreign chain in memory.
final class ForeignRig<Foreign: RiggedChain>: GatewayRig {
  private struct State {
    var nowMs: UInt64 = 1_800_000_000_000
    var store = MemoryStore()
    var gateway: ForeignChainGateway<Foreign.Chain>?
    var offered: [DocumentID] = []
  }

  let foreign: Foreign
  let board: Switchboard
  let home = MemoryHome(
    .with { ($0.id, $0.place) = ("foreign", "place") }, SourceFacts(limitFen: 3_226, unit: "office")
  )
  let contentBytesMax = ForeignChainGateway<Foreign.Chain>.contentBytesMax
  private let state = Mutex(State())

  init(_ foreign: Foreign, root: String? = nil, spares: Int = 0) throws {
    self.foreign = foreign
    board = Switchboard(spares: spares)
    try trust(root ?? foreign.root())
    try restart()
  }

  var gateway: any Gateway { state.withLock { $0.gateway } ?? MemoryGateway() }
  var root: TrustRoot {
    get throws { try TrustRoot(decoding: home.terms().trustRoot.octets) }
  }

  /// A joint decision.
  func trust(_ root: String) throws {
    let json = Array(#"{"recipient": "hospital", "purpose": "对账", \#(root)}"#.utf8)
    let checked = try TrustRoot(decoding: json)
    home.state.withLock { state in
      state.terms.trustRoot = checked.encoded.data
      state.terms.messageTypes = checked.messageTypes
    }
  }

  func restart() throws {
    var clock = ProgramClock.system
    clock.nowMs = { [unowned self] in nowMs() }
    (clock.steadyMs, clock.sleep) = (clock.nowMs, { _ in })
    let gateway = try ForeignChainGateway(
      "foreign", chain: foreign.adapter(clock, board),
      journal: Journal(state.withLock { $0.store }),
      suite: SMSuite(), clock: clock, home: home)
    state.withLock { $0.gateway = gateway }
  }

  var troubles: GatewayTroubles {
    state.withLock { $0.gateway }?.troubles ?? GatewayTroubles(records: [], calls: [], nodes: [])
  }

  func retry() { state.withLock { $0.gateway }?.retry() }

  /// The evidence that the gateway has kept for the owner.
  var kept: [[UInt8]] { home.state.withLock { $0.kept } }

  /// This project's chain refuses a document, because an earlier one has used its business key.
  func refuse(_ second: GatewayDocument, for first: GatewayDocument) async throws {
    let rival = RivalDocument(key: first.id.key, agrees: first.body == second.body)
    home.state.withLock { $0.rivals[second.id] = rival }
    let code = try #require(GatewayCode("relay.business_key_used"))
    try await gateway.settle(second.id, as: .refused(code))
  }

  /// This project's chain would no longer send a document.
  func object(_ code: GatewayCode) { home.state.withLock { $0.facts.outcome = .refused(code) } }

  func loseJournal() throws {
    state.withLock { $0.store = MemoryStore() }
    try restart()
  }

  func nowMs() -> UInt64 { state.withLock { $0.nowMs } }
  func pass(_ time: Duration) {
    state.withLock { $0.nowMs += UInt64(time.components.seconds) * 1_000 }
  }
  func disturb(_ disturbance: Disturbance?) { foreign.disturb(disturbance) }

  func decide(_ businessKey: String, _ outcome: GatewayOutcome) {
    foreign.decide(
      businessKey,
      outcome == .done ? .takes : outcome == .pending ? .holds : .refuses("an unknown voucher"))
  }

  func document(_ wanted: Wanted) throws -> GatewayDocument {
    try Self.notice(
      "somewhere/channel:\(wanted.number)", key: "key-\(wanted.number)",
      matter: "m\(wanted.number)",
      purpose: "对账", timeoutMs: wanted.timeoutMs, file: .pattern(wanted.contentBytes, wanted.number)
    )
  }

  func variety(_ way: Wanted.Way) throws -> [GatewayDocument] {
    [
      try Self.notice(
        "s/1", key: "b", matter: "m", purpose: "u", timeoutMs: nowMs() + 1, file: [0]),
      try Self.notice(
        "s/" + String(repeating: "~", count: 96), key: String(repeating: "~", count: 95),
        matter: "\"票{x}", purpose: String(repeating: "\"票", count: 50), timeoutMs: .max,
        file: .pattern(20_000, 2)),
    ]
  }

  @discardableResult
  func offer(_ documents: [GatewayDocument]) throws -> [GatewayDocument] {
    try documents.map { document in
      let (key, file) = (document.heading.businessKey, document.content?.bytes ?? [])
      let matter = try RelayNotice(serializedBytes: document.body).matter
      let id = try foreign.add(key: key, matter: matter, file: file)
      let given = try Self.notice(
        "place/\(id)", key: key, matter: matter, purpose: "对账", timeoutMs: .max, file: file)
      state.withLock { $0.offered.append(given.id) }
      return given
    }
  }

  func taken() throws -> [GatewayDocument] {
    try foreign.calls().map { call in
      let words = call.map { String(decoding: $0, as: UTF8.self) }
      return try Self.notice(
        words[1], key: words[0], matter: words[2], purpose: words[3],
        timeoutMs: UInt64(words[4]) ?? 0,
        file: Data(base64Encoded: words[5])?.octets ?? [])
    }
  }

  /// A foreign contract is not told: the outcomes are in the gateway's journal.
  func settled() async throws -> [Told] {
    let (ids, gateway) = state.withLock { ($0.offered, $0.gateway) }
    var told: [Told] = []
    for id in ids {
      if let outcome = try await gateway?.settlement(of: id) { told.append(Told(id, outcome)) }
    }
    return told
  }

  private static func notice(
    _ id: String, key: String, matter: String, purpose: String, timeoutMs: UInt64, file: [UInt8]
  ) throws -> GatewayDocument {
    let parts = id.split(separator: "/", maxSplits: 1).map(String.init)
    return try GatewayDocument(
      id: DocumentID(origin: parts[0], key: parts[1]),
      heading: .init(
        messageType: "notice", sender: "place", recipient: "hospital", policy: "default",
        purpose: purpose, timeoutMs: timeoutMs, businessKey: key),
      body: RelayNotice.with { $0.matter = matter }.encoded,
      content: .init(schema: 1, schemaVersion: 1, bytes: file))
  }
}

extension ForeignRig {
  func notice(_ number: Int) throws -> GatewayDocument {
    try document(.numbered(number, timeoutMs: nowMs() + 3_600_000))
  }

  func all() async throws -> [GatewayDocument] {
    try await gateway.documents(after: nil, limit: 100).documents
  }

  /// The call must stop its lane, and name the cause.
  func expectStop(
    _ cause: ForeignFault.Cause, sourceLocation: SourceLocation = #_sourceLocation,
    _ call: () async throws -> some Sendable
  ) async {
    let fault = await #expect(throws: GatewayFault.self, sourceLocation: sourceLocation) {
      try await call()
    }
    #expect(fault?.isTransient == false, sourceLocation: sourceLocation)
    #expect(
      fault?.description.contains("foreign.\(cause.rawValue):") == true, "\(fault as Any)",
      sourceLocation: sourceLocation)
  }
}

extension [WireGatewaySetAside] {
  /// The code with which each cause begins.
  var codes: [String] { map { String($0.cause.prefix { $0 != ":" }) } }
}
