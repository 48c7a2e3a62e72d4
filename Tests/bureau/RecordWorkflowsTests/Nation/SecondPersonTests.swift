import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Steps for two people wait in the queue of those who can finish them, and of nobody else.
@Suite(.judged) struct SecondPersonTests {
  private static let staff: [String] = [
    "insurance", "review-1", "review-2", "treasurer", "treasurer-2", "bank",
  ]

  @Test("A paper waits for another position, which a colleague at the first is told")
  func paper() async throws {
    let story = try await PaperStory()
    func enter(as member: String, by person: String) async throws -> PaperResult? {
      let session = story.hainan.chain[member]
      let papers = try PaperInvoice.all(in: story.paper.paperTable, today: session.today)
      return try await session.enter(papers, by: "staff:\(person)") { _ in nil }.first
    }
    for _ in 1...2 { #expect(try await enter(as: "insurance", by: "A7")?.entry == .entered) }
    let refusal = try await enter(as: "insurance", by: "A8")?.fault
    guard case .refused("record.same_member", _, "review-1", _) = refusal else {
      Issue.record("the colleague got \(String(describing: refusal))")
      return
    }
    #expect(try await queues(in: story) == ["review-1 putPaper"])
    story.nation.pass(seconds: 86_400)
    #expect(try await enter(as: "insurance", by: "A8")?.entry == .entered)
    #expect(try await enter(as: "review-1", by: "R1")?.entry == .recorded)
    #expect(try await queues(in: story) == [])
  }

  @Test("An entry waits for a reviewer", arguments: [AccountStanding.Kind.benefit, .aid])
  func entry(_ kind: AccountStanding.Kind) async throws {
    let story = try await PaperStory()
    let owner = AccountOwner.person(story.file.person)
    let number = try await story.hainan.enter(kind, "低保", for: owner, confirms: false)
    #expect(
      try await queues(in: story) == ["review-1 confirmStanding", "review-2 confirmStanding"])
    let reviewer = story.hainan.chain["review-2"]
    let plan = try await reviewer.change(accountOf: owner, .confirm((kind, number), reason: ""))
    try await reviewer.submit(reviewer.naming(Bureau.staff("review-2"), in: plan))
    #expect(try await queues(in: story) == [])
  }

  @Test("A write-off waits for a reviewer")
  func writeOff() async throws {
    let story = try await PaperStory()
    try await story.issue(story.file.file)
    let claim = try await story.pay(story.file, at: story.hainan, isTyped: false)
    try await story.reverse()
    for member in ["insurance", "review-2"] {
      let session = story.hainan.chain[member]
      try await session.submit(session.writeOff(80_000, of: claim, .of(member)))
      let waiting = member == "insurance" ? ["review-1 writeOff", "review-2 writeOff"] : []
      #expect(try await queues(in: story) == waiting)
    }
  }

  @Test("A treasurer's correction waits for the bank, whose dry run is no refusal")
  func bounce() async throws {
    let story = try await PaperStory()
    try await story.issue(story.file.file)
    let claim = try await story.pay(story.file, at: story.hainan, isTyped: false)
    let (chain, payment) = (story.hainan.chain, try story.state(claim).payment)
    let batch = try chain.value(FundPaymentState.self, Payments.asset(payment))?.facts.batch ?? ""
    for member in ["treasurer-2", "bank"] {
      let session = chain[member]
      var plan = try await session.correct((payment, .bounced, "E-1", ""), in: batch, .of(member))
      #expect(try await session.rehearse(noting: &plan) == nil)
      #expect(plan.skipped == (member == "bank" ? [Plan.unreadCause] : []))
      try await session.submit(plan)
      #expect(try await queues(in: story) == (member == "bank" ? [] : ["bank correct"]))
    }
  }

  /// Each waiting step, with the member who is shown it.
  private func queues(in story: PaperStory) async throws -> [String] {
    let chain = story.hainan.chain
    let assets = WaitingStep.beginnings.keys.sorted().flatMap { namespace in
      chain.names(in: namespace).map { AssetID(namespace: namespace, key: $0) }
    }
    var found: [String] = []
    for member in Self.staff {
      found += try await chain[member].waitingSteps(with: assets).map { "\(member) \($0.step)" }
    }
    return found
  }
}
