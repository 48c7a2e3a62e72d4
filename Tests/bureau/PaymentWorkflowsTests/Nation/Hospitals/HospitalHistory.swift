import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Hospitals' stays from November to February, with slips in the records that lead to their money.
/// The staff are honest: they mend a slip once a step names it, and override only what is true.
final class HospitalHistory {
  enum Record: CaseIterable { case settlement, group, finding, value, yearStatement }
  enum Mishap: CaseIterable { case again, afterClearing, hundredfold, otherFrontEnd }

  struct Slip: Hashable, CustomStringConvertible {
    let record: Record
    let mishap: Mishap

    static let all = Record.allCases.flatMap { record in
      Mishap.allCases.map { Slip(record: record, mishap: $0) }
    }

    var description: String { "\(record) \(mishap)" }
  }

  static let budgetFen: Int64 = 3_000_000

  let story: PointStory
  let slips: [Slip]
  var random: SeededGenerator
  var truth = TrueStays() { didSet { story.nation.judge.know(truth) } }
  /// The last settlement of each visit.
  var bills: [Int: Bill] = [:]
  /// The work that puts a slip right, by a text that names it in a refusal.
  var remedies: [(named: String, mend: () async throws -> Void)] = []
  /// The texts of the objections whose facts are true, so that a reviewer overrides them.
  var trueObjections: [String] = []
  /// Whether the hospitals pay their debts back only in the end.
  let repayLate: Bool
  private var settlementCount = 0

  /// Under a budget all patients are of one city, because only they count for its value.
  var hasBudget: Bool { slips.contains { $0.record == .value } }

  init(seed: UInt64, slips chosen: [Slip]? = nil) async throws {
    var random = SeededGenerator(seed: seed)
    slips = chosen ?? Self.slips(drawnBy: &random)
    repayLate = random.chance(50)
    self.random = random
    story = try await PointStory(sheets: nil, isNextYear: true, isAlone: true)
    story.nation.history = ["\(slips), debts are repaid late: \(repayLate)"]
  }

  static func slips(drawnBy random: inout SeededGenerator) -> [Slip] {
    Array(Slip.all.shuffled(using: &random).prefix(random.number(2..<5)))
  }

  func has(_ record: Record, _ mishap: Mishap) -> Bool {
    slips.contains(Slip(record: record, mishap: mishap))
  }

  func play() async throws {
    try await publishPlans()
    try await treat(1, on: 20_251_110, at: PointStory.a, group: "G1")
    try await treat(2, on: 20_251_112, at: PointStory.b, group: TrueStays.byDay)
    try await find(50_000, on: 1)
    try await close(202_511)

    try await treat(3, on: 20_251_215, at: PointStory.a, group: random.chance(50) ? "G2" : "G1")
    try await slipInDecember()
    try await close(202_512)

    try await treat(4, on: 20_260_112, at: PointStory.a, group: "G1")
    try await slipInJanuary()
    try await close(202_601)
    if hasBudget { try await fixValue() }
    try await slipInStatement(.hundredfold)
    try await close(2_025)

    try await slipAfterClearing()
    try await treat(5, on: 20_260_210, at: PointStory.a, group: nil)
    try await close(202_602)
    for period in [2_025, 2_026] { try await close(period) }
    try await payRest()
    try story.nation.judge.compareCities(with: truth)
  }

  private func publishPlans() async throws {
    for year: UInt32 in [2_025, 2_026] {
      let budget = year == 2_025 && hasBudget ? "\(Self.budgetFen / 100),100%,0%" : ",,"
      let advance = !hasBudget && random.chance(50) ? "80%" : "100%"
      let sheets = [
        "\(PointStory.terms)\n310,100,\(advance),0.5,2,100%,是,4,\(budget)",
        "医疗机构,系数\n\(PointStory.a),1\n\(PointStory.b),1", PointStory.sheets[2],
      ]
      try await story.bureau.publishPlan("\(PointStory.plan)\(year)", sheets, year: year)
    }
  }

  /// A true stay, or without a group a visit, with its settlement and its row.
  func treat(_ visit: Int, on day: UInt32, at hospital: String, group: String?) async throws {
    let totalFen = Int64(random.number(30..<(group == "G1" ? 280 : 120))) * 10_000
    let city = hasBudget || random.chance(50) ? "460100" : "460200"
    var bill = Bill(visit, of: Visit(visit).person, fen: totalFen)
    bill.day = day
    bill.hospital = hospital
    bill.home = city
    bill.care = group == nil ? "门诊" : "住院"
    bill.funds = ["310100": totalFen / 10 * 7]
    bill.reply = [
      "mdtrt_id": "M\(visit)", "setl_begn_date": (day - 9).dayWords, "setl_end_date": day.dayWords,
    ]
    if has(.settlement, .hundredfold), visit == 3 {
      var slipped = bill
      slipped.funds = ["310100": totalFen * 70]
      await #expect(throws: Objection.self) { _ = try await record(slipped) }
    }
    truth.stays[visit] = TrueStays.Stay(
      hospital: hospital, city: city, year: day / 10_000, totalFen: totalFen,
      pooledFen: totalFen / 10 * 7, group: group)
    bills[visit] = try await record(bill)
    guard let group else { return }
    if has(.group, .hundredfold), visit == (group == TrueStays.byDay ? 2 : 3) {
      try await slipInRow(of: visit, group)
    } else {
      try await self.group(visit, as: group)
    }
  }

  /// Records a hospital's message under the next number.
  func record(_ message: Bill) async throws -> Bill {
    settlementCount += 1
    var bill = message
    bill.number = settlementCount
    try await story.nation.recordSettlement(of: bill)
    return bill
  }

  func settlement(of visit: Int) -> String { bills[visit]?.settlement ?? "" }

  func group(_ visit: Int, as group: String, days: Int = 10, points: String = "") async throws {
    try await table(
      .group, "结算ID,就诊ID,病组编码,床日,核定点数",
      "\(settlement(of: visit)),M\(visit),\(group),\(days),\(points)")
  }

  func find(_ fen: Int64, on visit: Int) async throws {
    truth.stays[visit]?.findingFen = fen
    try await typeFinding(fen, on: visit)
  }

  func typeFinding(_ fen: Int64, on visit: Int) async throws {
    try await table(.finding, "结算ID,规则,基金,扣款金额", "\(settlement(of: visit)),R7,统筹,\(fen / 100)")
  }

  /// - Throws: The import's refusal.
  func table(_ record: Record, _ lines: String...) async throws {
    let outcome = try await story.import(lines.joined(separator: "\n"))
    if let refused = outcome.refused.first { throw Objection("\(refused.reason)") }
    try await confirmStatements(record)
  }

  func confirmStatements(_ record: Record) async throws {
    for (name, statement) in try story.statements(.issued) {
      let member = statement.facts.recipient == PointStory.a ? "a" : "b"
      try await take("confirm", Statements.asset(name), as: member, for: record)
    }
  }

  /// Takes a declared step as the command line does, or as the desk does.
  func take(_ step: String, _ asset: AssetID, as member: String, for record: Record) async throws {
    let frontEnd: FrontEnd = has(record, .otherFrontEnd) ? .desk : .commandLine
    try await frontEnd.take(step, asset, .of(member), in: story.chain[member])
  }
}
