import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A treatment stays within its bill although its records do not name each other.
@Suite(.judged) struct TreatmentTests {
  private let visit = Visit(1)
  private let rest = Visit.totalFen - Visit.shareFen
  private let refused = "invoice.same_treatment"

  /// Hainan gets no copy, so only finance can tie its settlement to the invoice.
  private func nationWithoutCollecting() async throws -> Nation {
    let nation = try await Nation {
      $0.routers[2].shares?.removeFirst()
    }
    try await nation.publish(in: ["beijing"], percent: 100)
    try await nation.record(invoice: visit.invoiceFile())
    return nation
  }

  private func decideClaim(in nation: Nation) async throws -> String {
    let claim = try await nation.apply(visit)
    try await Bureau(nation["beijing"]).review(claim)
    try await Bureau(nation["beijing"]).decide(claim)
    try await nation.settle()
    return claim
  }

  @Test(
    "The origin keeps a share without an invoice from another province", arguments: [true, false])
  func shareFirst(isReleased: Bool) async throws {
    let nation = try await nationWithoutCollecting()
    try await nation.settle(visit, namesInvoice: false)
    let claim = try await decideClaim(in: nation)
    #expect(try nation.posted(visit).isEmpty && nation.causes(of: claim) == [refused])

    if isReleased {
      #expect(await nation.decide(.release, visit, invoice: visit.invoice.key) == nil)
    } else {
      try await Bureau(nation["hainan"]).step("void", visit.settlement, as: "insurance")
      try await nation.settle()
    }
    try await DecidedClaim(claim, in: nation["beijing"]["insurance"]).advance(insists: true)
    try await nation.settle()
    #expect(try nation.claim(claim).status == .approved)
  }

  @Test("Such a share is held back if it comes after the posting, until two people decide")
  func postingFirst() async throws {
    let nation = try await nationWithoutCollecting()
    _ = try await decideClaim(in: nation)
    try await nation.settle(visit, namesInvoice: false)
    #expect(try await nation.dueFen() == 0)
    #expect(await nation.decide(.waive, visit) == nil)
    #expect(try await nation.dueFen() == Visit.shareFen && nation.pair(visit).numberReserved)
  }

