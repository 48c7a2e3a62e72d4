import BuiltinContracts
import Documents
import TestSupport
import Testing

@testable import ClaimWorkflows
@testable import RecordWorkflows

/// The pure function on imported tables. `YILIAN_SEEDS=1-2000` chooses the seeds of `random`.
struct CityTableTests {
  @Test("Real places' rules give their amounts to the fen", arguments: try CityCase.places())
  func places(_ city: CityCase) throws {
    try compare(city)
    let steps = ClerksCalculator(rows: city.rows).steps(of: city.visits)
    #expect(steps.map(ClerksCalculator.funds) == city.visits.map(\.dueFen))
  }

  @Test("Random tables and years give the amounts of an independent calculator")
  func random() throws {
    for seed in chosenSeeds ?? 1...30 { try compare(CityCase(seed: seed, visits: 10)) }
  }

  @Test(
    "The explanation shows each term of a row with its figure",
    arguments: [
      ("清远-three", ["统筹限额以上的费用 227371.43", "不含起付线 -1200.00"]),
      ("江阴-aid", ["含先行自付 5000.00", "含先行自付 5000.00"]),
      ("海南-one-deductible", ["起付线上限 100.00，起付线合并 住院 慢特病，此前已负担 800.00"]),
      ("绍兴-year", ["第 3 次的起付线 0.00", "年度分段，此前累计 110000.00", "限额合并 慢特病，本年已支付 90200.00"]),
      ("泰安-away", ["先自付比例 15% -3000.00"]), ("广州-month", ["周期限额 每月 300.00，尚余 300.00"]),
    ])
  func explained(name: String, terms: [String]) throws {
    let steps = try compare(#require(CityCase.places(name).first)).map(ExplainedStep.init)
    #expect(steps.flatMap(\.terms).map { "\($0.words) \(Fen(rawValue: $0.fen))" } == terms)
  }

  @Test("再次起付线 counts all of a row's kinds of care, and a list only the visit's own")
  func laterVisits() throws {
    let row = ["基金": "统筹", "医疗类别": "住院 慢特病", "累计方式": "每次", "支付比例": "50%"]
    let first = CityCase.Stay(day: 20_250_101, care: "慢特病", totalFen: 10_000, dueFen: [0, 0, 0])
    for (cells, due) in [(["起付线": "800", "再次起付线": "400"], 30_000), (["起付线": "800 400"], 10_000)] {
      let second = CityCase.Stay(day: 20_250_201, totalFen: 100_000, dueFen: [Int64(due), 0, 0])
      try compare(
        CityCase(name: "\(cells)", rows: [row.merging(cells) { $1 }], visits: [first, second]))
    }
  }

  @Test(
    "Another visit's unknown fact stops only the amounts that depend on it",
    arguments: [("济宁-top-up", true), ("江阴-aid", true), ("南京-third-stay", false)])
  func unknown(name: String, stops: Bool) throws {
    let city = try #require(CityCase.places(name).first)
    let table = try table(of: city)
    let visit = city.visits[0].facts(under: table)
    var other = OtherVisit(visit, isEarlier: true)
    (other.name, other.visit.conditions.grades, other.visit.classBFen) = ("S1", nil, nil)
    if stops {
      #expect(throws: BenefitGap.other("S1")) { try table.steps(for: visit, beside: [other]) }
      (other.deductedFen, other.visit.classBFen) = ([0], 0)
    }
    #expect(try !table.steps(for: visit, beside: [other]).isEmpty)
  }

  private func table(of city: CityCase) throws -> BenefitTable {
    let (source, day) = (
      ByteSource(Array(city.table(city.rows).utf8)), CalendarDate(daysSince1970: 0)
    )
    return try #require(PolicyTable(source, from: day)?.terms.first?.table)
  }

  /// Calculates each visit with the stated figures of the earlier ones, and with their money alone.
  /// - Returns: The steps of the last visit.
  @discardableResult
  private func compare(_ city: CityCase) throws -> [BenefitStep] {
    let table = try table(of: city)
    var (years, steps) = ([Int: [OtherVisit]](), [BenefitStep]())
    for stay in city.visits {
      let (visit, year) = (stay.facts(under: table), years[stay.person] ?? [])
      steps = try table.steps(for: visit, beside: year)
      try #require(steps.dues.parts == stay.dueFen, "\(city.name): \(stay)")
      let bare = year.map { OtherVisit($0.visit, isEarlier: true) }
      try #require(table.steps(for: visit, beside: bare) == steps, "\(city.name): \(stay)")
      years[stay.person] = year + [OtherVisit(visit, paidBy: steps)]
    }
    return steps
  }
}

extension CityCase.Stay {
  fileprivate func facts(under table: BenefitTable) -> BenefitVisit {
    var conditions = VisitConditions()
    conditions.care = RecordCare(named: care) ?? .unstated
    (conditions.grades, conditions.groups) = ([grade], groups.spacedWords)
    conditions.place = place == "本地" ? .local : place.contains("异地备案") ? .filed : .unfiled
    conditions.reach = place.contains("省外") ? .beyond : .province
    var visit = BenefitVisit(table.spell(conditions), day: day, eligibleFen: eligibleFen)
    visit.classBFen = classBFen
    return visit
  }
}
