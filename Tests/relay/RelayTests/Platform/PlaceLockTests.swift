import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// Which lock wins: the origin decides first, and then the place that the register names.
struct PlaceLockTests {
  private let origin: Province
  private let abroad: Province
  private let facts: InvoiceFacts

  init() throws {
    (origin, abroad) = (try Province(0), try Province(1))
    facts = origin.record("1")
    origin.share(facts, with: abroad)
  }

  private func carry(_ packet: RelayPacket?) throws {
    if let packet { try abroad.acknowledge(packet, origin.receive(packet)) }
  }

  /// 60 yuan under the id V1, acknowledged by the origin.
  private func post(on chain: Province) throws {
    try carry(chain.post(facts, "V1", 6_000, origin: origin))
  }

  private func due(on chain: Province) throws -> [PlaceReport] {
    try chain.invoice(facts.asset).dueReports(to: Province.place)
  }

  /// Sends the one report that is due.
  private func report(on chain: Province) throws -> RelayPacket {
    let due = try due(on: chain)
    try #require(due.count == 1)
    return try chain.send(due[0], origin: origin)
  }

  private func settled(on chain: Province) throws {
    try post(on: chain)
    try chain.settle(report(on: chain), .none)
  }

  private func isSettled(on chain: Province) throws -> Bool {
    let invoice = try chain.invoice(facts.asset)
    return invoice.postings.contains(where: invoice.isSettled)
  }

  private func expectation(on chain: Province) throws -> PlaceReport? {
    try chain.invoice(facts.asset).expectation(of: "V1", by: "office", at: Province.place)
  }

  private func refusal(_ call: () throws -> Any?) -> String? {
    do { _ = try call() } catch { return (error as? Refusal)?.code.name ?? "\(error)" }
    return nil
  }

  private var remotePost: InvoiceRemotePost {
    InvoiceRemotePost.with {
      ($0.code, $0.number, $0.amountFen) = (facts.code, facts.number, 6_000)
      ($0.unit, $0.postingID, $0.version) = ("office", "V1", 1)
    }
  }

