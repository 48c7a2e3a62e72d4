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

/// A claim of 800 yuan on a bill of 1,000 is paid, and then money is to come back, or more is due.
@Suite(.judged) struct RepaymentTests {
  enum Change: CaseIterable { case reversal, lowerRatio, higherRatio, reversalAndHigherRatio }

  @Test("The preview, the claim's note and the correction agree", arguments: Change.allCases)
  func preview(after change: Change) async throws {
    let (story, claim) = try await paid()
    let handler = story.hainan.chain["insurance"]
    if change != .reversal {
      let percent = change == .lowerRatio ? 70 : 90
      try await story.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"])
      story.nation.pass(seconds: 1)
    }
    if [.reversal, .reversalAndHigherRatio].contains(change) { try await story.reverse() }
    let fen: Int64 = [.lowerRatio: -10_000, .higherRatio: 10_000][change] ?? -80_000

    let shown = try await correct(claim, in: story, rehearses: true)
    #expect(shown.differenceFen == fen && shown.correction == nil && shown.obstacle == nil)
    // A reversal alone is a debt, and leaves the calculation as it was.
    let noted = change == .reversal ? [] : ["\(Fen(rawValue: fen))"]
    #expect(try await differences(notedFor: claim, by: handler) == noted)
    await #expect(throws: Objection.self) {
      try await correct(claim, in: story, confirmedFen: fen + 1)
    }
    #expect(story.hainan.chain.names(in: Claims.name) == [claim])

