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

/// Cities' tables on a chain: as claims, beside hospitals' settlements, and in corrections.
@Suite(.judged, .enabled(if: TestRules.atLeast(3) >= 4)) struct CityYearTests {
  @Test(
    "Claims follow visits that were settled at the hospital",
    arguments: try CityCase.places("海南-one-deductible", "南京-third-stay", "绍兴-year", "广州-month"))
  func afterSettlement(_ city: CityCase) async throws {
    try await CityOffice(city).claimAll(settled: 1, statesDeductible: false)
  }

  @Test("A random year, half of it settled at the hospital", arguments: chosenSeeds ?? 1...4)
  func random(seed: UInt64) async throws {
    var city = CityCase(seed: seed, visits: 6)
    // A settlement does not tell the two kinds of aid apart.
    city.rows.removeAll { $0["基金"] == "倾斜救助" }
    try await CityOffice(city).claimAll(settled: 3, statesDeductible: seed % 2 == 0)
  }

  @Test(
    "A claim gets the layers that the hospital did not settle",
    arguments: try CityCase.places("清远-three", "重庆-aid", "江阴-aid"))
  func restOfSettlement(_ city: CityCase) async throws {
    let (office, due) = (try await CityOffice(city), city.visits[0].dueFen)
    let bill = try await office.bill(city.visits[0], funds: [due[0]])
    #expect(try await office.province.grant(bill).fen == due[1] + due[2])
    #expect(try await office.held() == [due])
  }

  @Test("Full aid that includes 先行自付 pays more than the eligible amount")
  func aboveEligible() async throws {
    var city = try #require(CityCase.places("江阴-aid").first)
    city.rows[2]["支付比例"] = "100%"
    let office = try await CityOffice(city)
    _ = try await office.province.pay(office.bill(city.visits[0]))
    #expect(office.province.paidFen == 13_500_000)
  }

  @Test("The deductible that a hospital states goes before the table's")
  func statedDeductible() async throws {
    let office = try await CityOffice(#require(CityCase.places("济宁-top-up").first))
    try await office.bill(office.city.visits[0], funds: [36_800], deductedFen: 4_000)
    #expect(try await office.province.grant(office.bill(office.city.visits[1])).fen == 44_400)
    #expect(try await office.province.year().limits.map(\.deductibleFen) == [30_000])
    #expect(try await office.province.year().limits.map(\.deductibleLeftFen) == [0])
  }

  @Test(
    "Claims that a plain table paid are corrected to the city's amounts",
    arguments: try CityCase.places(
      "清远-three", "重庆-aid", "江阴-aid", "济宁-top-up", "绍兴-year", "泰安-away", "广州-month"))
  func corrected(_ city: CityCase) async throws {
    let office = try await CityOffice(city, rows: city.plainRows)
    var (bills, claims) = ([Bill](), [String]())
    for stay in city.visits { bills.append(try await office.bill(stay)) }
    for bill in bills { claims.append(try await office.province.pay(bill)) }
    try await office.publish(city.rows)
    for claim in claims + claims.reversed() {
      let refusal = await code { try await office.province.settleDifference(of: claim) }
      #expect([nil, "claim.corrects_first"].contains(refusal))
    }
    #expect(try await office.held() == city.visits.map(\.dueFen))
    #expect(try bills.map(office.province.postedFen) == city.visits.map(\.dueFen.sum))
  }

  @Test("含先行自付 needs that figure if a settlement excludes costs")
  func openClassB() async throws {
    let province = try await CityOffice(#require(CityCase.places("江阴-aid").first)).province
    let bill = try await province.bill(1_000_000) {
      ($0.insurance, $0.funds, $0.reply) = ("390", ["390100": 540_000], ["inscp_scp_amt": "9000"])
    }
    let name = try await province.bureau.submit(bill)
    func assess(_ costs: AssessClaim.Costs) async throws {
      try await province.bureau.assess(name) {
        ($0.policies, $0.costs) = (province.policies ?? [], costs)
      }
    }
    #expect(await code { try await assess(.whole) } == "claim.no_deductions")
    try await assess(.figures(overLimitFen: 0, classBFen: 100_000, uncoveredFen: 0))
    try await province.approve(name)
    #expect(try province.state(name).grantedFen == 322_000)
  }

  @Test("Only a city's policy can have a row for 省内")
  func provinceWide() async throws {
    let province = try await Province()
    let error = await #expect(throws: (any Error).self) {
      try await province.nation.publish(rows: ["统筹,310,,,,省内,每次,0,,,70%"])
    }
    #expect(String(describing: error).contains("never counts"))
  }

  @Test("After a red invoice, the next visit bears the year's deductible")
  func reversed() async throws {
    let office = try await CityOffice(#require(CityCase.places("济宁-top-up").first))
    let first = try await office.bill(office.city.visits[0])
    _ = try await office.province.pay(first)
    let second = try await office.province.pay(office.bill(office.city.visits[1]))
    try await office.province.nation.record(invoice: first.redFile)
    try await office.province.nation.settle()
    #expect(try await office.province.settleDifference(of: second) == -6_000)
  }

  @Test(
    "Several visits of one claim count for each other",
    arguments: try CityCase.places("绍兴-year", "广州-month"))
  func oneClaim(_ city: CityCase) async throws {
    let office = try await CityOffice(city)
    let name = try await office.province.bureau.submit(
      office.bill(city.visits[2]), office.bill(city.visits[0]), office.bill(city.visits[1]))
    try await office.province.bureau.assess(name) { $0.policies = office.province.policies ?? [] }
    try await office.province.approve(name)
    #expect(try await office.held() == city.visits.prefix(3).map(\.dueFen))
  }
}

/// A city of Hainan with a case's table.
private struct CityOffice {
  let city: CityCase
  let province: Province
  private let policy = "460100:SZ"

  init(_ city: CityCase, rows: [CityCase.Row]? = nil) async throws {
    var own = try await Province(enrolledIn: nil)
    own.policies = ["460100:SZ/\(city.insurance)"]
    (self.city, province) = (city, own)
    let facts = PublicationFacts(.policy, title: "示例", document: "", from: 20_240_101, until: 0)
    try await own.handler.submit(own.handler.publish(policy, facts, documents: []))
    try await publish(rows ?? city.rows)
    var (persons, hospitals) = (Set<Int>(), Set<String>())
    for stay in city.visits where hospitals.insert(stay.hospital).inserted {
      try await own.bureau.enter(.licence, stay.grade, for: .unit(stay.hospital))
    }
    for stay in city.visits where persons.insert(stay.person).inserted {
      let owner = AccountOwner.person(Visit(stay.person).person)
      try await own.bureau.enter(.enrolment, city.insurance, for: owner)
      for group in stay.groups.spacedWords {
        try await own.bureau.enter(group.hasPrefix("低保") ? .aid : .benefit, group, for: owner)
      }
      if stay.place.contains("异地备案") {
        try await own.bureau.enter(.filing, stay.region, for: owner)
      }
    }
  }

  func publish(_ rows: [CityCase.Row]) async throws {
    try await province.nation.importItems(
      city.table(rows), into: policy, in: "hainan", from: 20_240_101)
    try await province.bureau.step("approve", Publications.asset(policy), as: "review-1")
  }

  /// - Parameter funds: What 统筹, 大额, 大病 and 救助 paid at the hospital.
  @discardableResult
  func bill(_ stay: CityCase.Stay, funds: [Int64] = [], deductedFen: Int64? = nil) async throws
    -> Bill
  {
    func yuan(_ fen: Int64) -> String { "\(Fen(rawValue: fen))" }
    let lines = [
      ("A1", stay.eligibleFen - 9 * stay.classBFen), ("B1", 10 * stay.classBFen),
      ("X1", stay.uncoveredFen),
    ]
    return try await province.bill(stay.totalFen) { bill in
      (bill.person, bill.day, bill.care) = (Visit(stay.person).person, stay.day, stay.care)
      (bill.insurance, bill.hospital) = (city.insurance, stay.hospital)
      bill.lines = lines.filter { $1 > 0 }.map { ($0, "1", yuan($1)) }
      let codes = [city.insurance + "100", "330100", "390200", "610100"]
      bill.funds = Dictionary(uniqueKeysWithValues: zip(codes, funds))
      bill.reply = [
        "inscp_scp_amt": yuan(stay.eligibleFen), "preselfpay_amt": yuan(stay.classBFen),
      ]
      bill.reply["med_type"] = ["门诊": "11", "慢特病": "14"][stay.care]
      bill.reply["act_pay_dedc"] = deductedFen.map(yuan)
    }
  }

  /// The hospital settles the first visits, and the others are claimed.
  func claimAll(settled: Int, statesDeductible: Bool) async throws {
    let year = ClerksCalculator(rows: city.rows).steps(of: city.visits)
    for steps in year.prefix(settled) {
      try await bill(
        steps[0].stay, funds: steps.map(\.due), deductedFen: statesDeductible ? steps[0].borne : nil
      )
    }
    for stay in city.visits.dropFirst(settled) { try await province.grant(bill(stay)) }
    #expect(try await held() == year.map(ClerksCalculator.funds))
  }

  /// Each visit's money by fund, as the persons' years show it.
  func held() async throws -> [[Int64]] {
    var visits: [YearReport.Visit] = []
    for number in Set(city.visits.map(\.person)).sorted() {
      visits += try await province.handler.year(
        2_025, of: AccountOwner.person(Visit(number).person), policies: []
      ).visits
    }
    return visits.map { [$0.pooledFen, $0.seriousFen, $0.aidFen] }
  }
}

extension CityCase.Stay {
  fileprivate var region: String {
    place == "本地" ? "460100" : place.contains("省内") ? "460200" : "110100"
  }
  fileprivate var hospital: String {
    "H\(region)0010\(["一级", "二级", "三级"].firstIndex(of: grade) ?? 9)"
  }
}
