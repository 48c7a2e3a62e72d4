import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Kinds of rules that cities have. The figures are second-hand, and no city's policy.
@Suite(.judged) struct WorkedCaseTests {
  struct Stay: Sendable {
    let day: UInt32
    let fen: Int64
    /// Of 统筹, 大病 and 救助.
    let due: [Int64]
    var care = "住院"
    var grade = "三级"
    /// `nil` in the policy's own region.
    var isFiled: Bool?
    var isSettled = false
  }

  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let rows: [String]
    var group: (kind: AccountStanding.Kind, scope: String)?
    let stays: [Stay]
  }

  static let employees = [
    "统筹,310,住院,三级,退休,,每次,1300,650,,91%,30000,94%,40000,97%",
    "统筹,310,住院,三级,,,每次,1300,650,,85%,30000,90%,40000,95%",
    "统筹,310,门诊,社区,,,年度,1800,,20000,90%", "统筹,310,门诊,,,,年度,1800,,20000,70%",
  ]
  static let residents = [
    "统筹,390,住院,,,异地备案,每次,1500,,80000,50%", "统筹,390,住院,,,异地未备案,每次,1500,,80000,40%",
    "统筹,390,住院,二级,,,每次,400,,80000,75%", "统筹,390,住院,三级,,,每次,700,,80000,65%",
    "大病,390,,,,,年度,10000,,200000,50%",
  ]
  static let cases: [Case] = [
    Case(
      testDescription: "three bands", rows: employees,
      stays: [Stay(day: 20_240_310, fen: 5_234_567, due: [4_512_339, 0, 0])]),
    Case(
      testDescription: "a lower second deductible", rows: employees, group: (.benefit, "退休"),
      stays: [
        Stay(day: 20_240_310, fen: 3_500_000, due: [3_081_700, 0, 0]),
        Stay(day: 20_240_910, fen: 1_200_000, due: [1_032_850, 0, 0]),
      ]),
    Case(
      testDescription: "a yearly deductible and cap", rows: employees,
      stays: [
        Stay(day: 20_240_210, fen: 100_000, due: [0, 0, 0], care: "门诊"),
        Stay(day: 20_240_410, fen: 150_000, due: [49_000, 0, 0], care: "门诊"),
        Stay(day: 20_240_610, fen: 80_055, due: [72_050, 0, 0], care: "门诊", grade: "社区"),
        Stay(day: 20_241_110, fen: 3_000_000, due: [1_878_950, 0, 0], care: "门诊"),
      ]),
    Case(
      testDescription: "two grades", rows: residents,
      stays: [
        Stay(day: 20_240_310, fen: 600_000, due: [420_000, 0, 0], grade: "二级"),
        Stay(day: 20_240_910, fen: 900_000, due: [539_500, 0, 0]),
      ]),
    Case(
      testDescription: "with a filing and without", rows: residents,
      stays: [
        Stay(day: 20_240_310, fen: 800_000, due: [325_000, 0, 0], isFiled: true),
        Stay(day: 20_240_910, fen: 700_000, due: [220_000, 0, 0], isFiled: false),
      ]),
    Case(
      testDescription: "after a settlement, and the next year", rows: residents,
      stays: [
        Stay(day: 20_240_310, fen: 10_000_000, due: [6_454_500, 1_272_750, 0], isSettled: true),
        Stay(day: 20_240_910, fen: 6_000_000, due: [1_545_500, 2_227_250, 0]),
        Stay(day: 20_250_120, fen: 1_000_000, due: [604_500, 0, 0]),
      ]),
    Case(
      testDescription: "serious illness in two bands",
      rows: ["统筹,390,住院,,,,每次,0,,100000,60%", "大病,390,,,,,年度,10000,,200000,50%,100000,60%"],
      stays: [Stay(day: 20_240_610, fen: 27_000_000, due: [10_000_000, 8_700_000, 0])]),
    Case(
      testDescription: "all three funds",
      rows: [
        "统筹,390,住院,三级,低保,,每次,700,,80000,70%", residents[3], "大病,390,,,低保,,年度,5000,,,50%",
        residents[4], "救助,390,住院,,低保,,年度,0,,20000,70%",
      ], group: (.aid, "低保"),
      stays: [
        Stay(day: 20_240_310, fen: 6_000_010, due: [4_151_007, 674_502, 822_151]),
        Stay(day: 20_240_910, fen: 8_000_000, due: [3_848_993, 2_075_503, 1_177_849]),
      ]),
  ]

  @Test("Each fund pays its amount to the fen, and the person's year shows it", arguments: cases)
  func claims(_ worked: Case) async throws {
    let insurance = String(worked.rows[0].split(separator: ",")[1])
    let province = try await Province(worked.rows, enrolledIn: insurance)
    let (bureau, owner) = (province.bureau, AccountOwner.person(province.person))
    if let (kind, scope) = worked.group { try await bureau.enter(kind, scope, for: owner) }
    for (number, stay) in worked.stays.enumerated() {
      let hospital = "H\(stay.isFiled == nil ? "460100" : "110100")0010\(number)"
      try await bureau.enter(.licence, stay.grade, for: .unit(hospital))
      if stay.isFiled == true {
        try await bureau.enter(
          .filing, "110100", for: owner, from: stay.day - 5, until: stay.day + 5)
      }
      let bill = try await province.bill(stay.fen) {
        ($0.day, $0.care, $0.insurance, $0.hospital) = (stay.day, stay.care, insurance, hospital)
        $0.admitted = stay.day
        if stay.isSettled { $0.funds = ["390100": stay.due[0], "390200": stay.due[1]] }
      }
      guard !stay.isSettled else { continue }
      let (name, fen) = try await province.grant(bill)
      #expect(try (fen, province.postedFen(bill)) == (stay.due.sum, stay.due.sum))
      let steps = try await province.handler.explain(claim: name)?.visits.flatMap(\.steps)
      #expect(steps?.map(\.dueFen).sum == fen)
    }
    let visits = try await province.year(2_024).visits + province.year().visits
    #expect(visits.map { [$0.pooledFen, $0.seriousFen, $0.aidFen] } == worked.stays.map(\.due))
  }
}
