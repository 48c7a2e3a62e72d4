import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import BureauStories
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows

/// I45, I46, CL30. A chain that has moved waits only for the money that a neighbour cannot compare.
@Suite(.judged) struct OlderNeighbourTests {
  @Test("A paper waits for an older origin or hub", arguments: ["finance", "national"])
  func paper(older: String) async throws {
    let story = try await PaperStory(older: [older])
    let claim = try await story.claim(story.paper, at: story.beijing)
    let todos = story.nation.desk("beijing/insurance").todos.compactMap(\.failure)
    #expect(todos.map(\.code) == ["invoice.paper_waits"], story.trace)
    #expect(todos.first?.value.contains("national") == true)
    #expect(try !story.state(claim).isGranted)

    try await story.move([older])
    try #require(try story.state(claim).status == .approved, story.trace)
    try await story.beijing.pay([claim], in: story.nation)
    #expect(story.beijing.lines.map(\.fen) == [80_000])
  }

  @Test("Other claims are paid while a paper waits")
  func otherClaim() async throws {
    let story = try await PaperStory(older: ["finance"])
    let waiting = try await story.claim(story.paper, at: story.hainan)
    let bill = Bill(3, of: story.file.person, fen: 50_000) { $0.day = 20_250_610 }
    try await story.nation.record(bill)
    try await story.pay(bill, at: story.hainan, isTyped: false)
    #expect(story.hainan.lines.map(\.fen) == [40_000])
    #expect(story.nation.causes(of: waiting, at: "hainan/insurance") == ["invoice.paper_waits"])
  }

  @Test("A paper that was approved before the move is ordered once its origin has moved too")
  func approvedPaper() async throws {
    let story = try await PaperStory(older: ["beijing", "finance"])
    let claim = try await story.claim(story.paper, at: story.beijing)
    try await story.move(["beijing"])
    let refusal = await code { try await story.beijing.pay([claim], in: story.nation) }
    #expect(refusal == "fund.earlier_approval", story.trace)
    #expect(story.beijing.lines.isEmpty)
    try await story.move(["finance"])
    while try await story.beijing.carryOn() { try await story.nation.settle() }
    #expect(story.beijing.lines.map(\.fen) == [80_000], story.trace)
  }

  @Test("An e-invoice that is exchanged for paper after its claim's approval is paid")
  func lateExchange() async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let claim = try await story.claim(story.file, at: story.hainan, isTyped: false)
    try await story.exchange()
    try await story.hainan.pay([claim], in: story.nation)
    #expect(story.hainan.lines.map(\.fen) == [80_000], story.trace)
  }

  @Test("The first order after the move waits until the earlier papers are reported")
  func earlierPaper() async throws {
    let story = try await PaperStory(older: ["hainan"])
    try await story.pay(story.paper, at: story.hainan)
    let bill = Bill(3, of: story.file.person, fen: 50_000) { $0.day = 20_250_610 }
    try await story.nation.record(bill)
    let claim = try await story.claim(bill, at: story.hainan, isTyped: false)
    await story.nation.desk("hainan/insurance").resume { $0.flows = [] }
    try await story.move(["hainan"])
    let refusal = await code { try await story.hainan.pay([claim], in: story.nation) }
    #expect(refusal == "fund.not_reported", story.trace)
    let handler = story.hainan.chain["insurance"]
    while try await handler.reportEarlierRecords() > 0 { try await story.nation.settle() }
    while try await story.hainan.carryOn() { try await story.nation.settle() }
    #expect(story.hainan.lines.map(\.fen) == [80_000, 40_000], story.trace)
  }

  @Test("A visitor's share waits until its province of care has moved")
  func share() async throws {
    let story = try await MonthStory(care: 3, home: 4)
    try await story.settle(30_000)
    try await story.clear(9)
    let waiting = try await story.home.approveMonth()
    #expect(waiting.changedFen == 0)
    #expect(waiting.rows.compactMap(\.refusal).map { "\($0)".hasPrefix("460000 on") } == [true])
    try await story.nation.upgrade()
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.nation.settle()
    try await story.pay(9)
    #expect(story.home.lines.map(\.fen) == [30_000])
  }
}