  @Test(
    "A settlement that is weeks apart limits postings, and awaits a link",
    arguments: ["2025-06-20", "2025-08-01"])
  func weeksApart(day: String) async throws {
    let nation = try await Nation(rules: Nation.everywhere(3))
    var other = Visit(2)
    other.hospital = "H46010000099"
    for visit in [visit, other] { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.record(
      settlement: visit.settlementFile(insuredIn: "hainan", namesInvoice: false, day: day))
    try await nation.settle()
    #expect(await nation.act(.post(fen: rest + 1, posting: "V1"), on: visit) == refused)
    await nation.act(.post(fen: rest, posting: "V2"), on: visit)
    await nation.act(.post(fen: Visit.totalFen, posting: "V3"), on: other)
    #expect(try [visit, other].map(nation.posted) == [["V2": rest], ["V3": Visit.totalFen]])
    #expect(nation.causes(of: "460000:S1", at: "hainan/insurance") == ["compare.unnamed"])
    let stored = try #require(nation.desk("hainan/insurance").todos.first?.failure)
    let shown = Language.$current.withValue(.chinese) {
      "\(Words(remedy: stored.remedy, of: stored.code))"
    }
    #expect(shown.hasPrefix("结算 460000:S1"))
  }

  @Test(
    "A reissued invoice inherits what was paid of the first",
    arguments: ["share", "posting", "claim"])
  func reissued(after payment: String) async throws {
    let office = try await Office(approving: payment == "claim" ? visit : nil)
    let nation = office.nation
    if payment != "claim" { try await office.issue(visit.invoiceFile()) }
    if payment == "share" { try await nation.settle(visit) }
    if payment == "posting" {
      await nation.act(.post(fen: Visit.shareFen, posting: "V0"), on: visit)
    }
    try await office.issue(visit.redFile())
    try await office.issue(visit.reissued.invoiceFile())
    let left = payment == "claim" ? Visit.totalFen - Visit.benefitFen : rest
    for id in ["V1", "460000:V1"] {
      #expect(await nation.act(.post(fen: left + 1, posting: id), on: visit.reissued) == refused)
    }
    await nation.act(.post(fen: left, posting: "V2"), on: visit.reissued)
    #expect(try nation.posted(visit.reissued) == ["V2": left])
    guard payment == "posting" else { return }
    #expect(nation.causes(of: "V0", at: "hainan/insurance") == ["invoice.posting_lapsed"])
    await nation.act(.unpost(posting: "V0"), on: visit)
    #expect(nation.causes(of: "V0", at: "hainan/insurance").isEmpty)
    await nation.act(.post(fen: Visit.shareFen, posting: "V3"), on: visit.reissued)
    #expect(try nation.posted(visit.reissued).count == 2)
  }

  @Test("Postings whose ids only look like claims add up, and lapse as plain ones")
  func claimLikeIDs() async throws {
    let office = try await Office(approving: visit)
    let (nation, left) = (office.nation, Visit.totalFen - Visit.benefitFen)
    try await office.issue(visit.redFile())
    try await office.issue(visit.reissued.invoiceFile())
    await nation.act(.post(fen: left, posting: "460000:V1"), on: visit.reissued)
    #expect(await nation.act(.post(fen: 1, posting: "460000:V2"), on: visit.reissued) == refused)

    try await office.issue(visit.reissued.redFile())
    #expect(nation.causes(of: "460000:V1", at: "hainan/insurance") == ["invoice.posting_lapsed"])
    let third = visit.reissued.reissued
    try await office.issue(third.invoiceFile())
    #expect(await nation.act(.post(fen: 1, posting: "V3"), on: third) == refused)
  }

  @Test("No province posts on a replacement while the first invoice is paid in another")
  func claimedElsewhere() async throws {
    let office = try await Office()
    let (nation, beijing) = (office.nation, Bureau(office.nation["beijing"]))
    try await nation.publish(percent: 100)
    try await office.issue(visit.reissued.invoiceFile())
    let second = try await nation.apply(visit.reissued)
    try await office.pay(office.approve(visit))
    try await office.issue(visit.redFile())
    try await beijing.review(second)
    try await beijing.decide(second)
    try await nation.settle()
    #expect(try nation.posted(visit.reissued).isEmpty && nation.causes(of: second) == [refused])
  }

  @Test("Releasing another patient's settlement leaves an invoice its own share")
  func twoPatients() async throws {
    let nation = try await nationWithoutCollecting()
    for visit in [visit, Visit(2)] { try await nation.settle(visit, namesInvoice: false) }
    #expect(await nation.decide(.release, Visit(2), invoice: visit.invoice.key) == nil)
    #expect(try await nation.causes(of: decideClaim(in: nation)) == [refused])
  }

  @Test("A claim names a settlement that another province linked later, and lapses with it")
  func linkedLater() async throws {
    let office = try await Office(in: "beijing")
    let nation = office.nation
    try await nation.publish(in: ["beijing"])
    try await office.issue(visit.invoiceFile())
    try await nation.record(
      settlement: visit.settlementFile(insuredIn: "beijing", namesInvoice: false))
    try await nation.settle()
    try await office.pay(office.approve(nation.apply(visit, with: ["settlements": ["460000:S1"]])))
    try await Bureau(nation["hainan"]).step("refund", visit.settlement, as: "insurance")
    #expect(try await office.debts() == [Visit.benefitFen - Visit.shareFen])
  }

  @Test("A month waits while a settlement's invoice number may be mistyped")
  func mistyped() async throws {
    let office = try await Office()
    try await office.issue(visit.invoiceFile())
    try await office.nation.settle(visit.reissued)
    await #expect(throws: Objection.self) { try await office.bureau.approveMonth(of: visit) }
    #expect(await office.nation.decide(.accept, visit, invoice: visit.invoice.key) == nil)
    #expect(try office.nation.reservedFen(visit) == Visit.shareFen)
    try await office.bureau.approve("460000:M1")
  }

  @Test("After a set-off, the patient's next visit of the same price is free")
  func nextVisit() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    _ = try await office.approve(visit.reissued)
    var next = Visit(2)
    next.person = visit.person
    try await office.issue(next.invoiceFile())
    await office.nation.act(.post(fen: Visit.totalFen, posting: "V1"), on: next)
    #expect(try office.nation.posted(next) == ["V1": Visit.totalFen])
  }

  @Test("A province that lacks the settlement gets no reissued invoice that hides it")
  func reissuedElsewhere() async throws {
    let office = try await Office()
    try await office.issue(visit.invoiceFile())
    try await office.nation.settle(visit)
    try await office.issue(visit.redFile())
    try await office.issue(visit.reissued.invoiceFile())
    try await office.nation.apply(visit.reissued)
    let number = visit.reissued.applicationNumber(in: "beijing")
    #expect(office.nation.causes(of: number) == ["application.settled_invoice"])
  }
}
