import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// The pooled fund owes 22,000.01 yuan for its own insured, and 12,000 for the visitor.
extension MonthFundTests {
  @Test("After the year's clearing a month moves visitors' money, and pays for nobody else")
  func clearedYear() async throws {
    try await payMonth()
    try await province.bureau.approve(clearing(due: 2_300_001, granting: 100_000))
    try await settleLate("460100", 30_000)
    let month = try province.bureau.month(as: "insurance")
    let refusals = try await month.claim(in: "460000", .of("insurance")).rows.compactMap(\.refusal)
    #expect(refusals.map { "\($0)".prefix(13) } == ["claim.cleared"])
    let before = try sums()
    for fen: Int64 in [50_000, 7_000] {
      try await settleLate("110100", fen)
      #expect(try await claimMonth() == [nil])
    }
    #expect(try sums() == before.merging(["110000": 57_000], uniquingKeysWith: +))
    try await refund(bills[2])
    #expect(try await claimMonth() == [nil, "serious", "account"])
    #expect(try sums() == before.merging(["110000": 57_000]) { $1 })

    try await settleLate("460100", 20_000)
    let own = try await province.handler.claimMonth(
      "460000:M", institution: bills[0].hospital, insurance: "310", period: 202_509, updates: false)
    try await province.handler.submit(own.plan)
    try await province.bureau.step("accept", Claims.asset("460000:M"), as: "insurance")
    try await province.bureau.assess("460000:M") {
      ($0.costs, $0.policies, $0.typedFen) = (.whole, [], 20_000)
    }
    try await province.bureau.step("review", Claims.asset("460000:M"), as: "review-1")
    #expect(await code { try await province.bureau.approve("460000:M") } == "claim.cleared")
  }

  @Test("A debt that a clearing took back is not taken again with a visitor's late money")
  func clearedDebt() async throws {
    let own = try await settleLate("460100", 30_000)
    try await payMonth()
    try await refund(own)
    try await province.bureau.approve(clearing(due: 2_200_001, granting: -30_000))
    try await settleLate("110100", 5_000)
    try await claimMonth()
    #expect(try pooledFen() == 3_405_001)
  }

  @Test("A deposit comes back whole, before or after the clearing", arguments: [true, false])
  func deposit(isRepaidFirst: Bool) async throws {
    let month = try await payMonth(keepingBack: 170_000)
    #expect(try await claimMonth() == [])
    let visitors = 1_600_000 - (try sums()["110000"] ?? 0)
    func repay(_ fen: Int64) async throws {
      try await province.bureau.approve(review("B\(fen)", "MAKE_UP", fen, ["corrects": month]))
    }
    if isRepaidFirst { try await repay(170_000) }
    let own = try claims().filter { $0.state.facts.fund == .pooled }.flatMap(\.state.regions)
      .filter { $0.code != "110000" }.map(\.fen).sum
    try await province.bureau.approve(clearing(due: 2_300_001, granting: 2_300_001 - own))
    if !isRepaidFirst {
      #expect(await code { try await repay(170_000) } == "claim.cleared")
      try await repay(visitors - 1)
    }
    // The proportions may move one fen between the visitor and the own insured.
    #expect(try abs(pooledFen() - 3_500_001) <= 1)
  }

  @Test("Money that moves to another region is claimed again, before the year is cleared")
  func movedMoney() async throws {
    let visitor = try await settleLate("110100", 300_000)
    try await payMonth()
    try await refund(visitor)
    try await settleLate("460200", 300_000)
    let name = try await clearing(due: 2_600_001, granting: 400_000)
    await #expect(throws: Objection.self) { try await province.bureau.approve(name) }
    try await province.bureau.step("refuse", Claims.asset(name), as: "review-2")
    #expect(try await claimMonth() == [nil])
    #expect(try await claimMonth() == [])
    let basis: [String: Any] = ["period": 202_512, "basis": "statement/460000:G"]
    try await province.bureau.approve(review("QS2", "CLEARING", 100_000, basis))
    #expect(try pooledFen() == 3_800_001)
  }

