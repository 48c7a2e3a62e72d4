import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// Shares of the fund and postings, when an invoice is on two chains. Each story begins on
/// version 1 of the rules.
struct ReservationTests {
  private static let versions = TestRules.all

  private func code(_ receipt: Receipt) -> String? { Expected(receipt)?.code }

  private func upload(
    _ type: String, _ id: String, _ fen: Int64, in story: Exchange
  ) throws -> String {
    let body = SettlementUpload.with {
      ($0.id, $0.unit, $0.code, $0.number, $0.amountFen) = (id, "office", Exchange.code, "1", fen)
    }
    try story.givenSent(
      story.packet(type, body, by: "fund", from: story.province, to: "clerk"), from: story.province)
    try story.settle(from: story.province)
    let sequence = try story.province.channel(story.channel).sent
    return String(
      decoding: try story.province.sent(sequence)?.outcome.result ?? .init(), as: UTF8.self)
  }

  @Test(
    "An upload reserves the fund's share at the origin until it is revoked", arguments: versions)
  func uploaded(rules: UInt64) throws {
    let story = try Exchange(rules: 1)
    try story.givenShared("1")
    try story.finance.givenRules(rules)
    #expect(try upload("settlement.upload", "S1", 6_000, in: story) == "")

    #expect(try story.finance.invoice("1")?.remainingFen == (rules == 1 ? 10_000 : 4_000))
    let second = try upload("settlement.upload", "S2", 100, in: story)
    #expect(second == (rules == 1 ? "" : "settlement.other_invoice"))
    #expect(try upload("settlement.revoke", "S1", 6_000, in: story) == "")
    #expect(try story.finance.invoice("1")?.remainingFen == 10_000)
  }

  @Test("An upload is refused if postings leave no room for it")
  func noRoom() throws {
    let story = try Exchange(rules: 1)
    try story.givenShared("1")
    try story.finance.givenRules()
    try story.finance.given("insurer", Exchange.post("1", 5_000, "V1"))
    #expect(try upload("settlement.upload", "S1", 6_000, in: story) == "settlement.exceeds_invoice")
  }

  @Test("A shared invoice meets the settlement that named it before", arguments: versions)
  func shared(rules: UInt64) throws {
    let story = try Exchange(rules: 1)
    try story.province.decide([
      WireChange(.setMemberRoles(.with { ($0.member, $0.roles) = ("clerk", ["settler"]) })),
      WireChange(.setRegister(.with { ($0.kind, $0.organisation) = ("settlement", "office") })),
    ])
    try story.province.givenRules(rules)
    var put = SettlementPut()
    put.draft.name = "460000:S1"
    put.facts = .with {
      ($0.carePlace, $0.enrolmentPlace, $0.date) = ("460000", "460000", 20_260_101)
      ($0.institution, $0.institutionName, $0.insurance) = ("hospital-1", "医院", "310")
      ($0.totalFen, $0.pooledFen, $0.cashFen) = (10_000, 6_000, 4_000)
      $0.invoice = "\(Exchange.code):1"
    }
    try story.province.given("clerk", Exchange.call("put", put, of: "settlement"))

    try story.givenShared("1")

    #expect(try story.province.invoice("1")?.remainingFen == (rules == 1 ? 10_000 : 4_000))
  }

  /// A chain recorded invoice 1 and posted 70 and 20 yuan, and then took its range from finance,
  /// which has it too.
  private func ceded(rules: UInt64) throws -> Exchange {
    let first = try Exchange(rules: 1)
    let late = try RelayChain("national", .intl, number: 3, validators: 1, rules: 1)
    try first.givenRecorded("1", on: late)
    try late.given("fund", Exchange.post("1", 7_000, "460100:C1"))
    try late.given("insurer", Exchange.post("1", 2_000, "V2"))
    try first.givenRecorded("1", on: first.finance)
    let story = try Exchange(joining: late, to: first, over: "late", range: "4606")
    try late.givenRules(rules)
    return story
  }

