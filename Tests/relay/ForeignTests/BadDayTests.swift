import BuiltinContracts
import Cryptography
import ForeignChains
import ForeignGateway
import ForeignNodes
import Foundation
import GatewayConformance
import GatewayKit
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire

/// Stories that hold for every kind of foreign chain.
@Suite("A foreign chain on a bad day")
struct BadDayTests {
  enum Kind: CaseIterable {
    case fabric, fisco

    func chain() throws -> any RiggedChain {
      self == .fabric ? try MemoryFabric() : try MemoryFISCO(.sm)
    }
  }

  enum Story: CaseIterable {
    case badRecords, heldPosting, objection, passedOver, orphans, earlyRed, lostJournal
    case condition, unknownRefusal, unfillable, together, results, unconfirmed
  }

  @Test("One record or call holds up only itself", arguments: Story.allCases, Kind.allCases)
  func holds(_ story: Story, on kind: Kind) async throws {
    func play(_ chain: some RiggedChain) async throws { try await Day(chain).play(story) }
    try await play(kind.chain())
  }

  @Test("Any usable node serves", arguments: Switchboard.Trouble.allCases, Kind.allCases)
  func failsOver(_ trouble: Switchboard.Trouble, on kind: Kind) async throws {
    func play(_ chain: some RiggedChain) async throws {
      let rig = try ForeignRig(chain, spares: 1)
      rig.board.trouble.withLock { $0 = trouble }
      let offered = try rig.offer((1...11).map(rig.notice))
      #expect(try await rig.all() == offered)
      #expect(try await rig.gateway.deliver(rig.notice(12)) == .done)
      #expect(try rig.taken() == [rig.notice(12)])
      #expect(rig.troubles.nodes.contains { $0.hasPrefix("first") }, "\(rig.troubles)")
    }
    try await play(kind.chain())
  }
}

/// A chain whose records are invoices, and whose calls are postings.
private struct Day<Foreign: RiggedChain> {
  let rig: ForeignRig<Foreign>
  let root: String
  private var gateway: any Gateway { rig.gateway }
  private let blue = "5827368515"
  private let other = "9581498847"