    let made = try #require(try await correct(claim, in: story, confirmedFen: fen).correction)
    #expect(try story.state(made).grantedFen == fen)
    #expect(try await correct(claim, in: story, rehearses: true).correction == made)
    #expect(try await differences(notedFor: claim, by: handler) == noted)
  }

  @Test("The preview of an unpaid claim names the refusal that would follow")
  func previewOfUnpaid() async throws {
    let story = try await PaperStory()
    try await story.issue(story.file.file)
    let claim = try await story.claim(story.file, at: story.hainan, isTyped: false)
    let obstacle = try await correct(claim, in: story, rehearses: true).obstacle
    #expect(String(describing: obstacle).contains("not paid"))
  }

  @Test("A debtor is told once how much to repay, why and where, until the money has come")
  func debtor() async throws {
    let (story, claim) = try await paid()
    try await story.reverse()
    #expect(try await told(in: story) == ["\(claim) 80000 invoice false"])
    let recovery = try await approveCorrection(of: claim, in: story)
    #expect(try await told(in: story) == ["\(recovery) 80000 invoice true"])
    try await story.hainan.pay([recovery], in: story.nation)
    #expect(try await told(in: story) == [])
    #expect(try await story.hainan.chain["insurance"].debts().isEmpty)
  }

  @Test("A recovery needs no payee, and holds up no payment beside it")
  func recoveryBesidePayment() async throws {
    let (story, claim) = try await paid()
    try await story.reverse()
    let recovery = try await approveCorrection(of: claim, in: story)
    let other = Bill(7, of: Visit(2).person, fen: 200_000)
    try await story.hainan.enter(.enrolment, "310", for: .person(other.person))
    try await story.issue(other.file)
    let ordinary = try await story.claim(other, at: story.hainan, isTyped: false)
    let batch = try await story.hainan.pick([recovery, "claim/\(ordinary)"])
    try await story.nation.settle()
    let review = try await story.hainan.chain["review-1"].inspect(
      batch: batch, for: "fund review", by: nil)
    let incoming = try #require(review.lines.first { $0.payee.amount < .zero })
    #expect(incoming.payee.account == Bureau.fundAccount && incoming.marks.isEmpty)
    while try await story.hainan.carryOn() { try await story.nation.settle() }
    #expect(story.hainan.lines.map(\.fen) == [80_000, 160_000])
    #expect(try story.state(recovery).status == .paid)
  }

  @Test("A payment that the bank made twice is asked back by the claim's correction")
  func secondPayment() async throws {
    let (story, claim) = try await paidTwice()
    #expect(try await told(in: story) == ["\(claim) 80000 payment false"])
    #expect(try await correct(claim, in: story, rehearses: true).differenceFen == -80_000)
    let recovery = try await approveCorrection(of: claim, in: story)
    #expect(try await correct(claim, in: story).correction == recovery)
    #expect(try await told(in: story) == ["\(recovery) 80000 payment true"])
    let handler = story.hainan.chain["insurance"]
    #expect(try await handler.debts().map(\.recoveringFen) == [80_000])
    await #expect(throws: Objection.self) {
      try await handler.writeOff(80_000, of: claim, .of("insurance"))
    }
    try await story.hainan.pay([recovery], in: story.nation)
    #expect(try await story.hainan.chain["insurance"].debts().isEmpty)
    #expect(try await correct(claim, in: story).correction == nil)
  }

  @Test("A second payment is not asked back once the other one has bounced")
  func debtEnded() async throws {
    let (story, claim) = try await paidTwice()
    let recovery = try await approveCorrection(of: claim, in: story)
    try await story.hainan.bouncePayment(of: claim)
    try await story.nation.settle()

    #expect(try await told(in: story) == [])
    let fault = await #expect(throws: LedgerClientFault.self) {
      try await story.hainan.pay([recovery], in: story.nation)
    }
    #expect(fault?.refusalCode == "fund.not_approved")
  }

  @Test(
    "A correction does not take over another claim that has its name",
    arguments: [("REFUND", 30_000), ("RECOVERY", -80_000)])
  func takenName(business: String, fen: Int) async throws {
    let (story, claim) = try await paidTwice()
    let payment = try #require(try story.state(claim).overpaid.first)
    let facts: [String: Any] = [
      "business": business, "agency": "bureau", "insurance": "310", "askedFen": fen,
      "date": story.hainan.chain["insurance"].today.number,
      "basis": fen > 0 ? "task/460000:T1" : "payment/\(payment)",
    ]
    try await story.hainan.importClaim(
      ["name": "\(payment)-W1", "person": "X7", "facts": facts], updates: false)

    let made = try await correct(claim, in: story, confirmedFen: -80_000)
    #expect(made.correction == "\(payment)-W2" && made.differenceFen == -80_000)
    #expect(try story.state("\(payment)-W1").status == .submitted)
    #expect(try await correct(claim, in: story).correction == made.correction)
  }

  private func paidTwice() async throws -> (PaperStory, String) {
    let story = try await PaperStory()
    try await story.issue(story.file.file)
    story.hainan.mistakenAccounts = [Bill.account]
    let claim = try await story.pay(story.file, at: story.hainan, isTyped: false)
    try await story.hainan.pay([claim], in: story.nation)
    let (name, first) = try #require(try story.hainan.mistakenPayment(to: Bill.account))
    try await story.hainan.correctToPaid(name, in: first.facts.batch)
    try await story.nation.settle()
    return (story, claim)
  }

  private func paid() async throws -> (PaperStory, String) {
    let story = try await PaperStory()
    try await story.issue(story.file.file)
    return try await (story, story.pay(story.file, at: story.hainan, isTyped: false))
  }

  @discardableResult
  private func correct(
    _ claim: String, in story: PaperStory, confirmedFen: Int64? = nil, rehearses: Bool = false
  ) async throws -> ClaimCorrection.Outcome {
    var assessing = AssessClaim("")
    assessing.decision = .of("insurance")
    return try await story.hainan.chain["insurance"].correct(
      claim: claim, assessing, invoice: nil, confirmedFen: confirmedFen, rehearses: rehearses)
  }

  private func approveCorrection(of claim: String, in story: PaperStory) async throws -> String {
    let name = try #require(try await correct(claim, in: story).correction)
    try await story.hainan.step("review", Claims.asset(name), as: "review-1")
    try await story.hainan.decide(name)
    try await story.nation.settle()
    try #require(try story.state(name).status == .approved, story.trace)
    return name
  }

  private func differences(notedFor claim: String, by session: Session) async throws -> [String] {
    try await (session.explain(claim: claim)?.notes ?? []).compactMap { note in
      if case .refused("claim.differs", _, let value, _) = note { value } else { nil }
    }
  }

  private func told(in story: PaperStory) async throws -> [String] {
    let patient = Patient(number: story.file.person, name: Visit.patientName, phone: "")
    return try await story.hainan.chain["insurance"].claims(of: patient).compactMap { claim in
      guard let due = claim.repayment else { return nil }
      #expect(due.account == Bureau.fundAccount && due.bank == "基金开户银行")
      return "\(claim.number) \(due.fen) \(due.cause) \(due.isApproved)"
    }
  }
}