  private func transfer(_ id: String, _ fen: Int64, by member: String, in story: Exchange) throws {
    let post = InvoiceRemotePost.with {
      ($0.code, $0.number, $0.amountFen, $0.postingID) = (Exchange.code, "1", fen, id)
      $0.unit = member == "fund" ? "office" : "insurance"
    }
    try story.givenSent(
      story.packet("invoice.post", post, by: member, from: story.province, hasContent: false),
      from: story.province)
  }

  @Test("An own invoice of another chain's range is neither locked nor posted", arguments: versions)
  func otherRange(rules: UInt64) throws {
    let late = try ceded(rules: rules).province
    for call in [Exchange.post("1", 100, "V3"), Exchange.lock("1", until: late.timeMs + 60_000)] {
      #expect(code(try late.submit("fund", call)) == (rules == 1 ? nil : "invoice.ceded"))
    }
  }

  @Test("The origin's share replaces it; postings go there, and a refused one is overpaid")
  func replaced() throws {
    let story = try ceded(rules: TestRules.atLeast(2))
    let (late, finance) = (story.province, story.finance)
    try finance.given("fund", Exchange.post("1", 5_000, "V9"))
    try story.givenSent(story.share("1"), from: finance)
    try story.settle(from: finance)

    var copy = try #require(try late.invoice("1"))
    #expect(copy.head.origin.chain == finance.id.data)
    #expect(copy.postings.map(\.transfer) == [.due, .due])
    #expect(!copy.postings.contains(where: copy.isSettled))
    #expect(try late.subjects("1") == Exchange.attributed)
    let list = Records.list(of: "invoice", tag: [UInt8](repeating: 0x51, count: 32), year: 2_026)
    #expect(try late.value(of: list, as: RecordTotals.self)?.records == 0)

    try transfer("460100:C1", 7_000, by: "fund", in: story)
    try transfer("V2", 2_000, by: "insurer", in: story)
    try story.settle(from: late)
    copy = try #require(try late.invoice("1"))
    #expect(copy.postings.map(\.transfer) == [.overpaid, .none])
    #expect(copy.postings.map(copy.isSettled) == [false, true])
    #expect(try finance.invoice("1")?.postedFen == 7_000)

    let unpost = InvoiceUnpost.with {
      ($0.code, $0.number, $0.postingID) = (Exchange.code, "1", "460100:C1")
    }
    try late.given("fund", Exchange.call("unpost", unpost))
  }

  @Test("Grants that another chain tells of leave room for the owner's own", arguments: versions)
  func readers(rules: UInt64) throws {
    var scope = CallScope(
      chainID: .zero, caller: try Exchange(rules: 1).finance.genesis.members[0], height: 1,
      timeMs: 1,
      attachments: [], suite: SuiteID.intl.suite, touches: [], read: { _ in nil })
    scope.rules = rules
    var head = RecordHead()
    head.readers = (0..<256).map { n in .with { ($0.member, $0.chain) = ("m\(n)", [1].data) } }
    #expect(throws: Refusal.self) { try scope.checkRoom(forReaderOf: [1], in: head) }
    #expect(((try? scope.checkRoom(forReaderOf: [], in: head)) != nil) == (rules > 1))
  }

  @Test("A unit's revoked postings push out only its own", arguments: [false, true])
  func revoked(byUnit: Bool) {
    var invoice = InvoiceState()
    invoice.revokedByUnit = byUnit
    for (number, unit) in (["fund"] + Array(repeating: "rival", count: 100)).enumerated() {
      invoice.postings = [
        .with { ($0.postingID, $0.unit, $0.place.status) = ("V\(number)", unit, .acknowledged) }
      ]
      invoice.revokePosting(at: 0)
    }
    #expect(invoice.revoked.count == (byUnit ? 65 : 64))
    #expect(invoice.revoked.contains { $0.unit == "fund" } == byUnit)
  }
}
