import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// What any fund paid at the hospital is not reimbursed again.
@Suite(.judged) struct FundShareTests {
  private static let patientsFen: Int64 = 4_091

  @Test(
    "A claim gets at most what all funds left, whichever paper states them", arguments: [2, 3],
    ["invoice", "settlement", "unnamed settlement", "other institution"])
  func claim(rules: UInt64, source: String) async throws {
    let nation = try await Nation(rules: Nation.everywhere(rules))
    try await nation.publish(in: ["hainan"])
    var visit = Visit(1, isSettled: source == "invoice", otherFundsFen: 30_000)
    try await nation.record(
      invoice: visit.invoiceFile().replacing("<SettlementID>S1</SettlementID>", with: ""))
    if source == "other institution" { visit.hospital = "H46010000099" }
    if source != "invoice" {
      try await nation.record(
        settlement: visit.settlementFile(
          insuredIn: "hainan", namesInvoice: source != "unnamed settlement"))
    }
    try await nation.settle()
    let name = try await nation.apply(visit, in: "hainan")
    #expect(try nation.claim(name, on: "hainan").grantedFen == Self.patientsFen)

    let handler = nation["hainan"]["insurance"]
    try await Bureau(nation["hainan"]).step("return", Claims.asset(name), as: "review-1")
    try await Bureau(nation["hainan"]).step("accept", Claims.asset(name), as: "insurance")
    func grant(_ fen: Int64) async throws {
      var assessing = AssessClaim(name)
      (assessing.typedFen, assessing.decision) = (fen, .of("insurance"))
      try await handler.submit(assessing.prepare(in: handler).plan)
    }
    let fault = await #expect(throws: LedgerClientFault.self) {
      try await grant(Self.patientsFen + 1)
    }
    // The contract refuses it if the invoice's record has all funds, and otherwise the client does.
    let recordedFen = try nation["hainan"].value(InvoiceState.self, visit.invoice)?.fundFen
    let expected: [String] =
      recordedFen == Visit.totalFen - Self.patientsFen
      ? ["claim.sums_differ", "assessment.grantedFen", "4092, 4091 are unpaid"]
      : ["claim.exceeds_unfunded", "grantedFen", "4092, 4091 are left"]
    let refusal = Obstacle(fault: try #require(fault))
    #expect([refusal.code, refusal.field, refusal.value] == expected)
    try await grant(Self.patientsFen)
  }

