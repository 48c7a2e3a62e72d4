import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import MemoryNation
@testable import Workflows

@Suite struct RealBillTests {
  @Test("Returned items and four decimals make the invoice's total")
  func lines() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,100%"])
    let bills: [(total: Int64, lines: [Bill.Line], due: Int64)] = [
      (60_000, [("L1", "10", "1000"), ("L1", "-4", "-400")], 36_000),
      (12_000, [("L1", "10", "200"), ("L1", "-4", "-80")], 12_000),
      (5_000, [("A1", "1", "50"), ("B1", "1", "28.90"), ("B1", "-1", "-28.90")], 5_000),
      (1_001, Array(repeating: ("A1", "1", "3.3350"), count: 3), 1_001),
    ]
    for (total, lines, due) in bills {
      let name = try await province.bureau.submit(
        province.bill(total) { ($0.lines, $0.care) = (lines, "门诊") })
      #expect(try await province.bureau.assess(name).assessment.grantedFen == due)
    }
  }

  @Test("Each code is looked up in all catalogues")
  func catalogues() async throws {
    let province = try await Province()
    try await province.nation.publish(.catalogue, "FW", in: "hainan", "目录编码,名称,甲乙类\nS1,示例诊疗,甲\n")
    let name = try await province.bureau.submit(
      province.bill(100_000) { $0.lines = [("A1", "1", "600"), ("S1", "1", "400")] })
    try await province.bureau.assess(name) {
      $0.costs = .catalogues(["460000:ML", "460000:FW"], codes: [])
    }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 80_000)
  }

  @Test("A total above the invoices' sum is refused, also by the contract")
  func typedTotal() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(
      province.bill(1_000_000), with: ["totalFen": 10_000_000])
    #expect(
      await code { try await province.bureau.assess(name) { $0.costs = .whole } }
        == "claim.sums_differ")
    let head = try province.state(name).head
    let plan = ClaimMethods.assess {
      Decision.of("insurance").fill(&$0, name, head)
      ($0.assessment.eligibleFen, $0.assessment.grantedFen) = (10_000_000, 1_000_000)
    }
    #expect(await code { try await province.handler.submit(plan) } == "claim.sums_differ")
  }

  @Test("A paper needs two equal entries, and one province pays it")
  func paper() async throws {
    let province = try await Province()
    let (nation, bill) = (province.nation, Bill(1, of: province.person, fen: 1_000_000))
    let slip = Bill(1, of: province.person, fen: 1_000_100)
    var outcomes: [PaperEntry?] = []
    for (paper, member) in [
      (bill, "insurance"), (bill, "insurance"), (slip, "review-1"), (bill, "review-1"),
      (bill, "insurance"),
    ] {
      outcomes.append(try await enter(paper, as: member, on: nation["hainan"]))
    }
    #expect(outcomes == [.entered, .entered, nil, .recorded, .known])
    let name = try await province.bureau.submit(bill)
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 800_000)

    let beijing = Bureau(nation["beijing"])
    try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,80%"], in: "beijing")
    try await beijing.enter(.enrolment, "310", for: .person(province.person), region: "110100")
    for member in ["insurance", "review-1"] {
      _ = try await enter(bill, as: member, on: beijing.chain)
    }
    let second = try await beijing.submit(bill)
    try await beijing.assess(second) { $0.costs = .whole }
    try await beijing.pass(second)
    try await beijing.decide(second)
    try await nation.settle()
    #expect(try !nation.claim(second).isGranted)
    #expect(nation.causes(of: second) == [InvoiceContract.paperTaken.name])
  }

  @Test("The number of an e-invoice is no paper's, also where that invoice has not arrived")
  func electronic() async throws {
    let province = try await Province()
    let (nation, bill) = (province.nation, try await province.bill(1_000_000))
    #expect(try await enter(bill, as: "insurance", on: nation["hainan"]) == nil)
    let beijing = Bureau(nation["beijing"])
    try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,80%"], in: "beijing")
    try await beijing.enter(.enrolment, "310", for: .person(province.person), region: "110100")
    for member in ["insurance", "review-1"] {
      _ = try await enter(bill, as: member, on: beijing.chain)
    }
    let name = try await beijing.submit(bill)
    try await beijing.assess(name) { $0.costs = .whole }
    try await beijing.pass(name)
    try await beijing.decide(name)
    try await nation.settle()
    #expect(nation.causes(of: name) == [InvoiceContract.notPaper.name])
  }

  @Test(
    "A faulty policy table is refused by its cell, and changes nothing",
    arguments: [
      "统筹,310,住院,,,,每次,0,,,70%", "统筹,390,,,,,每次,0,,,70%,500,80%,400,90%", "统筹,390,,,,,每次,,,,70%",
      "统筹,390,急救,,,,每次,0,,,70%", "统筹,390,,,,,每次,0,,,120%", "大病,390,,,,,年度,0,,,50%",
    ])
  func faultyTable(row: String) async throws {
    let province = try await Province()
    let ledger = province.handler.ledger
    let before = try await ledger.policyRows(of: "460000:DY")
    await #expect(throws: (any Error).self) {
      try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,50%", row])
    }
    #expect(try await ledger.policyRows(of: "460000:DY") == before)
    #expect(before.map { $0[10] } == ["80%"])
  }

  private func enter(_ bill: Bill, as member: String, on chain: MemoryChain) async throws
    -> PaperEntry?
  {
    let papers = try PaperInvoice.all(in: bill.paperTable, today: chain[member].today)
    return try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }.first?.entry
  }
}
