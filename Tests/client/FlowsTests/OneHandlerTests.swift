import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import MemoryNation
@testable import Workflows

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
    "A duplicate that is linked to another person is not paid", arguments: [true, false],
    [true, false])
  func relinked(isPaper: Bool, atOrigin: Bool) async throws {
    let story = try await atOrigin ? PaperStory.atHainan() : PaperStory()
    try await story.issue(story.file.file)
    try await story.pay(story.file, at: story.hainan, isTyped: false)
    var again = story.paper
    if isPaper { try await story.type(again, at: story.hainan) }
    if !isPaper { try await story.issue(again.file) }
    again.person = Visit(2).person
    try await story.nation.enrol(again.person)
    let (owner, member) = (story.hainan.chain["insurance"], atOrigin ? "review-1" : "insurance")
    try await owner.ledger.letReviewersRead([InvoiceRelease.asset(again.key)], by: owner.identity)
    let handler = story.hainan.chain[member]
    let refusal = await code {
      let link = try await handler.attribute(
        InvoiceRelease.asset(again.key), to: .person(again.person))
      try await handler.submit(handler.naming(Bureau.staff(member), in: link))
      try await story.pay(again, at: story.hainan, isTyped: false)
    }
    #expect(refusal == "claim.other_person")
  }

  @Test("Without `authors`, the ways round the other guards stay closed", arguments: 0..<6)
  func withoutAuthors(number: Int) async throws {
    let story = try await PromiseTests(in: Nation(lifting: [.authors], needsEnrolments: true))
    switch number {
    case 0: try await story.flowAsFirstPerson(hasOlderClients: true)
    case 1: try await story.duplicateAsMakeUp()
    case 2: try await story.clearingRenumbered()
    case 3: try await story.recoveryBounced()
    case 4: try await story.paperBesideShare()
    default: try await story.lateExchange()
    }
  }
}
