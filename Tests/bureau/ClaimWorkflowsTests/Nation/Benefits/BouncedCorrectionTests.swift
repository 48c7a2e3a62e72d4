import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation

/// A claim of 800 yuan on a bill of 1,000 is corrected, and the bank takes one of its words back.
@Suite(.judged) struct BouncedCorrectionTests {
  @Test("A MAKE_UP waits for the repayment that it counts on", arguments: [true, false])
  func makeUpAfterRecovery(bounces: Bool) async throws {
    let (story, claim) = try await paid()
    let recovery = try await correct(claim, to: 70, in: story)
    if bounces { try await story.hainan.pay([recovery], in: story.nation) }
    let makeUp = try await correct(claim, to: 85, in: story)
    if bounces { try await story.hainan.bouncePayment(of: recovery) }
    try await expectStop(of: makeUp, in: story)
    try await story.hainan.pay([recovery], in: story.nation)
    while try await story.hainan.carryOn() {}
    #expect(story.hainan.lines.map(\.fen) == [80_000, 15_000])
  }

  @Test("No MAKE_UP is paid after the RECOVERY that it counted on has ended")
  func annulledRecovery() async throws {
    let (story, claim) = try await paid()
    let recovery = try await correct(claim, to: 60, in: story)
    let makeUp = try await correct(claim, to: 80, in: story)
    try await story.hainan.withdraw(recovery)
    try await expectStop(of: makeUp, by: "fund.year_changed", in: story)
  }

  @Test(
    "A bounce that leaves a MAKE_UP above the bill stops it, or is a debt",
    arguments: [false, true])
  func aboveBill(isPaid: Bool) async throws {
    let (story, claim) = try await paid(atOrigin: true)
    let recovery = try await correct(claim, to: 40, in: story)
    try await story.hainan.pay([recovery], in: story.nation)
    let makeUp = try await correct(claim, to: 100, in: story)
    if isPaid { try await story.hainan.pay([makeUp], in: story.nation) }
    try await story.hainan.bouncePayment(of: recovery)
    try await story.nation.settle()
    if !isPaid { try await expectStop(of: makeUp, in: story) }
    #expect(try story.state(makeUp).owedFen == (isPaid ? 40_000 : 0))
    if isPaid {
      #expect(try await story.hainan.makeCorrection(of: claim) == recovery)
    }
    try await story.hainan.pay([recovery], in: story.nation)
    #expect(try story.state(makeUp).stopCause == nil, story.trace)
  }

  @Test("One person does not redirect a bounced MAKE_UP")
  func redirected() async throws {
    let (story, claim) = try await paid()
    let makeUp = try await correct(claim, to: 90, in: story)
    try await story.hainan.pay([makeUp], in: story.nation)
    try await story.hainan.bouncePayment(of: makeUp)
    let entry = try PayeeEntry(claim: makeUp, name: Visit.patientName, account: Visit(9).account)
    for member in ["review-1", "review-1", "review-3"] {
      try await story.hainan.chain[member].namePayees([entry], .of("review-1"), replaces: true)
    }
    #expect(await code { try await story.hainan.pick([makeUp]) } == "fund.unconfirmed")
  }

  @Test("The invoice of an ended claim is claimed again once its MAKE_UP is repaid")
  func endedBesideMakeUp() async throws {
    let (story, claim) = try await paid()
    let makeUp = try await correct(claim, to: 90, in: story)
    try await story.hainan.pay([makeUp], in: story.nation)
    try await story.hainan.bouncePayment(of: claim)
    try await story.hainan.withdraw(claim)
    try await story.nation.settle()
    for name in [claim, makeUp] {
      let objection = await #expect(throws: Objection.self) {
        try await story.hainan.makeCorrection(of: name)
      }
      #expect(String(describing: objection).contains("its MAKE_UP \(makeUp) still holds"))
    }
    try await story.hainan.recover(10_000, of: makeUp, from: story.file.person, as: "460000:R1")
    try await story.nation.settle()
    try await story.hainan.namePayee(of: "460000:R1")
    try await story.hainan.pay(["460000:R1"], in: story.nation)
    let new = try await story.pay(story.file, at: story.hainan, isTyped: false)
    #expect(try story.state(new).grantedFen == 90_000, story.trace)
  }

  private func expectStop(
    of makeUp: String, by cause: String = "fund.not_approved", in story: PaperStory
  ) async throws {
    let refusal = await code { try await story.hainan.pay([makeUp], in: story.nation) }
    try #require(refusal == cause)
  }

  private func paid(atOrigin: Bool = false) async throws -> (PaperStory, String) {
    let story = try await atOrigin ? PaperStory.atHainan() : PaperStory()
    try await story.issue(story.file.file)
    return try await (story, story.pay(story.file, at: story.hainan, isTyped: false))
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