  @Test("Under version 2, a reviewer finds the amount that a handler's own client has granted")
  func ownClient() async throws {
    let nation = try await Nation(rules: Nation.everywhere(2))
    try await nation.publish(in: ["hainan"])
    let visit = Visit(1, isSettled: true, otherFundsFen: 30_000)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.record(settlement: visit.settlementFile(insuredIn: "hainan"))
    let name = try await nation.apply(visit, in: "hainan")
    var claim = try nation.claim(name, on: "hainan")
    let reviewer = nation["hainan"]["review-1"]
    try await reviewer.check(claim, named: name, before: "review", by: nil)
    claim.facts.assessment.grantedFen += 1
    let fault = await #expect(throws: LedgerClientFault.self) {
      try await reviewer.check(claim, named: name, before: "review", by: nil)
    }
    #expect(fault?.refusalCode == "claim.exceeds_unfunded")
  }

  @Test("The origin lets nobody post other funds' shares", arguments: [nil, RuleChange.allFunds])
  func postings(without change: RuleChange?) async throws {
    let nation = try await Nation(rules: Nation.everywhere(3), without: change)
    let visits = (1...2).map { Visit($0, isSettled: $0 == 1, otherFundsFen: 30_000) }
    for visit in visits { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.record(settlement: visits[1].settlementFile(insuredIn: "hainan"))
    try await nation.settle()
    for visit in visits {
      let left = try nation["finance"].value(InvoiceState.self, visit.invoice)?.remainingFen
      #expect(left == Self.patientsFen + (change == nil ? 0 : 30_000))
    }
  }

  @Test("A settlement that comes after the assessment stops the claim")
  func lateSettlement() async throws {
    let nation = try await Nation()
    try await nation.publish(in: ["beijing"])
    let (visit, bureau) = (Visit(1), Bureau(nation["beijing"]))
    try await nation.record(invoice: visit.invoiceFile())
    let name = try await nation.apply(visit)
    try await nation.recordSettlement(of: visit)
    let (handler, reviewer) = (bureau.chain["insurance"], bureau.chain["review-1"])
    let refusal = await code {
      _ = try await reviewer.check(nation.claim(name), named: name, before: "review", by: nil)
    }
    #expect(refusal == "claim.year_changed")

    // No calculation is compared with a typed amount, and the ledger stops that one.
    try await bureau.step("return", Claims.asset(name), as: "review-1")
    try await bureau.step("accept", Claims.asset(name), as: "insurance")
    var assessing = AssessClaim(name)
    (assessing.typedFen, assessing.decision) = (4_000, .of("insurance"))
    try await handler.submit(assessing.prepare(in: handler).plan)
    try await bureau.review(name)
    try await bureau.decide(name)
    try await nation.settle()
    let desk = nation.desk("beijing/insurance")
    let waiting = desk.todos.filter { $0.failure?.code == "claim.invoice_differs" }
    let todo = try #require(waiting.first)
    #expect(todo.failure?.value == visit.settlement.key)
    let declined = await #expect(throws: Obstacle.self) {
      try await desk.context.decide(.decline, on: todo.job)
    }
    #expect(declined?.code == "desk.claim_waits")
    #expect(try nation.posted(visit).isEmpty)
  }

  @Test("Other funds that become known after an approval stop the claim while they count")
  func lateFunds() async throws {
    let nation = try await Nation()
    try await nation.publish(in: ["hainan"])
    let (visit, bureau) = (Visit(1, otherFundsFen: 30_000), Bureau(nation["hainan"]))
    try await nation.record(invoice: visit.invoiceFile())
    let name = try await nation.apply(visit, in: "hainan")
    try await bureau.review(name)
    try await bureau.decide(name)
    try await nation.settle()
    try await nation.recordSettlement(of: visit)
    #expect(try nation.claim(name, on: "hainan").stopCause == "\(visit.invoice)")
    try await bureau.step("void", visit.settlement, as: "insurance")
    try await nation.settle()
    #expect(try nation.claim(name, on: "hainan").stopCause == nil)
  }

  @Test("A share counts against a reissued invoice of the same visit, whatever its total")
  func correctedTotal() async throws {
    let (nation, visit) = (try await Nation(rules: Nation.everywhere(2)), Visit(1))
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.recordSettlement(of: visit)
    try await nation.record(invoice: visit.redFile())
    try await nation.record(invoice: visit.reissued.invoiceFile())
    try await nation.settle()
    let stored = try nation["hainan"].value(InvoiceState.self, visit.reissued.invoice)
    var invoice = try #require(stored)
    invoice.facts.amountFen -= 80
    let counted = try await nation["hainan"]["insurance"].countingFunds([invoice], settledBy: [])
    #expect(counted.map(\.fundFen) == [Visit.shareFen])
  }

  @Test("What the hospital bears is no fund's share")
  func hospitalsShare() async throws {
    let nation = try await Nation(rules: Nation.everywhere(3))
    let visit = Visit(1, otherFundsFen: 30_000)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    try await nation.record(
      settlement: visit.settlementFile(insuredIn: "hainan").replacing("610100", with: "999996"))
    try await nation.settle()
    for chain in ["hainan", "finance"] {
      let invoice = try nation[chain].value(InvoiceState.self, visit.invoice)
      #expect(invoice?.fundFen == Visit.shareFen + 20_000)
    }
  }
}
