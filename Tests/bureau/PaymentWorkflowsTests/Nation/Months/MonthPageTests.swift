import BuiltinContracts
import Documents
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// What a month's rows tell the people who decide on all of them at once.
@Suite(.judged) struct MonthPageTests {
  @Test("A row names its hospital and what its payee lacks, and a batch has the confirmed sum")
  func row() async throws {
    let story = try await PaperStory()
    let hainan = story.hainan
    try await story.nation.record(
      Bill(5, of: story.file.person, fen: 100_000) { $0.funds = ["310100": 30_000] })
    let made = try await hainan.month(as: "insurance").claim(in: "460000", .of("insurance"))
    let row = try #require(made.rows.first)
    #expect(row.institutionName == "示例医院")
    #expect(row.open.flatMap { row.payeeNeed(of: $0.value) } == .entry)

    _ = try await hainan.approveMonth()
    let month = try hainan.month(as: "treasurer")
    let terms = BatchTerms(bank: "bank", payer: Bureau.fundAccount, person: "staff:T1")
    await #expect(throws: Objection.self) {
      try await month.pay(batch: "460000:B1", terms, totalFen: 30_001)
    }
    #expect(hainan.chain.names(in: Funds.name) == [])
    #expect(try await month.pay(batch: "460000:B1", terms, totalFen: 30_000).changedFen == 30_000)
  }

  @Test("A fund is accepted as commands, tables and JSON print it", arguments: RecordFund.allCases)
  func spellings(of fund: RecordFund) throws {
    for word in ["\(fund)", fund.label, Schema.name(ofStatus: "\(fund)")] {
      #expect(try RecordFund(typed: word) == fund)
    }
  }
}
