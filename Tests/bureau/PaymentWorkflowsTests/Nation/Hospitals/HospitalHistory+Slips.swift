import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// Each slip tells the truth what really happened, and the staff how to mend it.
extension HospitalHistory {
  private var plan: String { "\(PointStory.plan)2025" }

  /// The bed days, or the points that experts assessed, have two zeros too many.
  func slipInRow(of visit: Int, _ code: String) async throws {
    let isByDay = code == TrueStays.byDay
    let refusal = try await Nation.refusal {
      try await group(visit, as: code, days: isByDay ? 1_000 : 10, points: isByDay ? "" : "10000")
    }
    guard refusal == nil else { return try await group(visit, as: code) }
    remedies.append((settlement(of: visit), { try await self.group(visit, as: code) }))
  }

  func slipInDecember() async throws {
    if has(.settlement, .again), random.chance(50) { try await repeatMessage(of: 1) }
    if has(.group, .again) { try await continueStay(1, on: 20_251_205) }
    guard has(.finding, .hundredfold) else { return }
    // The ledger takes the slip for true until the hospital's appeal.
    try await find(3_000_000, on: 3)
  }

  func slipInJanuary() async throws {
    if has(.finding, .hundredfold) {
      try await find(30_000, on: 3)
      trueObjections.append(settlement(of: 3))
    }
    if has(.finding, .again) { try await endFinding(on: 1) }
    if has(.settlement, .again), !has(.finding, .hundredfold) {
      try await settleAgain(3, on: 20_260_105)
    }
  }

  func slipAfterClearing() async throws {
    if has(.settlement, .afterClearing) {
      try await treat(6, on: 20_251_220, at: PointStory.b, group: "G1")
      if has(.settlement, .again) { try await repeatMessage(of: 2) }
    }
    if has(.group, .afterClearing) {
      truth.stays[2]?.days = 4
      try await group(2, as: TrueStays.byDay, days: 4)
    }
    if has(.finding, .afterClearing) { try await find(200_000, on: 1) }
    if has(.value, .afterClearing) {
      _ = try await Nation.refusal { try await proposeValue() }
    }
    // The late stay is true, so the budget is passed.
    if has(.settlement, .afterClearing) { trueObjections.append("the value divided") }
    try await slipInStatement(.again)
    try await slipInStatement(.afterClearing)
  }

  /// The hospital's message comes once more, and the grouper gives it a row.
  private func repeatMessage(of visit: Int) async throws {
    let twin = try await record(#require(bills[visit])).settlement
    try await table(.group, "结算ID,病组编码", "\(twin),G1")
    remedies.append((twin, { try await self.revoke(twin) }))
  }

  /// The stay's first settlement was an interim one, and the last one gets a row of its own.
  private func continueStay(_ visit: Int, on day: UInt32) async throws {
    var last = try #require(bills[visit])
    last.day = day
    last.totalFen = 100_000
    last.funds = ["310100": 70_000]
    last.reply["setl_end_date"] = day.dayWords
    truth.stays[visit]?.totalFen += 100_000
    truth.stays[visit]?.pooledFen += 70_000
    let name = try await record(last).settlement
    try await table(.group, "结算ID,就诊ID,病组编码", "\(name),M\(visit),G1")
  }

  /// The hospital revokes a settlement, and settles the stay again in the new year.
  private func settleAgain(_ visit: Int, on day: UInt32) async throws {
    var bill = try #require(bills[visit])
    try await revoke(bill.settlement)
    trueObjections.append(bill.settlement)
    bill.day = day
    truth.stays[visit]?.year = day / 10_000
    bills[visit] = try await record(bill)
    try await group(visit, as: #require(truth.stays[visit]?.group))
  }

  /// A finding is lost to a row of 0, or to a new number of its settlement.
  private func endFinding(on visit: Int) async throws {
    let first = try #require(bills[visit])
    if random.chance(50) {
      try await typeFinding(0, on: visit)
    } else {
      try await revoke(first.settlement)
      bills[visit] = try await record(first)
      try await group(visit, as: "G1")
    }
    remedies.append(
      (
        first.settlement,
        { try await self.typeFinding(self.truth.stays[visit]?.findingFen ?? 0, on: visit) }
      ))
  }

  private func revoke(_ settlement: String) async throws {
    try await take("revoke", Settlements.asset(settlement), as: "insurance", for: .settlement)
    try await story.nation.settle()
  }

  /// December's value. A stay may come after it, and the clerk may type the next one.
  func fixValue() async throws {
    for period in [202_511, 202_512] { try await close(period) }
    let first = try await proposeValue()
    if has(.value, .again) {
      try await treat(7, on: 20_251_228, at: PointStory.b, group: "G1")
      try await close(202_512)
      try await typeValue(first)
      remedies.append(("publication value", { try await self.proposeValue() }))
      truth.divide(Self.budgetFen, in: 2_025)
    }
    guard has(.value, .hundredfold) else { return }
    let slipped = Figure(first.value.exact * Fraction(100), decimals: 4)
    try await typeValue(first, as: slipped)
  }

  @discardableResult
  private func proposeValue() async throws -> PlanValue {
    let clerk = story.chain["insurance"]
    let (name, value, proposal) = try await clerk.proposeValue(
      of: plan, through: 202_512, by: Bureau.staff("insurance"), progress: { _ in })
    guard let proposal else { return value }
    try await clerk.submit(proposal)
    try await take("approve", Publications.asset(name), as: "review-1", for: .value)
    truth.divide(Self.budgetFen, in: 2_025)
    return value
  }

  private func typeValue(_ value: PlanValue, as figure: Figure? = nil) async throws {
    let name = try await story.typeValue(value, as: figure ?? value.value)
    let asset = Publications.asset(name)
    let refusal = try await Nation.refusal {
      try await take("approve", asset, as: "review-1", for: .value)
    }
    if refusal != nil { try await take("withdraw", asset, as: "insurance", for: .value) }
  }

  /// A clerk types hospital A's year, and its clearing.
  func slipInStatement(_ mishap: Mishap) async throws {
    guard has(.yearStatement, mishap) else { return }
    let year = try await story.view(as: "insurance")
    let claims = try story.chain.records(ClaimState.self, Claims.name).map(\.state)
    let grantedFen = claims.filter { $0.isGranted && $0.facts.party == Self.party }
      .flatMap(\.regions).map(\.fen).sum
    // The statement comes again with the advances added, or late with a stay too many.
    let furtherFen: Int64 =
      switch mishap {
      case .hundredfold: abs(year.dueFen) * 99
      case .again: abs(grantedFen)
      default: 900_000
      }
    let basis = try await story.typeYear(year.dueFen + furtherFen, confirms: false)
    try await confirmStatements(.yearStatement)
    var claim = ""
    let refusal = try await Nation.refusal {
      claim = try await story.type(
        "CLEARING", year.dueFen + furtherFen - grantedFen, basis: basis)
      try await take("review", Claims.asset(claim), as: "review-1", for: .yearStatement)
      try await take("approve", Claims.asset(claim), as: "review-2", for: .yearStatement)
    }
    guard refusal != nil, !claim.isEmpty else { return }
    try await story.bureau.step("refuse", Claims.asset(claim), as: "review-3")
  }

  private static let party = YearParty(institution: PointStory.a, insurance: "310", year: 2_025)
}
