import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

@Suite(.judged) struct RealBillTests {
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
    let head = try nation["hainan"].value(InvoiceState.self, Invoices.asset(bill.key))?.head
    let readers = ["review-2", "treasurer"].filter {
      head?.contents(readableBy: $0).isEmpty == false
    }
    #expect(readers == ["review-2"])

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
      ("统筹,310,住院,,,,每次,0,,,70%", "table.hidden_row", "line 3"),
      ("统筹,390,,,,,每次,0,,,70%,500,80%,400,90%", "table.unknown_value", "line 3, 起点3"),
      ("统筹,390,,,,,每次,,,,70%", "document.value_missing", "line 3, 起付线"),
      ("统筹,390,急救,,,,每次,0,,,70%", "table.unknown_value", "line 3, 医疗类别"),
      ("统筹,390,,,,,每次,0,,,120%", "table.unknown_value", "line 3, 支付比例"),
      ("统筹,390.0,,,,,每次,0,,,70%", "table.unknown_value", "line 3, 险种"),
    ] as [(String, String, String)])
  func faultyTable(row: String, code: String, cell: String) async throws {
    let fault = try await refusal(ofRow: row) as? DocumentFault
    #expect(fault?.code == code)
    #expect(fault?.place == cell)
  }

  @Test("An insurance without a row for the pooled fund is refused by name, and changes nothing")
  func noPooledRow() async throws {
    let objection = try await refusal(ofRow: "大病,390,,,,,年度,0,,,50%") as? Objection
    #expect(objection?.description.hasPrefix("table.no_pooled_row: insurance 390 ") == true)
  }

  /// Publishes a good row and this one, and expects the policy to stay as it was.
  private func refusal(ofRow row: String) async throws -> (any Error)? {
    let province = try await Province()
    let ledger = province.handler.ledger
    let before = try await ledger.policyRows(of: "460000:DY")
    let error = await #expect(throws: (any Error).self) {
      try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,50%", row])
    }
    #expect(try await ledger.policyRows(of: "460000:DY") == before)
    #expect(before.map { $0[10] } == ["80%"])
    return error
  }

  @Test(
    "A column that is not read, or is in another unit, refuses a policy's table",
    arguments: ["人员类型", "封顶", "年度限额(千元)"])
  func unreadColumn(heading: String) throws {
    let table = Array("基金,险种,累计方式,起付线,支付比例,\(heading)\n统筹,310,每次,0,80%,10\n".utf8)
    let day = try #require(CalendarDate(number: 20_250_101))
    #expect(throws: DocumentFault.self) { try PolicyTable(ByteSource(table), from: day) }
  }

  @Test("A table that leaves out a later first day of its policy is refused")
  func laterRows() async throws {
    let nation = try await Province().nation
    func publish(from day: String) async throws {
      let table = "基金,险种,累计方式,起付线,支付比例,开始日期\n统筹,310,每次,0,60%,\n统筹,310,每次,0,90%,\(day)\n"
      try await nation.publish(.policy, "DY", in: "hainan", table, from: 20_240_101)
    }
    try await publish(from: "2025-07-01")
    await #expect(throws: Objection.self) { try await publish(from: "2026-07-01") }
  }

  @Test("The rows of another insurance pay no claim")
  func otherInsurance() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,50%", "统筹,390,,,,,每次,0,,,90%"])
    let name = try await province.bureau.submit(province.bill(1_000_000))
    let refusal = await code {
      try await province.bureau.assess(name) { $0.policies = ["460000:DY/390"] }
    }
    #expect(refusal == "claim.other_policy")
  }

  @Test("A licensed grade goes before the handler's word")
  func licensedGrade() async throws {
    let province = try await Province(["统筹,310,,一级,,,每次,0,,,90%", "统筹,310,,三级,,,每次,0,,,60%"])
    let bill = try await province.bill(1_000_000)
    try await province.bureau.enter(.licence, "三级甲等", for: .unit(bill.hospital))
    let name = try await province.bureau.submit(bill)
    let result = try await province.bureau.assess(name) { $0.grade = "一级" }
    #expect(result.assessment.grantedFen == 600_000)
  }

  @Test("Papers of one stay have one deductible, and a further one is no claim of its own")
  func papersOfOneStay() async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,,80%"])
    let bills = zip(1..., [1_000_000, 300_000, 50_000]).map {
      Bill($0, of: province.person, fen: $1)
    }
    for bill in bills {
      for member in ["insurance", "review-1"] {
        _ = try await enter(bill, as: member, on: province.nation["hainan"])
      }
    }
    let name = try await province.bureau.submit(bills[0], bills[1])
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 960_000)
    let further = try await province.bureau.submit(bills[2])
    let refusal = await code { try await province.bureau.assess(further) { $0.costs = .whole } }
    #expect(refusal == "claim.like_paper")
  }

  @Test("A paper's funds count for the year as it states them")
  func fundsOfPaper() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,100000,60%", "大病,310,,,,,年度,10000,,,50%"])
    var bill = Bill(7, of: province.person, fen: 10_000_000)
    bill.day = 20_250_310
    let table = """
      票据代码,票据号码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付,其中大病保险
      46060125,6000000007,2025-03-10,2025-03-10,住院,\(bill.hospital),示例医院,\
      \(bill.person),\(Visit.patientName),100000,75000,15000
      """
    let papers = try PaperInvoice.all(in: Array(table.utf8), today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await province.nation["hainan"][member].enter(papers, by: Bureau.staff(member)) { _ in
        nil
      }
    }
    let name = try await province.bureau.submit(bill, with: ["askedFen": 2_500_000])
    try await province.bureau.assess(name) { $0.costs = .whole }
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 0)
    #expect(try await province.grant(province.bill(10_000_000)).fen == 7_000_000)
  }

  private func enter(_ bill: Bill, as member: String, on chain: MemoryChain) async throws
    -> PaperEntry?
  {
    let papers = try PaperInvoice.all(in: bill.paperTable, today: chain[member].today)
    return try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }.first?.entry
  }
}
