import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// An unknown code, word or day stops the amounts that depend on it, and no others.
@Suite(.judged, .enabled(if: TestRules.reach(4))) struct OwnCodeTests {
  private static let rows: [String] = [
    "统筹,310,住院,,,,每次,1000,500,100000,80%", "大病,310,住院,,,,年度,5800,,,60%",
    "统筹,310,门诊,,,,年度,100,,1500,50%", "统筹,310,慢特病,,,,年度,200,,,85%",
  ]
  private static let headings: String = "代码类别,代码,含义\n"
  private static let unknown: String = "publication.unknown_code"

  @Test("A fund's meaning counts once it is approved, and moves the month's money")
  func fund() async throws {
    let province = try await Province(Self.rows)
    let (nation, bureau) = (province.nation, province.bureau)
    let stay = try await province.bill(5_000_000) {
      $0.funds = ["310100": 3_920_000, "990037": 300_000]
    }
    #expect(try await month(bureau) == [.pooled: 3_920_000, .other: 300_000])
    try await bureau.pay(nation["hainan"].names(in: Claims.name), in: nation)
    let name = try await bureau.submit(stay)
    #expect(await code { try await bureau.assess(name) } == Self.unknown)
    #expect(try await province.grant(province.bill(50_000) { $0.care = "门诊" }).fen == 20_000)

    try await nation.publish(.codes, "CODES", in: "hainan", Self.headings + "医疗类别,9901,门诊")
    try await nation.importItems(Self.headings + "基金支付类型,990037,大病", into: "CODES", in: "hainan")
    #expect(await code { try await bureau.assess(name) } == Self.unknown)
    try await nation.approveChanges(of: "CODES", in: "hainan")
    #expect(try await month(bureau) == [.pooled: 3_920_000, .serious: 300_000, .other: 0])
    #expect(try await bureau.assess(name).assessment.grantedFen == 0)
  }

  @Test("A settlement of version 3 stops its claim, and is corrected after the move")
  func storedFund() async throws {
    let nation = try await Nation(rules: Nation.everywhere(3))
    let bureau = Bureau(nation["hainan"])
    try await nation.publish(rows: Self.rows)
    let stay = Bill(1, of: Visit(1).person, fen: 5_000_000) {
      $0.funds = ["310100": 3_920_000, "990037": 300_000]
      $0.reply = ["act_pay_dedc": "1000", "psn_type": "1201"]
    }
    try await nation.record(stay)
    let name = try await bureau.submit(stay)
    #expect(await code { try await bureau.assess(name) } == Self.unknown)
    try await nation.publish(.codes, "CODES", in: "hainan", Self.headings + "基金支付类型,990037,大额")
    #expect(await code { try await bureau.assess(name) } == "claim.year_open")
    try nation.move("hainan", toRules: 4)
    #expect(try await bureau.assess(name).assessment.grantedFen == 0)
    let kept = try await nation["hainan"]["insurance"].ledger.settlements(named: [stay.settlement])
    #expect(kept.map { [$0.deductedFen, $0.classBFen, $0.largeFen] } == [[100_000, nil, 300_000]])
    #expect(kept.first?.isRetired == true)
  }

  @Test("A visit of an unknown kind or insurance stops only the care that it may count for")
  func careAndInsurance() async throws {
    let province = try await Province(Self.rows)
    let (nation, bureau) = (province.nation, province.bureau)
    for (day, reply) in [(1, ["med_type": "9901", "clr_type": "11"]), (2, ["insutype": "31003"])] {
      try await province.bill(10_000) {
        ($0.care, $0.day, $0.funds) = ("门诊", 20_250_300 + UInt32(day), ["310100": 7_000])
        $0.reply = reply
      }
    }
    #expect(try await province.grant(province.bill(1_000_000)).fen == 720_000)
    let name = try await bureau.submit(province.bill(2_000_000) { $0.care = "门诊" })
    #expect(await code { try await bureau.assess(name) } == Self.unknown)
    try await nation.publish(.codes, "CODES", in: "hainan", Self.headings + "med_type,9901,门诊")
    #expect(await code { try await bureau.assess(name) } == Self.unknown)
    try await nation.importItems(Self.headings + "险种类型,31003,职工医保", into: "CODES", in: "hainan")
    try await nation.approveChanges(of: "CODES", in: "hainan")
    #expect(try await bureau.assess(name).assessment.grantedFen == 136_000)
    try await province.approve(name)
  }

  @Test("The handler's kind of care goes before the invoice's", arguments: ["门诊特定病种", "门诊"])
  func statedCare(word: String) async throws {
    let province = try await Province(Self.rows)
    let name = try await province.bureau.submit(province.bill(2_000_000) { $0.care = word })
    let refusal = await code { try await province.bureau.assess(name) }
    #expect(refusal == (word == "门诊" ? nil : "claim.no_care"))
    let result = try await province.bureau.assess(name) {
      ($0.care, $0.careDate) = (.chronic, 20_250_101)
    }
    #expect(result.assessment.grantedFen == 1_683_000)
    #expect(result.notes.compactMap(\.refusalCode) == ["claim.stated_fact", "claim.unused_option"])
    try await province.approve(name)
  }

  @Test("A stated day, and a stay that was settled in July, count in the year of care")
  func days() async throws {
    let province = try await Province(["统筹,310,住院,,,,每次,0,,100000,80%"])
    let (bureau, chain) = (province.bureau, province.nation["hainan"])
    try await province.bill(10_000_000) {
      ($0.day, $0.discharged, $0.funds) = (20_250_701, 20_241_220, ["310100": 8_000_000])
    }
    let plain = try await province.bill(100_000) { $0.funds = ["310100": 80_000] }
    let name = try await bureau.submit(province.bill(9_000_000) { $0.discharged = 10_102_024 })
    #expect(await code { try await bureau.assess(name) } == "claim.no_day")
    let result = try await bureau.assess(name) {
      $0.careDate = 20_241_010
      $0.admissionDate = 20_241_001
    }
    #expect(result.assessment.grantedFen == 2_000_000)
    let seen = try await chain["review-2"].explain(claim: name)?.notes
    #expect(Set(seen?.compactMap(\.refusalCode) ?? []) == ["claim.stated_fact"])
    try await province.approve(name)

    let kept = try await province.handler.ledger.settlements(named: [plain.settlement])
    let height = chain.height
    #expect(try await province.handler.supplyDays(of: kept, for: "again") == [])
    #expect(chain.height == height, "no invoice is opened twice")
  }

  @Test("A line without a quantity does not escape its price limit")
  func quantity() async throws {
    let province = try await Province()
    let bill = try await province.bill(10_000) { $0.lines = [("L1", "", "100.00")] }
    let name = try await province.bureau.submit(bill)
    #expect(await code { try await province.bureau.assess(name) } == "claim.no_quantity")
  }

  /// Claims and approves September.
  /// - Returns: All that its claims grant, by fund.
  private func month(_ bureau: Bureau) async throws -> [RecordFund: Int64] {
    let made = try await bureau.month(as: "insurance").claim(in: "460000", .of("insurance"))
    let approved = try await bureau.approveMonth()
    #expect((made.rows + approved.rows).compactMap(\.refusal).map { "\($0)" } == [])
    let claims = try bureau.chain.records(ClaimState.self, Claims.name).map(\.1)
      .filter { $0.facts.invoices.isEmpty && $0.isGranted }
    return Dictionary(claims.map { ($0.facts.fund, $0.grantedFen) }, uniquingKeysWith: +)
  }
}
