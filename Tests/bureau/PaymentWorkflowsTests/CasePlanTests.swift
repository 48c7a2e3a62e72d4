import Documents
import Foundation
import Testing

@testable import PaymentWorkflows

private let terms = "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担\n"
private let examples = "医疗机构,病组编码,床日,医疗费总额,统筹基金支付,点数,应付金额\n"
private let usual = [
  terms + "310,100,95%,0.5,2,100%,是,4,42000,85%,15%", "医疗机构,等级,系数\nA,三级,1.1\nB,二级,0.9",
  "病组编码,基准点数,次均费用,按床日\nG1,100,10000,\nKF,5,,是",
]

private let faulty: [(Int, String, String)] = [
  (0, terms + "310,100,1,0.5,2,100%,是,4,,,", "预付比例"),
  (0, terms + "310,100,95%,2,0.5,100%,是,4,,,", "低倍率"),
  (0, terms + "310,100,95%,0.5,2,100%,,4,,,", "偏差乘系数"),
  (0, terms + "310,100,95%,0.5,2,100%,是,4,42000,,", "结余留用"),
  (0, terms + "310,0.1234567891,95%,0.5,2,100%,是,4,,,", "点值"), (1, "医疗机构,系数\nA,110", "系数"),
  (0, terms + "310,100%,95%,0.5,2,100%,是,4,,,", "点值"),
  (0, "险种,点值,预付比例\n310,100,95%", "低倍率"),
  (1, "医疗机构,系数\nA,1\nA,1", "line 3"), (1, "医疗机构,系数,调整金额\nA,1,-500", "line 2"),
  (1, "医疗机构,系数,预算\nA,1,500", "预算"), (1, "医疗机构,系数,考核分\nA,1,95", "column C"),
  (1, "医疗机构,系数", "机构"), (2, "病组编码,基准点数,次均费用\nG1,,100", "基准点数"),
  (2, "病组编码,基准点数\nG1,0", "基准点数"), (1, "医疗机构,系数（%）\nA,1.1", "系数"),
  (3, "医院编码,DRG编码,调整系数\nA,G1,1.3", "file 4"),
  (2, "病组编码,基准点数,次均费用,等级\nG1,100,1,三甲", "等级"),
  (2, "病组编码,基准点数,次均费用,医疗机构\nG1,100,1,\nG1,90,1,A", "line 3"),
  (3, examples + "A,G1,,26000,18200,176,9800.01", "应付金额"),
  (3, examples + "A,G1,,26000,18200,175,9800", "点数"),
]

@Suite struct CasePlanTests {
  private func plan(_ changes: [Int: String] = [:]) throws -> CasePlan {
    let sheets = (0...3).compactMap { changes[$0] ?? usual.dropFirst($0).first }
    return try #require(try CasePlan(documents: sheets.map { Array($0.utf8) }))
  }

