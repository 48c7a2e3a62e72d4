import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// No share is paid that the invoice's origin has not reserved.
@Suite(.judged) struct OriginReservationTests {
  private let visit = Visit(1)

  private func nation(_ older: [String: UInt64] = [:], without change: RuleChange? = nil)
    async throws -> Nation
  {
    try await Nation(rules: older, without: change)
  }

  @Test("A settlement waits out an outage", arguments: [nil, RuleChange.originReservations])
  func outage(without change: RuleChange?) async throws {
    let nation = try await nation(without: change)
    nation.router(of: "hainan").isAway = true
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    #expect(try await nation.dueFen() == (change == nil ? 0 : Visit.shareFen))
    guard change == nil else { return }
    #expect(nation.causes(of: "460000:S1", at: "hainan/insurance") == ["compare.not_reserved"])

    nation.pass(seconds: 5 * 86_400)
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(try await nation.dueFen() == Visit.shareFen)
    #expect(try nation.reservedFen(visit) == Visit.shareFen && nation.pair(visit).reservedAtOrigin)
    #expect(nation.desk("hainan/insurance").todos.isEmpty)
    #expect(nation["hainan"].names(in: SettledShare.uploads).isEmpty)
    try await Bureau(nation["hainan"]).approveMonth(of: visit)
  }