  init(_ chain: Foreign) throws {
    root = try chain.root()
      .replacing(#""notice", "event""#, with: #""invoice.share", "event""#)
      .replacing(#""notice", "call""#, with: #""invoice.post", "call""#)
      .replacing("{body.matter}", with: "{body.amountFen}")
    rig = try ForeignRig(chain, root: root)
  }

  func play(_ story: BadDayTests.Story) async throws {
    switch story {
    case .badRecords: try await badRecords()
    case .heldPosting: try await heldPosting(isReversed: false)
    case .objection: try await heldPosting(isReversed: true)
    case .passedOver: try await passedOver()
    case .orphans: try await orphans()
    case .earlyRed: try await earlyRed()
    case .lostJournal: try await lostJournal()
    case .condition: try await condition()
    case .unknownRefusal: try await unknownRefusal()
    case .unfillable: try await unfillable()
    case .together: try await together()
    case .results: try await results()
    case .unconfirmed: try await unconfirmed()
    }
  }

  private func file(_ name: String) throws -> [UInt8] {
    let folder = Checkout.root.appending(path: "Tests/Fixtures/invoices")
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
    let found = try #require(names.first { $0.contains(name) })
    return try Data(contentsOf: folder.appending(path: found)).octets
  }

  @discardableResult
  private func add(_ file: [UInt8], matter: String = "m") throws -> String {
    try rig.foreign.add(key: "k" + sha256(file).prefix(4).hex, matter: matter, file: file)
  }

  private func posting(_ id: String, on number: String, fen: Int64 = 1) throws -> GatewayDocument {
    let post = InvoiceRemotePost.with {
      ($0.code, $0.number, $0.postingID, $0.amountFen) = ("46060225", number, id, fen)
    }
    return try GatewayDocument(
      id: DocumentID(origin: "chain", key: id),
      heading: .init(
        messageType: "invoice.post", sender: "s", recipient: "r", policy: "p", purpose: "u",
        timeoutMs: rig.nowMs() + 3_600_000, businessKey: id),
      body: post.encoded, content: .init(schema: 1, schemaVersion: 1, bytes: [1]))
  }

  private func booked() throws -> [String] {
    try rig.foreign.calls().map { String(decoding: $0[0], as: UTF8.self) }
  }

  private func code(_ text: String) throws -> GatewayCode { try #require(GatewayCode(text)) }

  private func badRecords() async throws {
    try add(Array(file(blue).prefix(600)))
    try add(file(blue) + repeatElement(0x20, count: TrustRoot.evidenceBytes))
    let good = try add(file(other))
    #expect(try await rig.all().map(\.id.key) == [good])
    try rig.restart()
    #expect(rig.troubles.records.codes == ["foreign.mapping", "foreign.mapping"])
  }

  /// The red invoice is whole, and the mapping wants a field that it lacks.
  private func heldPosting(isReversed: Bool) async throws {
    try rig.trust(root.replacing("{matter}", with: "{matter|number}"))
    let red = try add(file("0009-red"))
    try add(file("0719279514"), matter: "1")
    let page = try await gateway.documents(after: nil, limit: 10)
    let (held, free) = (try posting("P1", on: blue), try posting("P2", on: other))
    #expect(try await gateway.deliver(all: [held, free]) == [.pending, .done])
    try rig.restart()
    #expect(try await gateway.outcome(of: held.id) == .pending)
    #expect(rig.troubles.calls.map(\.id.key) == ["P1"])
    try rig.trust(root)
    let again = try await gateway.documents(after: page.cursor, limit: 10)
    #expect(again.documents.map(\.id.key) == [red] && again.cursor == page.cursor)
    #expect(try await gateway.outcome(of: held.id) == .pending, "the red one is not recorded yet")
    try await gateway.settle(#require(again.documents.first).id, as: .done)
    let flushed = try code("invoice.red_flushed")
    if isReversed { rig.object(flushed) }
    #expect(try await gateway.outcome(of: held.id) == (isReversed ? .refused(flushed) : .done))
    #expect(try booked() == (isReversed ? ["P2"] : ["P2", "P1"]))
    #expect(rig.troubles.records.isEmpty && rig.troubles.calls.isEmpty)
    // This one has waited in the outbox.
    #expect(try await (gateway.deliver(posting("P3", on: blue)) == .done) != isReversed)
  }

  private func passedOver() async throws {
    try add(Array(file("0009-red").prefix(1_500)))
    #expect(try await rig.all() == [])
    let held = try posting("P1", on: blue)
    #expect(try await gateway.deliver(held) == .pending)
    let transaction = try #require(rig.troubles.records.first).transaction
    try rig.trust(root + #", "passOver": ["\#(transaction)"]"#)
    #expect(try await rig.all() == [])
    #expect(try await gateway.outcome(of: held.id) == .done)
  }

  /// The chain refuses a red invoice whose blue one is set aside.
  private func orphans() async throws {
    try rig.trust(root.replacing("{matter}", with: "{matter|number}"))
    let first = try add(file(blue))
    let red = try add(file("0009-red"), matter: "1")
    try add(file(other), matter: "1")
    let page = try await gateway.documents(after: nil, limit: 10)
    for document in page.documents {
      try await gateway.settle(document.id, as: .refused(code("invoice.blue_not_found")))
    }
    #expect(rig.troubles.records.map(\.id.key) == [first, red])
    try rig.trust(root)
    let again = try await gateway.documents(after: page.cursor, limit: 10).documents
    try #require(again.map(\.id.key) == [first, red + ".1"])
    try await gateway.settle(again[0].id, as: .done)
    try await gateway.settle(again[1].id, as: .refused(code("invoice.locked")))
    #expect(try await gateway.deliver(posting("P1", on: blue)) == .pending)
    rig.pass(.seconds(3_000))
    #expect(try await gateway.documents(after: page.cursor, limit: 10).documents == [])
    rig.retry()
    let last = try await gateway.documents(after: page.cursor, limit: 10).documents
    try #require(last.map(\.id.key) == [red + ".2"])
    try await gateway.settle(last[0].id, as: .done)
    #expect(rig.troubles.records.isEmpty)
  }

  /// Its blue invoice may be older than `firstBlock`, so nobody is alerted.
  private func earlyRed() async throws {
    let red = try add(file("0009-red"))
    let first = try await gateway.documents(after: nil, limit: 10)
    try await gateway.settle(first.documents[0].id, as: .refused(code("invoice.blue_not_found")))
    try rig.restart()
    #expect(rig.troubles.records.isEmpty)
    try add(file(blue))
    let second = try await gateway.documents(after: first.cursor, limit: 10)
    try await gateway.settle(second.documents[0].id, as: .done)
    let third = try await gateway.documents(after: second.cursor, limit: 10)
    #expect(third.documents.map(\.id.key) == [red + ".1"])
  }

  /// The chain refuses the last record, so only an empty page can tell the lane of it.
  private func lostJournal() async throws {
    try add(file("0009-red"))
    let (first, refusal) = (
      try await gateway.documents(after: nil, limit: 10), try code("invoice.locked")
    )
    try await gateway.settle(first.documents[0].id, as: .refused(refusal))
    let end = try await gateway.documents(after: first.cursor, limit: 10)
    #expect(end.movesCursor)
    try rig.loseJournal()
    await #expect(throws: GatewayFault.refused(.unknownCursor)) {
      try await gateway.documents(after: end.cursor, limit: 10)
    }
    try rig.restart()
    let all = try [posting("P1", on: blue), posting("P2", on: other)]
    let again = try await gateway.documents(after: nil, limit: 10)
    _ = try await gateway.documents(after: again.cursor, limit: 10)
    #expect(try await gateway.deliver(all: all) == [.pending, .pending])
    try await gateway.settle(again.documents[0].id, as: .refused(refusal))
    _ = try await gateway.documents(after: again.cursor, limit: 10)
    #expect(try await gateway.deliver(all: all) == [.pending, .done])
  }

  private func condition() async throws {
    try rig.trust(root.replacing(#""key": "{key}","#, with: #""when": {"{matter}": 0},"#))
    try add(file(blue), matter: "-1")
    let good = try add(file(other), matter: "0")
    #expect(try await gateway.documents(after: nil, limit: 1).documents.map(\.id.key) == [good])
    #expect(rig.troubles.records.isEmpty)
  }

  private func unknownRefusal() async throws {
    let all = try [posting("A1", on: blue), posting("A2", on: blue), posting("B1", on: other)]
    rig.foreign.decide("A1", .refuses("is locked"))
    #expect(try await gateway.deliver(all: all) == [.pending, .pending, .done])
    try rig.restart()
    #expect(rig.troubles.calls.codes == ["foreign.unknown_refusal"])
    #expect(try await gateway.outcome(of: all[1].id) == .pending)
    rig.foreign.decide("A1", .takes)
    #expect(try await gateway.outcome(of: all[0].id) == .pending)
    rig.retry()
    #expect(try await gateway.outcome(of: all[1].id) == .done)
    #expect(try booked() == ["B1", "A1", "A2"] && rig.troubles.calls.isEmpty)
  }

  private func unfillable() async throws {
    let all = try [posting("A1", on: blue, fen: 0), posting("B1", on: other)]
    #expect(try await gateway.deliver(all: all) == [.pending, .done])
    #expect(rig.troubles.calls.codes == ["foreign.mapping"])
    rig.pass(.seconds(3_500))
    #expect(try await gateway.outcome(of: all[0].id) == .pending)
    rig.pass(.seconds(100))
    #expect(try await gateway.outcome(of: all[0].id) == .refused(.late))
  }

  /// No transaction passes before all are sent, and then every answer is lost.
  private func together() async throws {
    let count = ForeignChainGateway<Foreign.Chain>.callsAtOnce
    let firsts = try (0..<count).map { try posting("P\($0)", on: "\($0)") }
    rig.board.awaited.withLock { $0 = count }
    let second = try posting("Q0", on: "0")
    #expect(try await gateway.deliver(all: firsts + [second]).allSatisfy { $0 == .done })
    #expect(try booked().count == count + 1 && booked().last == "Q0")
    let lost = try [posting("L1", on: "1"), posting("L2", on: "2")]
    rig.disturb(.answerLost)
    await #expect(throws: GatewayFault.self) { try await gateway.deliver(all: lost) }
    rig.disturb(nil)
    try rig.restart()
    for document in lost { #expect(try await gateway.outcome(of: document.id) == .done) }
    #expect(try booked().count == count + 3)
  }

  private func results() async throws {
    let bare = root.replacing("confirm", with: "unused")
    try rig.trust(bare)
    let all = try (0..<3).map { try posting("P\($0)", on: "\($0)") }
    for (index, value) in [-3, -30, 1].enumerated() {
      rig.foreign.decide("P\(index)", .returns(value, hasEffect: value == 1))
    }
    #expect(try await gateway.deliver(all: Array(all.prefix(2))) == [.pending, .pending])
    let answer = rig.foreign is MemoryFabric ? "{.}" : "{code}"
    let result = """
      "result": {"returns": "(int256 code)", "answer": "\(answer)",
                 "values": {"1": "done", "-3": "invoice.locked"}}, "refusals"
      """
    try rig.trust(bare.replacing(#""refusals""#, with: result))
    #expect(
      try await gateway.deliver(all: all) == [.refused(code("invoice.locked")), .pending, .done])
    #expect(try rig.troubles.calls.codes == ["foreign.unknown_result"] && booked() == ["P2"])
  }

  private func unconfirmed() async throws {
    rig.foreign.decide("P1", .returns(-3, hasEffect: false))
    let refused = try await gateway.deliver(posting("P1", on: blue))
    #expect(refused == (rig.foreign is MemoryFabric ? .pending : .noEffect))
    try rig.trust(root.replacing(#""equals": ""#, with: #""equals": "never "#))
    let booked = try posting("P2", on: other)
    #expect(try await gateway.deliver(booked) == .pending)
    rig.pass(.seconds(7_200))
    #expect(try await gateway.outcome(of: booked.id) == .pending)
    #expect(rig.troubles.calls.codes == ["foreign.unconfirmed"])
    try rig.trust(root)
    #expect(try await gateway.outcome(of: booked.id) == .done)
    #expect(try self.booked() == ["P2"])
  }
}
