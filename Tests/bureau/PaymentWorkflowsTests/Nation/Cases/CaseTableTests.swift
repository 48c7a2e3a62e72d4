import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Synchronization
import Testing
import Wire
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct CaseTableTests {
  @Test("A faulty row names its cell, and changes nothing")
  func faults() async throws {
    let story = try await PointStory()
    try await story.settle(9_000, 6_300)
    try await story.settle(9_000, 6_300)
    try await story.settle(9_000, 6_300, at: PointStory.b)
    let (groups, findings) = ("结算ID,病组编码,床日,医疗机构\nS1,G1,,\n", "结算ID,规则,基金,扣款金额\nS1,R7,统筹,1\n")
    let tables = [
      (groups + "S9,G1,,", "结算ID", "460000:S9"), (groups + "S2,XX,,", "病组编码", "460100:DRG"),
      (groups + "S1,G2,,", "结算ID", "earlier row"), (groups + "S2,KF,,", "床日", "Fill in"),
      (groups + "S2,KF,1.5,", "床日", "whole number"), (groups + "S2 S3,G1,,", "结算ID", "one patient"),
      (groups + "S3,G1,,\(PointStory.a)", "结算ID", "settlement of \(PointStory.b)"),
      (findings + "S2,R9,统筹,1", "规则", "approved"),
      (findings + "S1,460000:R7,统筹,2", "结算ID", "earlier row"),
      (findings + "S2,R7,统筹,-1", "扣款金额", "without a sign"), (findings + "S2,R7,医保,1", "基金", "统筹"),
    ]
    for (table, column, remedy) in tables {
      let reason = try await "\(story.import(table).refused.first?.reason ?? "")"
      #expect(["line 3", column, remedy].allSatisfy(reason.contains), "\(table): \(reason)")
    }
    #expect(story.chain.names(in: Statements.name).isEmpty)
  }

  @Test("A table is read as groupers and audits export it, and no later figure is left out")
  func exports() async throws {
    let byItem = PointStory.sheets.dropLast() + ["DRG编码,RW\nG1,100\nG9,按项目"]
    let story = try await PointStory.alone(Array(byItem))
    let stays = try await [story.settle(9_000, 6_300), story.settle(9_000, 6_300)]
    for (table, named) in [
      ("结算ID,DRG编码,调整后DRG编码\nS1,G1,G9", "调整后DRG编码"), ("结算ID,DRG编码,追加点数\nS1,G1,5", "追加点数"),
      ("结算ID,规则,基金,扣款金额,终审扣款金额\nS1,R7,统筹,5,3", "终审扣款金额"), ("结算ID,规则,扣款金额\nS1,R7,5", "--fund"),
    ] {
      #expect(try await "\(story.import(table).refused)".contains(named))
    }
    try await story.import("结算ID,DRG编码,病例系数（%）\nS1,G1,5\nS2,G9,")
    try await story.import("结算ID,规则,扣款金额\nS2,方案,300", fund: "统筹")
    try await story.confirm()
    let view = try await story.view(as: "insurance")
    #expect(view.stays.map(\.settlements) == stays.map { [$0] })
    #expect(view.stays.map(\.weighing?.points.description) == ["5.5", nil])
    #expect(view.stays.last?.findings.map(\.rule) == ["460000:R7"])
  }

  @Test("Each hospital and month has one statement, which only its parties read")
  func statements() async throws {
    let story = try await PointStory()
    try await story.settle(9_000, 6_300)
    try await story.settle(9_000, 6_300) { $0.day = 20_251_010 }
    try await story.settle(9_000, 6_300, at: PointStory.b)
    try await story.settle(9_000, 6_300) { $0.home = "110100" }
    let table = "结算ID,病组编码,医疗费总额\nS1,G1,1\nS2,G1,1\nS3,G1,1\nS4,G1,1"
    let outcome = try await story.import(table)
    #expect(
      outcome.recorded == 3 && "\(outcome.notes ?? [])".contains("460000:S4 is another province's"))
    #expect(try await story.import(table, as: "review-1").known == 3)
    let (_, first) = try #require(story.statements(.issued).first)
    #expect(first.facts.lines == [StatementLine("stays", fen: 0, count: 1)])
    #expect(
      Set(first.head.readers.map(\.member)) == [
        "review-1", "review-2", "review-3", "a", "a-governor",
      ])
  }

  @Test("An import warns of replaced rows and of large findings, and the hospital sees its rows")
  func warnings() async throws {
    let story = try await PointStory()
    let stay = try await story.settle(9_000, 6_300)
    func notes(_ table: String) async throws -> String {
      try await "\(story.import(table).notes ?? [])"
    }
    #expect(try await !notes("结算ID,病组编码\n\(stay),G1").contains("warning"))
    #expect(try await notes("结算ID,病组编码\n\(stay),G2").contains("replace other rows: \(stay)"))
    #expect(try await !notes("结算ID,规则,基金,扣款金额\n\(stay),R7,统筹,6300").contains("warning"))
    #expect(try await notes("结算ID,规则,基金,扣款金额\n\(stay),R7,大病,1").contains("owes: \(stay)"))

    let table = CaseTable(findings: [
      CaseTable.Finding(settlement: stay, rule: "460000:R7", fund: "pooled", fen: 50, line: nil)
    ])
    let outline = try Outline(
      of: table.sortedJSON(), in: Statements.asset("1"), reader: FileReader())
    guard case .list(let rows) = outline?["rows"] else { throw Objection("no rows") }
    #expect(rows.map { $0.entries.map(\.value.words) } == [[stay, "460000:R7", "统筹", "0.50"]])
  }

  @Test(
    "A plan's publisher is warned of a rival plan, and refused a limit that may be a percentage")
  func planWarnings() async throws {
    let story = try await PointStory()
    var session = story.chain["insurance"]
    let notes = Mutex("")
    session.notify = { note in notes.withLock { $0 += "\(note)\n" } }
    let sheets = PointStory.sheets.map { Array($0.replacing("0.5,2,", with: "0.5,250,").utf8) }
    let facts = PublicationFacts(.plan, title: "方案", document: "", from: 20_250_101, until: 0)
    let publisher = session
    let objection = await #expect(throws: Objection.self) {
      _ = try await publisher.publish("460100:DIP", facts, documents: sheets)
    }
    #expect(objection.map { "\($0)" }?.contains("a 高倍率 is 250 times") == true)
    let sound = PointStory.sheets.map { Array($0.utf8) }
    _ = try await session.publish("460100:DIP", facts, documents: sound)
    let shown = notes.withLock { $0 }
    #expect(shown.contains("460100:DRG has the same groups for \(PointStory.a), \(PointStory.b)"))
  }

  @Test("A hospital is told no deduction from a share that it cannot read")
  func otherFunds() async throws {
    let story = try await PointStory(sheets: nil)
    let stay = try await story.settle(10_000, 8_000) { $0.funds["330100"] = 50_000 }
    try await story.find("\(stay),R7,统筹,100", "\(stay),R7,大病,900")
    let (own, agency) = try await (story.view(as: "a"), story.view(as: "review-1"))
    #expect(agency.stays.map(\.deductedFen) == [["pooled": 10_000, "serious": 50_000]])
    #expect(own.stays.map(\.deductedFen) == [["pooled": 10_000]])
    #expect("\(own.stays.flatMap(\.deductionWords))".contains("at most the share"))
  }

  @Test("A table that only its issuer confirmed does not count, nor does a hospital's own plan")
  func oneAuthor() async throws {
    let story = try await PointStory()
    try story.chain.decide([
      .with {
        ($0.setRegister.kind, $0.setRegister.prefix) = ("institution", PointStory.a)
        $0.setRegister.organisation = "bureau"
      }
    ])
    try await story.import("结算ID,病组编码\n\(story.settle(9_000, 6_300)),G1")
    let name = try #require(story.statements(.issued).first).name
    try await story.bureau.step("confirm", Statements.asset(name), as: "insurance")
    #expect(try await story.claim().toDo.contains("only its issuer confirmed \(name)"))
    #expect(try await story.approveAll() == ["A month 6300.00"])

    try story.chain.decide([
      .with {
        ($0.setRegister.kind, $0.setRegister.prefix) = ("publication", "4601")
        $0.setRegister.organisation = "a"
      }
    ])
    let plans = try await PublishedPlans(of: 2_025, on: story.chain.ledger)
    #expect(plans.all.count == 1 && plans.listing(PointStory.a, "310").isEmpty)
  }

  @Test("A typed adjustment or clearing of another amount is refused")
  func typed() async throws {
    let story = try await PointStory()
    try await story.group("\(story.settle(9_000, 6_300)),G1,,")
    try await story.approveAll()
    let again = try await story.type(
      "PREPAYMENT", 158_500, basis: "task/460000:TZ-2025-310-\(PointStory.a)-2")
    #expect(await failure { try await story.pass(again) }.contains("adjustment of 0.00"))
    let table = try #require(story.statements(.confirmed).first).name
    let like = try await story.type("MAKE_UP", 100, basis: "statement/\(table)")
    let review = try await ClaimGate.plan(
      .review, with: #require(try story.bureau.claim(like)), named: like, .of("review-1"),
      in: story.chain["review-1"])
    #expect(review.warnings.map(\.cause).contains("claim.due_noted"))
    let clearing = try await story.type(
      "CLEARING", 248_180_700 - 788_500, basis: story.typeYear(248_180_700))
    #expect(await failure { try await story.pass(clearing) }.contains("on bills of 9000.00"))
    let small = try await story.type(
      "CLEARING", 2_481_800 - 788_500, basis: story.typeYear(2_481_800))
    #expect(await failure { try await story.pass(small) }.contains("the records give 8300.00"))
  }
}