  private var remoteUnpost: InvoiceRemoteUnpost {
    InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (facts.code, facts.number, "office", "V1")
    }
  }

  private static let no = Array("platform.locked".utf8)

  @Test("A posting is settled once its origin and then the place have acknowledged it")
  func order() throws {
    let packet = try abroad.post(facts, "V1", 6_000, origin: origin)
    #expect(try due(on: abroad).isEmpty)
    #expect(refusal { try abroad.send("invoice.post", remotePost) } == "invoice.under_way")

    try carry(packet)
    #expect(try !isSettled(on: abroad))
    let report = try report(on: abroad)
    #expect(try !isSettled(on: abroad) && due(on: abroad).isEmpty)

    try abroad.settle(report, .none)
    #expect(try isSettled(on: abroad) && due(on: abroad).isEmpty)
    // The origin neither asks the place for another chain's unit, nor knows its answer.
    #expect(try due(on: origin).isEmpty && !isSettled(on: origin))
  }

  @Test("Without a place in the register the origin alone settles a posting")
  func noPlace() throws {
    let chain = try Province(2, place: "")
    origin.share(facts, with: chain)
    let packet = try #require(try chain.post(facts, "V1", 6_000, origin: origin))
    #expect(try !isSettled(on: chain))

    try chain.acknowledge(packet, origin.receive(packet))
    #expect(try isSettled(on: chain) && due(on: chain).isEmpty)

    try chain.unpost(facts, "V1", origin: origin)
    #expect(try !isSettled(on: chain))
  }

  @Test("What the place refuses is free at once where the invoice was recorded")
  func refusedAtOrigin() throws {
    try post(on: origin)
    try origin.settle(report(on: origin), .effect, Self.no)

    #expect(try origin.invoice(facts.asset).remainingFen == 10_000)
    #expect(try due(on: origin).isEmpty)
  }

  @Test("What the place refuses abroad counts until a router has freed it at the origin")
  func refusedAbroad() throws {
    try post(on: abroad)
    try abroad.settle(report(on: abroad), .effect, Self.no)
    #expect(try !isSettled(on: abroad))
    #expect(try origin.invoice(facts.asset).postedFen == 6_000)
    #expect(refusal { try abroad.send("invoice.post", remotePost) } == "message.other_facts")
    // Any other end would free it here alone.
    #expect(refusal { try abroad.send("invoice.unpost", remoteUnpost) } == "invoice.other_origin")

    try carry(report(on: abroad))
    for chain in [origin, abroad] { #expect(try chain.invoice(facts.asset).postings.isEmpty) }
    #expect(try due(on: abroad).isEmpty)
  }

  @Test("A report that came too late is neither consent nor refusal, and is sent again")
  func late() throws {
    try post(on: origin)
    for _ in 0..<2 {
      try origin.settle(report(on: origin), .effect, Array("gateway.late".utf8))
      #expect(try !isSettled(on: origin) && origin.invoice(facts.asset).postedFen == 6_000)
    }
    try origin.settle(report(on: origin), .none)
    #expect(try isSettled(on: origin))
  }

  @Test("A place that takes back its consent frees nothing, since money may have moved")
  func disputed() throws {
    try settled(on: origin)
    let again = try #require(try expectation(on: origin))

    try origin.settle(origin.send(again, origin: origin), .effect, Self.no)
    #expect(try !isSettled(on: origin) && due(on: origin).isEmpty)
    #expect(
      refusal { try origin.post(facts, "V2", 6_000, origin: origin) } == "invoice.exceeds_remaining"
    )

    try origin.settle(origin.send(again, origin: origin), .none)
    #expect(try isSettled(on: origin))
  }

  @Test("The place learns of a revocation before it hears of a new posting under the same id")
  func revoked() throws {
    try post(on: origin)
    let first = try report(on: origin)
    // A silent place holds up no revocation.
    try origin.unpost(facts, "V1", origin: origin)
    try post(on: origin)
    try origin.settle(first, .none)
    #expect(try !isSettled(on: origin))
    #expect(refusal { try origin.send("invoice.post", remotePost) } == "message.other_facts")

    let end = try report(on: origin)
    #expect(end.messageType == "invoice.unpost")
    try origin.settle(end, .none)
    try origin.settle(report(on: origin), .none)
    #expect(try isSettled(on: origin) && origin.invoice(facts.asset).revoked.isEmpty)
  }

  @Test("Revoked postings that a silent place never takes do not fill an invoice")
  func revokedBound() throws {
    for number in 0..<InvoiceContract.Limit.revoked + 2 {
      try origin.post(facts, "V\(number)", 1, origin: origin)
      try origin.send(try #require(try due(on: origin).last), origin: origin)
      try origin.unpost(facts, "V\(number)", origin: origin)
    }
    #expect(try origin.invoice(facts.asset).revoked.count == InvoiceContract.Limit.revoked)
  }

  @Test("Time, amount and transaction number of a payment reach the place, as the unit gave them")
  func feedback() throws {
    try post(on: abroad)
    #expect(refusal { try abroad.reportPayment(facts, "V1", 6_000) } == "invoice.not_settled")
    try abroad.settle(report(on: abroad), .none)
    try abroad.reportPayment(facts, "V1", 5_000)
    #expect(refusal { try abroad.reportPayment(facts, "V1", 5_000) } == "record.duplicate")

    let packet = try report(on: abroad)
    var told = try InvoiceRemotePost(serializedBytes: packet.body)
    #expect(packet.messageType == "invoice.feedback")
    #expect(told.payment.timeMs == abroad.nowMs && told.payment.amountFen == 5_000)
    #expect(told.payment.transaction == "T-V1")
    #expect(try isSettled(on: abroad))

    // The payment bounced and was made again, while the first feedback was under way.
    try abroad.reportPayment(facts, "V1", 5_000) { $0.transaction = "T-2" }
    try abroad.settle(packet, .none)
    told.version = 1
    #expect(refusal { try abroad.send("invoice.feedback", told) } == "message.other_facts")
    try abroad.settle(report(on: abroad), .none)
    #expect(try due(on: abroad).isEmpty)
  }

  @Test("A payment is within its posting and not in the future, and only its unit reports it")
  func badPayments() throws {
    try settled(on: origin)
    let changes: [(inout InvoicePayment) -> Void] = [
      { $0.amountFen = 6_001 }, { $0.amountFen = 0 }, { $0.timeMs = 0 },
      { $0.timeMs += Province.hourMs }, { $0.transaction = "" },
    ]
    for change in changes {
      #expect(
        refusal { try origin.reportPayment(facts, "V1", 6_000, change) } == "record.malformed")
    }
    #expect(
      refusal { try origin.reportPayment(facts, "V1", 6_000, by: Province.rival) }
        == "invoice.posting_not_found")
  }

  @Test("Nobody reports what the ledger does not have, for another unit, or to somebody else")
  func forgedReports() throws {
    try post(on: abroad)
    func sent(
      over channel: String = Province.place, by member: Member = Province.gateway,
      _ change: (inout InvoiceRemotePost) -> Void = { _ in }
    ) -> String? {
      var post = remotePost
      change(&post)
      return refusal { try abroad.send("invoice.post", post, over: channel, by: member) }
    }
    #expect(sent(by: Province.rival) == "message.other_unit")
    #expect(sent(over: "bank") == "message.other_facts")
    #expect(sent(over: abroad.channel(to: origin)) == "invoice.not_place")
    #expect(sent { $0.amountFen = 1 } == "message.other_facts")
    #expect(sent { $0.postingID = "V2" } == "message.other_facts")
    #expect(sent { $0.version = 1_000 } == "message.other_facts")
    #expect(sent { $0.payment.amountFen = 1 } == "relay.malformed")
    #expect(sent(by: Province.fund) == nil)
    #expect(sent { $0.version = 2 } == "invoice.under_way")
  }

  @Test("A router ends no posting that the place has not refused")
  func routerCannotRevoke() throws {
    try settled(on: abroad)
    let channel = abroad.channel(to: origin)
    var unpost = remoteUnpost
    #expect(
      refusal { try abroad.send("invoice.unpost", unpost, over: channel) }
        == Refusal.Code
        .notPermitted.name)
    unpost.version = 1
    #expect(refusal { try abroad.send("invoice.unpost", unpost) } == "message.other_facts")
    unpost.postingID = "V2"
    #expect(
      refusal { try abroad.send("invoice.unpost", unpost, over: channel) } == "invoice.not_place")
  }

  @Test("A comparison fits its packets, and an answer that is too short confirms nothing more")
  func comparison() throws {
    try settled(on: origin)
    let entry = try #require(try expectation(on: origin)).entry
    let entries = (0..<1_000).map { number in
      var entry = entry
      entry.postingID = "V\(number)"
      return entry
    }
    let questions = InvoiceComparison.asking(about: entries, as: "day")
    #expect(questions.flatMap(\.entries) == entries)
    for question in questions { try origin.send(InvoiceComparison.messageType, question) }

    let asked = questions[0].entries
    #expect(questions[0].differing(by: [0b1111_1101]) == [asked[1]] + asked[8...])
    #expect(questions[0].differing(by: []) == asked)
  }
}
