import BuiltinContracts
import Cryptography
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import NetworkLayout
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// One member's link of an invoice to a person hides no other money of a treatment.
@Suite(.judged) struct WrongLinkTests {
  private let stranger: String = Visit(2).person

  /// The first invoice is paid, and its duplicate's copy has no person.
  private func withUnlinkedDuplicate() async throws -> PaperStory {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    try await story.pay(story.file, at: story.hainan, isTyped: false)
    try await story.nation.enrol(stranger)
    story.nation.absentee = "hainan/insurance"
    try await story.nation.record(story.paper)
    return story
  }

  /// The handler's own program grants 800 yuan, compares nothing, and shows the invoice's file.
  private func assessed(_ bill: Bill, in story: PaperStory) async throws -> String {
    let name = try await story.hainan.submit(bill)
    let head = try story.state(name).head
    var plan = ClaimMethods.assess {
      Decision.of("insurance").fill(&$0, name, head)
      ($0.assessment.eligibleFen, $0.assessment.grantedFen) = (100_000, 80_000)
    }
    plan.forReviewers = [Invoices.asset(bill.key)]
    try await story.hainan.chain["insurance"].submit(plan)
    return name
  }

  /// The code with which the reviews refuse a claim.
  private func refusal(of name: String, in story: PaperStory) async -> String? {
    await code {
      try await story.hainan.pass(name)
      try await story.hainan.decide(name)
    }
  }

  private func link(_ bill: Bill, to person: String, in story: PaperStory) async throws {
    let owner = story.hainan.chain["insurance"]
    try await owner.submit(owner.attribute(Invoices.asset(bill.key), to: .person(person)))
  }

  @Test("A registrar's tag does not make two persons one", arguments: [true, false])
  func joinedAccounts(asFormerNumber: Bool) async throws {
    let story = try await withUnlinkedDuplicate()
    let owner = story.hainan.chain["insurance"]
    let payer = try await owner.account(of: .person(story.file.person))
    let other = try await owner.account(of: .person(stranger))
    try await owner.submit(
      AccountMethods.addTag {
        ($0.record, $0.tag.tag) = asFormerNumber ? (other, payer) : (payer, other)
        $0.tag.kind = asFormerNumber ? .former : .phone
      })
    var again = story.paper
    again.person = stranger
    try await link(again, to: stranger, in: story)
    let name = try await assessed(again, in: story)
    #expect(await refusal(of: name, in: story) == "claim.other_payer")
  }

  @Test("A duplicate that is linked between the last review's checks and its call is not decided")
  func linkAfterChecks() async throws {
    let story = try await withUnlinkedDuplicate()
    let name = try await assessed(story.paper, in: story)
    let reviewer = story.hainan.chain["review-2"]
    let cause = await code {
      try await story.hainan.step("review", Claims.asset(name), as: "review-1")
      let plan = try await reviewer.decide(claim: name, .of("review-2"))
      try await link(story.paper, to: story.paper.person, in: story)
      try await reviewer.submit(plan)
    }
    #expect(cause == "claim.other_person")
  }

  @Test("A paid printout's copy is compared under any link", arguments: [false, true])
  func hiddenPaidCopy(isHidden: Bool) async throws {
    let story = try await PaperStory()
    let owner = story.hainan.chain["insurance"]
    try await story.pay(story.file, at: story.hainan)
    story.nation.absentee = "hainan/insurance"
    for bill in [story.file, story.paper] { try await story.issue(bill.file) }
    if isHidden {
      // The first byte names no index key of this chain, so the contract sees no other person.
      let tag = try #require(Digest([UInt8](repeating: 9, count: Digest.byteCount)))
      try await owner.submit(
        owner.attribute(Invoices.asset(story.file.key), RecordSubjects(tag)))
    }
    try await link(story.paper, to: story.paper.person, in: story)
    let name = try await assessed(story.paper, in: story)
    #expect(await refusal(of: name, in: story) == "claim.not_compared")
  }

  @Test("A settled invoice is compared under any link", arguments: [false, true])
  func hiddenSettledInvoice(isHidden: Bool) async throws {
    let story = try await PaperStory()
    var settled = story.file
    settled.funds = ["310100": 80_000]
    story.nation.absentee = "hainan/insurance"
    for bill in [settled, story.paper] { try await story.nation.record(bill) }
    try await link(settled, to: isHidden ? stranger : settled.person, in: story)
    try await link(story.paper, to: story.paper.person, in: story)
    let name = try await assessed(story.paper, in: story)
    #expect(
      await refusal(of: name, in: story) == (isHidden ? "claim.like_invoice" : "claim.not_compared")
    )
  }

  @Test("An e-invoice with a masked number keeps its printout's person", arguments: [false, true])
  func maskedReplacement(hasNewKey: Bool) async throws {
    let story = try await PaperStory.atHainan()
    let name = try await story.claim(story.file, at: story.hainan)
    if hasNewKey { try await story.nation.changeIndexKey(of: "hainan") }
    var file = story.file
    file.person = "\(file.person.prefix(6))********\(file.person.suffix(4))"
    try await story.issue(file.file)
    #expect(try story.state(name).stopCause == nil, story.trace)
  }

  @Test("A red invoice with an unknown payer's code makes its printout's debt")
  func redWithCode() async throws {
    let story = try await PaperStory.atHainan()
    let name = try await story.pay(story.file, at: story.hainan)
    var file = story.file
    file.person = "P20250001"
    for text in [file.file, file.redFile] { try await story.issue(text) }
    #expect(try story.state(name).owedFen == 80_000, story.trace)
  }

  @Test("A changed link neither keeps a red invoice out, nor lets another payer's in")
  func redOfRelinked() async throws {
    let story = try await PaperStory.atHainan()
    let asset = Invoices.asset(story.file.key)
    try await story.issue(story.file.file)
    let (owner, reviewer) = (story.hainan.chain["insurance"], story.hainan.chain["review-1"])
    try await owner.submit(owner.addReader("review-1", to: asset))
    try await reviewer.submit(reviewer.attribute(asset, to: .person(stranger)))
    var other = story.file
    other.person = Visit(3).person
    #expect(try await story.refusals(ofIssuing: other.redFile) == ["invoice.red_payer_differs"])
    try await story.reverse()
    #expect(try story.hainan.chain.value(InvoiceState.self, asset)?.status == .reversed)
    #expect(try await story.refusals(ofIssuing: story.file.redFile) == [])
  }
}