  @Test("A later year takes no correction of a cleared one, and a correction keeps its fund")
  func corrections() async throws {
    let month = try await payMonth()
    try await province.bureau.approve(clearing(due: 2_300_001, granting: 100_000))
    let late = try await review("Z1", "RECOVERY", -100, ["corrects": month, "period": 202_603])
    await #expect(throws: Objection.self) { try await province.bureau.approve(late) }
    let serious = try #require(try claims().first { $0.state.facts.fund == .serious }).name
    await #expect(throws: Objection.self) {
      try await review("Z2", "RECOVERY", -100, ["corrects": serious])
    }
    try await province.bureau.approve(
      review("Z3", "RECOVERY", -100, ["corrects": serious, "fund": "SERIOUS"]))
  }

  private func pooledFen() throws -> Int64 {
    try claims().map(\.state).filter { $0.isGranted && $0.facts.fund == .pooled }.map(\.grantedFen)
      .sum
  }

  /// - Returns: The name of the reviewed claim.
  private func clearing(due: Int64, granting fen: Int64) async throws -> String {
    let (bureau, handler) = (province.bureau, province.handler)
    try bureau.chain.decide([
      .with { ($0.setRegister.kind, $0.setRegister.organisation) = ("institution", "bank") }
    ])
    var call = StatementIssue()
    (call.draft.name, call.facts.sort) = ("460000:G", .grouping)
    (call.facts.recipient, call.facts.insurance) = (bills[0].hospital, "310")
    (call.facts.date, call.facts.period) = (handler.today.number, 202_512)
    (call.facts.dueMs, call.facts.lines) = (
      handler.clock.nowMs() + 4 * 86_400_000, [StatementLine("DRG", fen: due)]
    )
    try await handler.submit(
      MethodHandle<StatementIssue>(StatementContract.contract, "issue").callAsFunction { $0 = call }
    )
    province.nation.pass(seconds: 4 * 86_400)
    try await province.nation.settle()
    try await bureau.step("uphold", Statements.asset("460000:G"), as: "review-1")
    return try await review(
      "QS", "CLEARING", fen, ["period": 202_512, "basis": "statement/460000:G"])
  }

  private func review(_ number: String, _ business: String, _ fen: Int64, _ more: [String: Any])
    async throws -> String
  {
    let (bureau, name) = (province.bureau, "460000:\(number)")
    let facts: [String: Any] = [
      "business": business, "agency": "bureau", "insurance": "310", "period": 202_509,
      "institution": bills[0].hospital, "date": province.handler.today.number, "askedFen": fen,
    ]
    try await bureau.importClaim(
      ["name": name, "facts": facts.merging(more) { $1 }], updates: false)
    try await bureau.assessAsAsked(name)
    try await bureau.step("review", Claims.asset(name), as: "review-1")
    return name
  }

  /// - Returns: The name of the pooled fund's claim.
  @discardableResult
  private func payMonth(keepingBack fen: Int64 = 0) async throws -> String {
    let month = try province.bureau.month(as: "insurance")
    let row = try #require(try await month.claim(in: "460000", .of("insurance")).rows.first)
    let name = try #require(row.claimName)
    if fen > 0 {
      try await province.bureau.assess(name) {
        ($0.costs, $0.policies, $0.typedFen) = (.whole, [], row.fen - fen)
      }
    }
    try await province.bureau.approveMonth()
    try await province.bureau.pay(claims().map(\.name), in: province.nation)
    return name
  }

  @discardableResult
  private func settleLate(_ home: String, _ fen: Int64) async throws -> Bill {
    try await province.bill(fen * 2) {
      ($0.person, $0.home, $0.funds) = (Visit(7).person, home, ["310100": fen])
    }
  }
}
