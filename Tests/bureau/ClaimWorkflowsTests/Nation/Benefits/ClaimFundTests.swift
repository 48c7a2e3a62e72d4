import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// CL26. A person's claim keeps its funds in the budgets and in the year.
@Suite(.judged) struct ClaimFundTests {
  @Test("A typed amount fills the calculated dues in order, unless its items divide it")
  func typed() async throws {
    let province = try await Province(["统筹,310,,,,,每次,700,,80000,65%", "大病,310,,,,,年度,10000,,,50%"])
    let bureau = province.bureau
    let name = try await bureau.submit(province.bill(10_000_000) { $0.day = 20_250_310 })
    #expect(
      await code { try await bureau.assess(name) { $0.items = [("大病", 1)] } } == "claim.other_funds"
    )
    #expect(
      await code { try await bureau.assess(name) { ($0.typedFen, $0.items) = (1, [("aid", 2)]) } }
        == "claim.sums_differ")
    try await bureau.assess(name) {
      ($0.policies, $0.typedFen, $0.items) = ([], 500, [("救助", 200)])
    }
    #expect(try province.items(name) == ["scattered": 300, "aid": 200])
    try await bureau.assess(name) {
      ($0.policies, $0.typedFen, $0.items) = ([], 500, [("大额", 300), ("大病保险", 100)])
    }
    #expect(try province.items(name) == ["scattered": 100, "serious": 400])
    let parts: [(Int64, Int64)] = [
      (6_454_500, 100), (8_000_000, 1_500_000), (6_454_500, 1_272_750),
    ]
    for (pooled, serious) in parts {
      try await bureau.assess(name) { $0.typedFen = pooled + serious }
      #expect(try province.items(name) == ["scattered": pooled, "serious": serious])
    }
    try await province.approve(name)
    #expect(try await province.grant(province.bill(6_000_000)).fen == 3_772_750)
  }

  @Test("Aid is not paid on a further fund's money", arguments: ["999997", "320100"])
  func furtherFund(code: String) async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,60%", "救助,310,,,,,年度,0,,,70%"])
    let bill = try await province.bill(2_000_000) {
      $0.funds = ["310100": 1_200_000, code: 200_000]
    }
    #expect(try await province.grant(bill).fen == 420_000)
  }

  @Test("An implant's own ratio is typed, and the next stay gets the rest of the cap")
  func implant() async throws {
    let province = try await Province(["统筹,310,住院,,,,每次,800,,100000,88.8%"])
    let name = try await province.bureau.submit(province.bill(11_000_000) { $0.day = 20_250_310 })
    try await province.bureau.assess(name) {
      $0.costs = .figures(overLimitFen: 0, classBFen: 2_742_000, uncoveredFen: 500_000)
      $0.typedFen = 7_098_064
    }
    try await province.approve(name)
    #expect(try await province.grant(province.bill(5_000_000)).fen == 10_000_000 - 7_098_064)
  }

  @Test("The deductible of a year from July is typed, and the next stay bears none")
  func yearFromJuly() async throws {
    let province = try await Province(["统筹,310,住院,,,,年度,1500,,,85%"])
    #expect(
      try await province.grant(province.bill(1_000_000) { $0.day = 20_250_510 }).fen == 722_500)
    let name = try await province.bureau.submit(province.bill(1_000_000) { $0.day = 20_250_810 })
    try await province.bureau.assess(name) { $0.typedFen = 722_500 }
    try await province.approve(name)
    #expect(try await province.grant(province.bill(1_000_000)).fen == 850_000)
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [])
  }

  @Test("A payment and its corrections reach each fund's budget, and the aid check")
  func corrections() async throws {
    let province = try await Province.aided()
    let name = try await province.pay(province.bill(20_000_000))
    #expect(try province.budgets() == ["scattered": 12_000_000, "aid": 5_600_000])
    var check = try AidCheck(year: 2_025, thresholds: "460000:DY", in: province.handler)
    check.persons = [province.person]
    for measure in AidCheck.Measure.allCases {
      check.measure = measure
      #expect(try await check.run().persons.map(\.ownFen) == [2_400_000])
    }
    try await province.nation.publish(rows: Province.rows(aid: 80))
    #expect(try await province.settleDifference(of: name) == 800_000)
    #expect(try province.budgets() == ["scattered": 12_000_000, "aid": 6_400_000])
    try await province.bureau.recover(1_840_000, of: name, from: province.person, as: "460000:R1")
    try await province.nation.settle()
    #expect(try province.items("460000:R1") == ["recovery": -1_200_000, "aid": -640_000])
    #expect(try await province.yearFunds() == [10_800_000, 5_760_000])
  }

  @Test("A set-off and the rest of its debt keep their funds", arguments: [1, 3] as [Int64])
  func reissue(halves: Int64) async throws {
    let province = try await Province.aided()
    let old = try await province.bill(20_000_000)
    let name = try await province.pay(old)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(halves * 10_000_000) {
      ($0.visit, $0.issued) = (old.number, 20_251_001)
    }
    try await province.settleDifference(of: name, invoice: new.key)
    try await province.settleDifference(of: name)
    let budgets = try province.budgets()
    #expect(budgets["aid"] == halves * 2_800_000)
    #expect(Array(budgets.values).sum == halves * 8_800_000)
    #expect(try await province.yearFunds() == [halves * 6_000_000, halves * 2_800_000])
  }
}

extension Province {
  fileprivate static func rows(aid percent: Int) -> [String] {
    ["统筹,310,,,,,每次,0,,,60%", "救助,310,,,低保,,年度,0,,,\(percent)%"]
  }

  fileprivate static func aided() async throws -> Province {
    let province = try await Province(rows(aid: 70))
    try await province.bureau.enter(.aid, "低保", for: .person(province.person))
    return province
  }

  fileprivate func items(_ claim: String) throws -> [String: Int64] {
    try Dictionary(state(claim).items.map { ($0.item, $0.fen) }, uniquingKeysWith: +)
  }

  /// The paid money by item.
  fileprivate func budgets() throws -> [String: Int64] {
    let all = try bureau.chain.records(FundBudgetState.self, "budget")
    return Dictionary(
      all.map { (String($0.split(separator: "-").last ?? ""), $1.paidFen) }, uniquingKeysWith: +)
  }

  /// The year's pooled money and aid.
  fileprivate func yearFunds() async throws -> [Int64] {
    let visits = try await year().visits
    return [visits.map(\.pooledFen).sum, visits.map(\.aidFen).sum]
  }
}