  @Test(
    "Where no contract holds a settlement, its month is not approved",
    arguments: [(2, true), (4, false)])
  func approval(rules: UInt64, namesInvoice: Bool) async throws {
    let nation = try await nation(["hainan": rules])
    nation.router(of: "hainan").isAway = true
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit, namesInvoice: namesInvoice)
    try await nation.upgrade()
    let bureau = Bureau(nation["hainan"])
    await #expect(throws: Objection.self) { try await bureau.approveMonth(of: visit) }
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    try await bureau.approve("460000:M1")
    #expect(try nation.reservedFen(visit) == Visit.shareFen)
  }

  @Test("The first reviewer checks that too, so that the last one cannot pass it alone")
  func firstReview() async throws {
    let nation = try await nation()
    nation.router(of: "hainan").isAway = true
    try await nation.settle(visit, namesInvoice: false)
    let (bureau, name) = (Bureau(nation["hainan"]), "460000:M1")
    try await bureau.claimMonth(of: visit, 202_507, as: name)
    try await bureau.assessAsAsked(name)
    let claim = try nation.claim(name, on: "hainan")
    await #expect(throws: Objection.self) {
      try await nation["hainan"]["review-1"].check(claim, named: name, before: "review", by: nil)
    }
  }

  @Test("A share that the patient got during an outage is not paid again")
  func claimedMeanwhile() async throws {
    let nation = try await nation()
    try await nation.publish(in: ["beijing"], percent: 100)
    nation.router(of: "hainan").isAway = true
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    let claim = try await nation.apply(visit)
    try await Bureau(nation["beijing"]).review(claim)
    try await Bureau(nation["beijing"]).decide(claim)
    try await nation.settle()
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(try nation.pair(visit).differing == ["refusedAtOrigin"])
    #expect(try await nation.dueFen() == 0)
    #expect(await nation.decide(.waive, visit) == "settlement.no_waiver")
  }

  @Test("A share is reserved through the hub before its invoice exists, and freed at its end")
  func throughHub() async throws {
    let nation = try await nation()
    try await nation.settle(visit, in: "beijing")
    let first = try nation["beijing"].records(RelaySentPacket.self, "relay.sent").map(\.state)
    #expect(first.contains { $0.outcome.result.elementsEqual("settlement.no_route".utf8) })
    #expect(try await nation.dueFen(in: "beijing") == Visit.shareFen)
    try await nation.record(invoice: visit.invoiceFile())
    #expect(try nation.reservedFen(visit) == Visit.shareFen)

    let (settler, record) = (nation["beijing"]["insurance"], visit.settlement(in: "beijing"))
    let sent = try nation["beijing"].value(
      SettlementReservationState.self, SettlementContract.reservation(of: record.key))
    var end = try #require(sent?.granted)
    (end.ends, end.round) = (true, end.round + 1)
    let way = Crossing(over: "beijing-national", to: "insurance")
    let fault = await #expect(throws: LedgerClientFault.self) {
      try await settler.submit(settler.packet("settlement.reserve", end, over: way))
    }
    #expect(fault?.refusalCode == "message.no_decision")
    try await Bureau(nation["beijing"]).step("revoke", record, as: "insurance")
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == 0)
    #expect(try !nation.holds(visit.invoice, on: "national"))
  }

  @Test("An owed share's to-do outlasts a pause of its flow or partner", arguments: [true, false])
  func pausedSync(keepsPartners: Bool) async throws {
    let nation = try await nation()
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    let (bureau, desk) = (Bureau(nation["hainan"]), nation.desk("hainan/insurance"))
    try await bureau.approveMonth(of: visit)
    try await bureau.step("revoke", visit.settlement, as: "insurance")
    try await nation.settle()
    for isPaused in [true, false] {
      await desk.resume {
        $0.flows = isPaused && keepsPartners ? [] : desk.member.flows
        $0.partners = isPaused && !keepsPartners ? nil : desk.member.partners
      }
      nation.pass(seconds: 3_600)
      try await nation.settle()
      let causes = desk.todos.filter { $0.job.rule == "reserveShare" }.map(\.failure?.code)
      #expect(causes == [isPaused ? "desk.turned_off" : "sync.share_owed"])
    }
  }

  @Test("A revoked share stays reserved until the hospital's debt has ended")
  func owedShare() async throws {
    let nation = try await nation()
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    let bureau = Bureau(nation["hainan"])
    try await bureau.approveMonth(of: visit)
    try await bureau.step("revoke", visit.settlement, as: "insurance")
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == Visit.shareFen)
    #expect(nation.causes(of: "460000:S1", at: "hainan/insurance") == ["sync.share_owed"])

    let (settler, asset) = (
      nation["hainan"]["insurance"], SettlementContract.reservation(of: "460000:S1")
    )
    var end = try #require(try nation["hainan"].value(SettlementReservationState.self, asset))
      .granted
    (end.ends, end.round) = (true, end.round + 1)
    let way = Crossing(over: "hainan-finance", to: "finance")
    let refusal = await code {
      try await settler.submit(settler.packet("settlement.reserve", end, over: way))
    }
    #expect(refusal == "message.no_decision")

    // An approved repayment is no money yet.
    try await bureau.claimMonth(of: visit, 202_507, as: "460000:M2")
    try await bureau.assessAsAsked("460000:M2")
    try await bureau.step("review", Claims.asset("460000:M2"), as: "review-1")
    try await bureau.approve("460000:M2")
    nation.pass(seconds: 600)
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == Visit.shareFen)

    for claim in ["460000:M2", "460000:M1"] { try await bureau.withdraw(claim) }
    nation.pass(seconds: 600)
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == 0)
  }

  @Test("A share follows its treatment to a reissued invoice that does not state it")
  func reissued() async throws {
    let nation = try await nation()
    try await nation.publish(in: ["beijing"])
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.recordSettlement(of: visit)
    try await nation.record(invoice: visit.redFile())
    try await nation.record(invoice: visit.reissued.invoiceFile())
    let claim = try await nation.apply(visit.reissued, with: ["settlements": ["460000:S1"]])
    #expect(try nation.claim(claim).grantedFen == Visit.benefitFen - Visit.shareFen)
    #expect(nation.causes(of: "460000:S1", at: "hainan/insurance") == ["compare.differs"])
    #expect(await nation.decide(.accept, visit, invoice: visit.reissued.invoice.key) == nil)
    #expect(try [visit, visit.reissued].map(nation.reservedFen) == [0, Visit.shareFen])
  }

  @Test("The share of a reversed invoice is owed until the invoice is issued again")
  func reversed() async throws {
    let (nation, visit) = (try await nation(), Visit(1, isSettled: true))
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    try await Bureau(nation["hainan"]).approveMonth(of: visit)
    let ledger = nation["hainan"]["insurance"].ledger
    try await nation.record(invoice: visit.redFile())
    try await nation.settle()
    #expect(try nation.pair(visit).differing == ["invoiceEnded"])
    #expect(try await ledger.debts(of: "bureau").map(\.fen) == [Visit.shareFen])

    try await nation.record(invoice: visit.reissued.invoiceFile())
    try await nation.settle()
    #expect(try await ledger.debts(of: "bureau").isEmpty)
    #expect(try await nation.dueFen() == 0)
  }

  @Test("One province pays a settlement", arguments: ["hainan", "beijing"], [true, false])
  func twoProvinces(insuredIn home: String, namesInvoice: Bool) async throws {
    let nation = try await nation()
    try await nation.record(
      settlement: visit.settlementFile(insuredIn: home, namesInvoice: namesInvoice))
    try await nation.settle()
    try await nation.settle(visit, in: "beijing", namesInvoice: namesInvoice)
    #expect(try nation.pair(visit, in: "beijing").differing == ["numberTwice"])
    #expect(try await [nation.dueFen(), nation.dueFen(in: "beijing")] == [Visit.shareFen, 0])

    // Two people may say that it is another settlement, which cannot have the same invoice.
    #expect(await nation.decide(.accept, visit, in: "beijing") == nil)
    #expect(try await nation.dueFen(in: "beijing") == (namesInvoice ? 0 : Visit.shareFen))
  }

  @Test("Behind an older hub, a settlement of another province's hospital needs a waiver")
  func olderHub() async throws {
    let nation = try await nation(["national": 2])
    try await nation.settle(visit, in: "beijing", namesInvoice: false)
    let bureau = Bureau(nation["beijing"])
    await #expect(throws: Objection.self) { try await bureau.approveMonth(of: visit) }
    #expect(await nation.decide(.waive, visit, in: "beijing") == nil)
    try await bureau.approve("110000:M1")
  }

  @Test("A settlement of version 2 whose copy is there too stops a month's approval")
  func copyOfSameNumber() async throws {
    let nation = try await nation(Nation.everywhere(2))
    try await nation.record(
      settlement: visit.settlementFile(insuredIn: "beijing", namesInvoice: false))
    try await nation.settle(visit, in: "beijing", namesInvoice: false)
    for province in ["hainan", "beijing"] { try nation.move(province) }
    await #expect(throws: Objection.self) {
      try await Bureau(nation["beijing"]).approveMonth(of: visit)
    }
    try await Bureau(nation["hainan"]).approveMonth(of: visit)
  }

  @Test("A person chooses among invoices of the same person, day and total")
  func twoCandidates() async throws {
    let nation = try await nation()
    for visit in [visit, visit.reissued] { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.settle()
    try await nation.settle(visit, namesInvoice: false)
    #expect(nation.causes(of: "460000:S1", at: "hainan/insurance") == ["compare.unnamed"])
    let bureau = Bureau(nation["hainan"])
    await #expect(throws: Objection.self) { try await bureau.approveMonth(of: visit) }
    #expect(await nation.decide(.release, visit, invoice: visit.reissued.invoice.key) == nil)
    try await bureau.approve("460000:M1")
    #expect(try [visit, visit.reissued].map(nation.reservedFen) == [Visit.shareFen, 0])
  }

  @Test("An older origin or channel gets all funds as an upload", arguments: [true, false])
  func upload(isOlderOrigin: Bool) async throws {
    let rules = isOlderOrigin ? ["finance": UInt64(2)] : [:]
    let nation = try await Nation(rules: rules) { manifest in
      manifest.channels[0].messageTypes.removeAll { !isOlderOrigin && $0 == "settlement.reserve" }
    }
    let visit = Visit(1, otherFundsFen: 30_000)
    try await nation.settle(visit)
    #expect(try await nation.dueFen() == 0)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == Visit.shareFen + 30_000)
    #expect(try await nation.dueFen() == Visit.shareFen)
    #expect(nation.desk("hainan/insurance").todos.isEmpty)
    try await Bureau(nation["hainan"]).step("revoke", visit.settlement, as: "insurance")
    try await nation.settle()
    #expect(try nation.reservedFen(visit) == 0)
  }

  @Test("Without uploads, the unstated share is posted, counts once, and ends with its settlement")
  func postedShare() async throws {
    let nation = try await Nation(rules: ["finance": 2]) {
      $0.channels[0].messageTypes.removeAll { $0.hasPrefix("settlement.") }
    }
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    #expect(try nation.posted(visit) == ["settlement.S1": Visit.shareFen])
    #expect(try await nation.dueFen() == Visit.shareFen)
    #expect(await nation.act(.unpost(posting: "settlement.S1"), on: visit) == "record.in_use")

    try await nation.publish(in: ["hainan"], percent: 100)
    let (claim, bureau) = (try await nation.apply(visit, in: "hainan"), Bureau(nation["hainan"]))
    try await bureau.review(claim)
    try await bureau.decide(claim)
    try await nation.settle()
    try await bureau.step("refund", visit.settlement, as: "insurance")
    try await nation.settle()
    #expect(try nation.posted(visit) == [claim: Play.benefitFen - Visit.shareFen])
  }

  @Test("A posted share stays while the hospital owes it, whatever a client sends")
  func owedPostedShare() async throws {
    let nation = try await Nation(rules: ["finance": 2]) {
      $0.channels[0].messageTypes.removeAll { $0.hasPrefix("settlement.") }
    }
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle(visit)
    let bureau = Bureau(nation["hainan"])
    let month = try await bureau.approveMonth(of: visit)
    try await bureau.step("revoke", visit.settlement, as: "insurance")
    try await nation.settle()
    #expect(await nation.act(.unpost(posting: "settlement.S1"), on: visit) == "record.in_use")
    #expect(try nation.posted(visit) == ["settlement.S1": Visit.shareFen])

    try await bureau.withdraw(month)
    let desk = nation.desk("hainan/insurance")
    let todo = try #require(desk.todos.first { $0.failure?.code == "sync.share_owed" })
    _ = try await desk.context.decide(.perform, on: todo.job)
    try await nation.settle()
    #expect(try nation.posted(visit).isEmpty)
  }

  @Test("Behind an older hub, a stated share counts only in its invoice's province")
  func statedShare() async throws {
    let (nation, visit) = (try await nation(["national": 2]), Visit(1, isSettled: true))
    try await nation.record(invoice: visit.invoiceFile())
    for province in ["hainan", "beijing"] { try await nation.settle(visit, in: province) }
    try await nation.apply(visit)
    #expect(try await [nation.dueFen(), nation.dueFen(in: "beijing")] == [Visit.shareFen, 0])
  }

  @Test("Where a channel takes no packet for it, a stated share counts, and one waiver serves all")
  func waiver() async throws {
    let nation = try await Nation { manifest in
      manifest.channels[0].messageTypes.removeAll {
        $0.hasPrefix("settlement.") || $0 == "invoice.post"
      }
    }
    for visit in [visit, Visit(2), Visit(3, isSettled: true)] {
      try await nation.record(invoice: visit.invoiceFile())
      try await nation.settle(visit)
    }
    #expect(try await nation.dueFen() == Visit.shareFen)
    #expect(await nation.decide(.waive, visit) == nil)
    let month = try await Bureau(nation["hainan"]).approveMonth(of: visit)
    #expect(try nation.claim(month, on: "hainan").grantedFen == 3 * Visit.shareFen)
    #expect(try nation["hainan"].value(InvoiceState.self, visit.invoice)?.fundFen == Visit.shareFen)
  }

  @Test("A settlement from before the move to version 3 goes on counting")
  func moved() async throws {
    let nation = try await nation(["hainan": 2])
    try await nation.settle(visit)
    try nation.move("hainan", toRules: 3)
    nation.router(of: "hainan").isAway = true
    let settler = nation["hainan"]["insurance"]
    try await settler.submit(settler.reserve(settlement: "460000:S1", invoice: ""))
    #expect(try await nation.dueFen() == Visit.shareFen)

    let way = Crossing(over: "hainan-finance", to: "finance")
    try await settler.submit(settler.upload(settlement: "460000:S1", revokes: false, over: way))
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(try nation.pair(visit).reservedAtOrigin)
  }
}
