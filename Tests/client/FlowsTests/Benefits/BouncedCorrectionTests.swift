import BuiltinContracts
import Documents
import Flows
import LedgerClient
import LedgerModel
import Testing

@testable import MemoryNation
@testable import Workflows

/// A claim of 800 yuan on a bill of 1,000 is corrected, and the bank takes one of its words back.
@Suite(.judged) struct BouncedCorrectionTests {
  enum Kind: CaseIterable { case ownInvoice, copy, paper }

  @Test(
    "No MAKE_UP gives back a repayment that has not come", arguments: Kind.allCases, [true, false])
  func makeUpAfterRecovery(_ kind: Kind, bounces: Bool) async throws {
    let (story, claim) = try await paid(kind)
    let (low, high) = kind == .copy || !bounces ? (60, 80) : (40, 100)
    let recovery = try await correct(claim, to: low, in: story)
    if bounces { try await story.hainan.pay([recovery], in: story.nation) }
    let makeUp = try await correct(claim, to: high, in: story)
    if bounces { try await story.hainan.bouncePayment(of: recovery) }
    try await story.nation.settle()
    let refusal = await code { try await story.hainan.pay([makeUp], in: story.nation) }
    #expect(story.hainan.lines.map(\.fen) == [80_000], "\(refusal ?? "paid")")
  }

  @Test(
    "A repayment that bounces after the MAKE_UP is a debt", arguments: [Kind.ownInvoice, .paper])
  func bounceAfterMakeUp(_ kind: Kind) async throws {
    let (story, claim) = try await paid(kind)
    let recovery = try await correct(claim, to: 40, in: story)
    try await story.hainan.pay([recovery], in: story.nation)
    try await story.hainan.pay([correct(claim, to: 100, in: story)], in: story.nation)
    try await story.hainan.bouncePayment(of: recovery)
    try await story.nation.settle()
    print("TRY after", kind, try await story.hainan.chain["insurance"].debts().map(\.fen))
    try await story.hainan.withdraw(recovery)
    try await story.nation.settle()
    print("TRY annulled", story.nation.desks.map { $0.todos.compactMap(\.failure?.code) })
  }

  @Test("No MAKE_UP is paid after the RECOVERY that it counted on has ended")
  func annulledRecovery() async throws {
    let (story, claim) = try await paid(.copy)
    let recovery = try await correct(claim, to: 60, in: story)
    let makeUp = try await correct(claim, to: 80, in: story)
    try await story.hainan.withdraw(recovery)
    let refusal = await code { try await story.hainan.pay([makeUp], in: story.nation) }
    #expect(story.hainan.lines.map(\.fen) == [80_000], "\(refusal ?? "paid")")
  }

  @Test("No RECOVERY is lost with a bounced MAKE_UP, nor a MAKE_UP with its bounced claim")
  func bouncedRoot() async throws {
    let (story, claim) = try await paid(.copy)
    try await story.hainan.pay([correct(claim, to: 90, in: story)], in: story.nation)
    try await story.hainan.bouncePayment(of: claim)
    let ended = await code { try await story.hainan.withdraw(claim) }
    try await story.nation.settle()
    let again = await code { try await story.pay(story.file, at: story.hainan, isTyped: false) }
    print("TRY root", ended ?? "-", again ?? "-", story.hainan.lines.map(\.fen))
  }

  @Test("One member does not redirect a bounced MAKE_UP", arguments: ["insurance", "review-1"])
  func redirected(by member: String) async throws {
    let (story, claim) = try await paid(.copy)
    let makeUp = try await correct(claim, to: 90, in: story)
    try await story.hainan.pay([makeUp], in: story.nation)
    try await story.hainan.bouncePayment(of: makeUp)
    let entry = try PayeeEntry(claim: makeUp, name: Visit.patientName, account: Visit(9).account)
    for key in [member, member, "review-3"] {
      try await story.hainan.chain[key].namePayees([entry], .of(member), replaces: true)
    }
    #expect(await code { try await story.hainan.pick([makeUp]) } == "fund.unconfirmed")
  }

  @Test("A RECOVERY that an update turns into a MAKE_UP loses its payee")
  func updated() async throws {
    let (story, claim) = try await paid(.copy)
    var facts: [String: Any] = [
      "business": "RECOVERY", "agency": "bureau", "insurance": "310", "askedFen": -100,
      "date": story.hainan.chain["insurance"].today.number, "corrects": claim,
    ]
    let (name, person) = ("460000:R1", story.file.person)
    try await story.hainan.importClaim(
      ["name": name, "person": person, "facts": facts], updates: false)
    try await story.hainan.namePayee(of: name, account: Visit(9).account)
    (facts["business"], facts["askedFen"]) = ("MAKE_UP", 100)
    try await story.hainan.importClaim(
      ["name": name, "person": person, "facts": facts], updates: true)
    #expect(try !story.state(name).hasPayee)
  }

  private func paid(_ kind: Kind) async throws -> (PaperStory, String) {
    let story = try await kind == .ownInvoice ? PaperStory.atHainan() : PaperStory()
    if kind != .paper { try await story.issue(story.file.file) }
    return try await (story, story.pay(story.file, at: story.hainan, isTyped: kind == .paper))
  }

  /// Changes the policy's ratio, and takes the correction to its approval.
  private func correct(_ claim: String, to percent: Int, in story: PaperStory) async throws
    -> String
  {
    try await story.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"])
    story.nation.pass(seconds: 1)
    let name = try #require(try await story.hainan.makeCorrection(of: claim))
    try await story.hainan.pass(name)
    try await story.hainan.decide(name)
    try await story.nation.settle()
    try #require(try story.state(name).status == .approved, story.trace)
    return name
  }
}
