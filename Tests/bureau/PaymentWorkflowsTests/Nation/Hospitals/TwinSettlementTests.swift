import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct TwinSettlementTests {
  private let story: PointStory

  init() async throws { story = try await PointStory.alone() }

  /// A settlement of the first patient's visit M1.
  @discardableResult
  private func settle(_ change: (inout Bill) -> Void = { _ in }) async throws -> String {
    try await story.settle(1_000, 600) {
      $0.person = Visit(1).person
      $0.reply["mdtrt_id"] = "M1"
      change(&$0)
    }
  }

  @Test(
    "A message that comes again stops its institution's claim, until one is revoked",
    arguments: ["the same", "a fen less", "the next month", "another hospital"])
  func settledTwice(second: String) async throws {
    try await settle()
    #expect(try await story.approveAll() == ["A month 600.00"])
    let twin = try await settle { bill in
      switch second {
      case "a fen less": bill.totalFen -= 1
      case "another hospital": bill.hospital = PointStory.b
      case "the next month":
        bill.day = 20_251_002
        bill.reply["setl_end_date"] = "2025-09-10"
      default: break
      }
    }
    let month = second == "the next month" ? 10 : 9
    let row = try #require(try await story.claim(month).rows.first { $0.refusal != nil })
    #expect(row.doubts == [["460000:S1", twin]])
    try await story.bureau.step("revoke", Settlements.asset(twin), as: "insurance")
    #expect(try await story.approveAll(month) == [])
  }

  @Test("A settlement within a yuan of a patient's bill waits, and so does that bill's claim")
  func nearBill() async throws {
    let linked = try await PointStory(sheets: nil)
    try await linked.nation.publish(rows: ["统筹,310,,,,,每次,0,,,90%"])
    var bill = Bill(1, of: Visit(1).person, fen: 100_000)
    try await linked.nation.record(bill)
    let claim = try await linked.bureau.submit(bill)
    bill.totalFen -= 1
    bill.funds = ["310100": 50_000]
    try await linked.nation.recordSettlement(of: bill)
    #expect(try await linked.objections().contains("has the person and total of invoice"))
    #expect(await code { try await linked.bureau.assess(claim) } == "claim.like_invoice")
  }

  @Test("Settlements that their messages tell apart need nobody")
  func toldApart() async throws {
    try await settle()
    try await settle { $0.reply["mdtrt_id"] = "M2" }
    try await settle { $0.reply["mid_setl_flag"] = "1" }
    try await settle { $0.totalFen += 100 }
    try await settle { $0.day += 1 }
    #expect(try await story.approveAll() == ["A month 3000.00"])
    let opened = try story.chain.records(SettlementState.self, Settlements.name)
      .filter { !$1.head.contents(readableBy: "review-1").isEmpty }
    #expect(opened.map(\.name) == ["460000:S1", "460000:S2", "460000:S3"])
  }

  @Test(
    "One table gives the month's reasons, both reviewers see them, and they cover no later pair")
  func reasons() async throws {
    for _ in 1...2 { try await settle() }
    try await story.settle(1_000, 600, at: PointStory.b)
    #expect(try await story.claim().rows.map { $0.refusal == nil } == [false, true])
    var month = try story.steps(9, as: "insurance")
    month.distinct = try DistinctTable(ByteSource(Array("结算ID,理由\nS2,上午下午各一次\nT9,错号".utf8)))
    let made = try await month.claim(in: "460000", .of("insurance"))
    #expect(made.refusals == [])
    #expect(made.notes?.last?.description.hasSuffix("are not kept: T9") == true)
    for step in [WholeMonth.Step.review, .approve] {
      let warnings = try await story.decide(step).rows.flatMap(\.warnings)
      #expect(warnings.count { "\($0.text)".contains("they are two: 审核; 上午下午各一次") } == 1)
    }
    #expect(try story.granted() == ["460100": 120_000])
    try await story.settle(500, 300)
    #expect(try await story.approveAll() == ["A month 300.00"])
    try await settle()
    #expect(try await story.claim().rows.first?.doubts.count == 2)
  }

  @Test("A clearing has the same doubt about a late settlement")
  func afterClearing() async throws {
    try await settle { $0.care = "门诊" }
    try await story.approveAll()
    try await story.clear()
    try await settle { $0.care = "门诊" }
    try await story.claim(2_025)
    try await story.confirm()
    #expect(try await story.objections(2_025).contains("claim.settled_twice"))
  }

  @Test(
    "The rows of one 就诊ID earn their points once", arguments: [20_250_920, 20_251_010, 20_260_110])
  func stayTwice(lastDay: Int) async throws {
    try await story.bureau.publishPlan("460100:DRG2026", PointStory.plain(), year: 2_026)
    var rows = ["结算ID,就诊ID,病组编码"]
    for day in [20_250_910, UInt32(lastDay)] {
      let name = try await story.settle(6_000, 4_200) {
        $0.person = Visit(1).person
        $0.day = day
      }
      rows = (lastDay < 20_251_000 ? rows : [rows[0]]) + ["\(name),M-77,G1"]
      #expect(try await story.import(rows.joined(separator: "\n")).refused.isEmpty)
      try await story.confirm()
    }
    for month in Set([202_509, lastDay / 100]).sorted() { try await story.approveAll(month) }
    #expect(try story.granted() == ["460100": 640_000])
  }

  @Test("Rows of one 就诊ID have one patient and one group, and without it reviewers are told")
  func rowsOfVisit() async throws {
    for day in [20_250_910, 20_250_920] as [UInt32] {
      try await story.settle(6_000, 4_200) {
        $0.person = Visit(1).person
        $0.day = day
        $0.reply["mdtrt_id"] = ""
      }
    }
    try await story.settle(6_000, 4_200)
    for (row, remedy) in [("S2,M1,G2", "the same group"), ("S3,M1,G1", "two patients")] {
      let refused = try await story.import("结算ID,就诊ID,病组编码\nS1,M1,G1\n\(row)").refused
      #expect("\(refused)".contains(remedy))
    }
    try await story.group("S1,G1,,", "S2,G1,,")
    try await story.claim()
    let warnings = try await story.decide(.review).rows.flatMap(\.warnings)
    #expect(warnings.contains { "\($0.text)".contains("tells them apart: 460000:S2") })
  }
}