  @Test("A city's own table of groups is read: its headings, groups by item, and no mean costs")
  func published() throws {
    let groups = "DRG编码,DRG名称,RW\nG1,示例病组,100\nG9,示例病组,按项目据实支付"
    let read = try plan([1: "医疗机构,系数（%）\nA,110", 2: groups])
    #expect(
      [499_999, 500_000, 2_000_001].map { points(read, $0) } == ["54.9999", "110", "110.0001"])
    #expect(read.groups["G1"]?.first?.isMeanAssumed == true && read.paysByItem("G9", at: "A"))
    let inWan = terms.replacing("预算", with: "预算（万元）") + "310,100,95%,0.5,2,100%,是,4,3000,85%,15%"
    #expect(try plan([0: inWan]).terms.budget?.fen == 3_000_000_000)
    let fault = #expect(throws: DocumentFault.self) { try plan([2: groups + "\nKF,康复床日,5"]) }
    #expect(fault?.remedy.contains("按床日") == true)
  }

  @Test("A stored plan is read as it was, although a new one would be refused")
  func stored() throws {
    let sheets = [usual[0], "医疗机构,系数（%）\nA,1.1", usual[2], "医院编码,调整系数\nA,1.3"]
    let read = try CasePlan(documents: sheets.map { Array($0.utf8) }, isNew: false)
    #expect(read.flatMap { points($0, 1_000_000) } == "110")
  }

  private func points(
    _ plan: CasePlan, _ fen: Int64, at hospital: String = "A", factor: String? = nil,
    assessed: String? = nil
  ) -> String? {
    let stay = CaseTable.Stay(
      settlements: [], group: "G1", days: nil, factor: factor.flatMap { Figure($0) },
      points: assessed.flatMap { Figure($0) })
    return plan.weigh(stay, at: hospital, totalFen: fen).map { "\($0.points)" }
  }

  /// The first two are FM19 in Suzhou 2023 and Jilin 2022, from OpenDRG/DRG_Datas.
  @Test(
    "Points are worth what others have published",
    arguments: [
      ("4.74251", "1.2", "8728.3", 8, 4_967_286), ("3.0715", "1", "9080.56", 4, 2_789_094),
      ("680.47", "1.0817", "7.052", 4, 519_073),
    ] as [(String, String, String, Int, Int64)])
  func published(base: String, coefficient: String, value: String, decimals: Int, fen: Int64) throws
  {
    let plan = try plan([
      0: terms + "310,\(value),95%,0.5,2,100%,是,\(decimals),,,",
      1: "医疗机构,系数\nA,\(coefficient)",
      2: "病组编码,基准点数,次均费用\nG1,\(base),10000",
    ])
    let figure = try #require(points(plan, 1_000_000).flatMap { Figure($0) })
    #expect(CasePlan.dueFen(figure, at: plan.terms.value, othersFen: 0) == fen)
  }

  @Test(
    "The limits themselves are normal, and the coefficient weighs outliers only if the plan says so"
  )
  func outliers() throws {
    let (weighed, plain) = try (plan(), plan([0: terms + "310,100,95%,0.5,2,80%,否,2,,,"]))
    #expect(
      [499_999, 500_000, 2_000_000, 2_000_001].map { points(weighed, $0) } == [
        "54.9999", "110", "110", "110.0001",
      ])
    #expect([400_000, 2_600_000, 12_345].map { points(plain, $0) } == ["40", "158", "1.23"])
    #expect(points(plain, 12_350) == "1.24")
    #expect(points(weighed, 900_000, factor: "0.5", assessed: "301.00015") == "150.5001")
  }

  @Test("Nine decimals in every figure stay exact")
  func exact() throws {
    let plan = try plan([
      0: terms + "310,1,95%,0.5,2.000000001,99.99%,是,9,,,", 1: "医疗机构,系数\nA,1.999999999",
      2: "病组编码,基准点数,次均费用\nG1,999.999999999,33333.333333333",
    ])
    #expect(points(plan, 987_654_321, factor: "1.000000007") == "590533.737176625")
  }

  @Test("Limits and coefficients may be percentages")
  func percentages() throws {
    let plan = try plan([0: terms + "310,100,95%,50%,200％,100%,是,4,,,", 1: "医疗机构,系数\nA,110%"])
    #expect([400_000, 2_600_000].map { points(plan, $0) } == ["44", "176"])
  }

  @Test("The first matching row of a group counts")
  func rows() throws {
    let plan = try plan([2: "病组编码,基准点数,次均费用,医疗机构,等级,系数,高倍率\nG1,50,10000,B,,1,\nG1,80,10000,,三级,,3"])
    #expect(["A", "B", "C"].map { points(plan, 2_500_000, at: $0) } == ["88", "75", nil])
  }

  @Test("The value shares a surplus or an excess, and is rounded down")
  func value() throws {
    let values = try ["42000", "4万"].map { budget in
      try plan([0: terms + "310,100,95%,0.5,2,100%,是,4,\(budget),85%,15%"])
        .value(
          months: 12, pooledFen: 4_090_000, othersFen: 1_510_000, points: #require(Figure("514.5")))
    }
    #expect(values == ["110.6608", "107.3566"].map { Figure($0) })
  }

  @Test("Worked examples pass, and other documents are no plan")
  func workedExamples() throws {
    let plan = try plan([
      3: examples
        + "A,G1,,26000,18200,176,9800\nB,KF,20,9000,7200,,7200\nA,G1,,20000,5000,,-4000"
    ])
    #expect(plan.notes.first?.meaning == "all 3 worked examples are right to the fen")
    let other = try CasePlan(documents: [Array(usual[2].utf8), Array("{}".utf8), []])
    #expect(other?.groups.count == nil)
  }

  @Test(
    "A faulty plan is refused by its cell",
    arguments: faulty)
  func faults(sheet: Int, text: String, place: String) {
    let fault = #expect(throws: DocumentFault.self) { try plan([sheet: text]) }
    #expect(fault?.place.contains(place) == true, "\(fault?.description ?? "")")
  }
}
