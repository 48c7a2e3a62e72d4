import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// A value that one handler states lifts no guard.
@Suite(.judged) struct OneHandlerTests {
  @Test("A person who confirms a payee, and assesses under another key, has confirmed nothing")
  func confirmerAssesses() async throws {
    let story = try await PolicyStory()
    let name = try await story.assessed()
    try await story.bureau.namePayee(of: name)
    try await story.bureau.assess(name) { ($0.typedFen, $0.decision) = (90_000, .of("review-1")) }
    #expect(try story.bureau.claim(name)?.payee.confirmedBy == "")
  }

  @Test("A claim with a later date follows a backdated policy too")
  func postdated() async throws {
    let (story, bill) = (try await PolicyStory(), Bill(1, of: Visit(1).person, fen: 100_000))
    try await story.nation.record(bill)
    let lastDay = story.clerk.today.year * 10_000 + 1_231
    let name = try await story.bureau.submit(bill, with: ["date": lastDay])
    try await story.bureau.assess(name)
    try await story.grant(name)
    try await story.set(percent: 40)
    try await story.approve()
    #expect(await code { try await story.bureau.pay([name], in: story.nation) } == "fund.due_less")
  }

  @Test(
    "A duplicate that one member links to another person is not paid", arguments: [false, true])
  func relinked(withholdsFile: Bool) async throws {
    let story = try await PaperStory.atHainan()
    var again = story.paper
    for bill in [story.file, again] { try await story.issue(bill.file) }
    try await story.pay(story.file, at: story.hainan, isTyped: false)
    again.person = Visit(2).person
    try await story.nation.enrol(again.person)
    let (owner, second) = (story.hainan.chain["insurance"], story.hainan.chain["review-1"])
    let asset = Invoices.asset(again.key)
    try await owner.submit(owner.addReader("review-1", to: asset))
    try await second.submit(second.attribute(asset, to: .person(again.person)))
    let name = try await story.hainan.submit(again)
    var work = AssessClaim(name)
    (work.typedFen, work.decision) = (80_000, .of("insurance"))
    var (plan, _) = try await work.prepare(in: owner)
    if withholdsFile { plan.forReviewers = [] }
    try await owner.submit(plan)
    let refusal = await code {
      try await story.hainan.pass(name)
      try await story.hainan.decide(name)
    }
    #expect(refusal == "claim.other_payer")
  }

  enum Cover: CaseIterable { case closedFile, maskedNumber, noCalculation }

  @Test("An owner's first link to another person is not believed", arguments: Cover.allCases)
  func firstLink(cover: Cover) async throws {
    let story = try await PaperStory()
    let (nation, owner) = (story.nation, story.hainan.chain["insurance"])
    try await nation.record(story.file)
    try await story.pay(story.file, at: story.hainan, isTyped: false)
    try await nation.enrol(Visit(2).person)
    var again = story.paper
    if cover == .maskedNumber { again.person = "110101********1015" }
    nation.absentee = "hainan/insurance"
    try await nation.record(again)
    again.person = Visit(2).person
    let link = try await owner.attribute(Invoices.asset(again.key), to: .person(again.person))
    try await owner.submit(link)
    let name = try await story.hainan.submit(again)
    var work = AssessClaim(name)
    (work.typedFen, work.decision) = (80_000, .of("insurance"))
    var (plan, _) = try await work.prepare(in: owner)
    if cover != .maskedNumber {
      var call = try #require(ClaimAssess(stored: plan.calls[0].arguments))
      if cover == .noCalculation { call.clearCalculation() }
      plan = ClaimMethods.assess { $0 = call }
    }
    try await owner.submit(plan)
    try await story.hainan.pass(name)
    #expect(await code { try await story.hainan.decide(name) } == "claim.other_payer")
  }

  @Test("An assessment with a program's figures lets reviewers check the payer")
  func givenFigures() async throws {
    let story = try await PaperStory()
    let handler = story.hainan.chain["insurance"]
    try await story.nation.record(story.file)
    let name = try await story.hainan.submit(story.file)
    let head = try story.state(name).head
    let plan = ClaimMethods.assess {
      Decision.of("insurance").fill(&$0, name, head)
      ($0.assessment.eligibleFen, $0.assessment.grantedFen) = (100_000, 80_000)
    }
    try await handler.submit(handler.comparing(assessment: plan, distinct: "", by: nil))
    try await story.hainan.pass(name)
    try await story.hainan.decide(name)
    try await story.nation.settle()
    #expect(try story.state(name).status == .approved, story.trace)
  }
}
