import BuiltinContracts
import Testing

@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A stay with several settlements and rows earns its points once.
@Suite(.judged) struct SplitStayTests {
  private let story: PointStory

  init() async throws {
    story = try await PointStory.alone()
    try await story.bureau.publishPlan("460100:DRG2026", PointStory.plain(), year: 2_026)
  }

  /// The pooled fund pays 70 %, so a stay of 12,000 yuan in G1 is due 6,400.
  private func settle(
    on day: UInt32, _ total: Int64 = 6_000, patient: Int = 1, since: String? = nil
  )
    async throws
  {
    try await story.settle(total, total * 7 / 10) {
      $0.person = Visit(patient).person
      $0.day = day
      $0.reply["setl_begn_date"] = since
      $0.reply["setl_end_date"] = "\(day / 10_000)-\(day / 100 % 100)-\(day % 100)"
    }
  }

  private func group(_ rows: String...) async throws -> String {
    let outcome = try await story.import((["结算ID,就诊ID,病组编码,床日"] + rows).joined(separator: "\n"))
    try await story.confirm()
    return outcome.refused.map { "\($0)" }.joined()
  }

  private func granted() async throws -> Int64? {
    for month in [202_512, 202_601] { try await story.approveAll(month) }
    return try story.granted()["460100"]
  }

  @Test(
    "Both years' rows in one table count once, also when it comes again", arguments: [6_000, 3_000])
  func oneTable(firstTotal: Int64) async throws {
    try await settle(on: 20_251_231, firstTotal)
    try await settle(on: 20_260_110, 12_000 - firstTotal)
    for _ in 1...2 {
      #expect(try await group("S1,M,G1,", "S2,M,G1,") == "")
      #expect(try await granted() == 640_000)
    }
    #expect(try story.statements(.confirmed).count == 2)
    #expect(try await group("S2,M,G2,").contains("one stay over New Year"))
  }

  @Test("The points move to January if December's part is settled again there")
  func settledAgain() async throws {
    try await settle(on: 20_251_231)
    try await settle(on: 20_260_110)
    #expect(try await group("S1,M,G1,") + group("S2,M,G1,") == "")
    try await story.refund("460000:S1")
    try await settle(on: 20_260_105)
    #expect(try await group("S3,M,G1,") == "")
    try await story.approveAll(202_601)
    #expect(try story.granted()["460100"] == 640_000)
  }

  @Test("Another patient's visit with last year's number is another stay")
  func numberedAnew() async throws {
    try await settle(on: 20_251_231, 12_000)
    try await settle(on: 20_260_110, 12_000, patient: 2)
    #expect(try await group("S1,M,G1,", "S2,M,G1,") == "")
    #expect(try await granted() == 1_280_000)
  }

  @Test("The bed days of both years are compared with the whole stay")
  func bedDays() async throws {
    try await settle(on: 20_251_231, since: "2025-12-02")
    try await settle(on: 20_260_110, since: "2025-12-02")
    #expect(try await group("S1,M,KF,30", "S2,M,KF,40") == "")
    #expect(try await story.objections(202_601).contains("has 70 bed days"))
  }

  @Test("A regrouping splits no stay, and a further row that raises its group is an objection")
  func regrouped() async throws {
    try await settle(on: 20_251_205)
    try await settle(on: 20_251_220)
    #expect(try await group("S1,M,G2,", "S2,M,G2,") + group("S2,,G1,") == "")
    #expect(try await granted() == 640_000)
    try await settle(on: 20_251_222, 100)
    #expect(try await group("S3,M,G2,") == "")
    #expect(try await story.objections(202_512).contains("for one that gives more"))
  }

  @Test("A finding counts once with its fee line, and outlives a settlement that is dated back")
  func finding() async throws {
    try await settle(on: 20_251_220)
    try await story.find("S1,R7,统筹,2000")
    let again = try await story.import("结算ID,规则,基金,扣款金额,明细流水号\nS1,R7,统筹,2000,L1")
    #expect("\(again.refused)".contains("has this finding already"))
    try await story.refund("460000:S1")
    try await settle(on: 20_251_219)
    #expect(try await story.objections(202_512).contains("has lapsed"))
  }
}
