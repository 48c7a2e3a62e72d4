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

/// Stories in which papers, corrections, bounces, clearings and policies meet.
@Suite(.judged) struct CrossedFeatureTests {
  enum Sequel: CaseIterable { case move, exchangeElsewhere, exchangeHere, eInvoice }

  @Test(
    "After an exchange, the older claim waits for the newer one's money", arguments: [true, false])
  func newerClaimPaid(isPaperOlder: Bool) async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let sides = [(story.paper, story.beijing), (story.file, story.hainan)]
    let (first, second) = isPaperOlder ? (sides[0], sides[1]) : (sides[1], sides[0])
    let older = try await story.claim(first.0, at: first.1, isTyped: isPaperOlder)
    let newer = try await story.pay(second.0, at: second.1, isTyped: !isPaperOlder)
    try await story.exchange()
    #expect(try story.state(older).stopCause != nil)
    try await story.correct(newer, by: -80_000, at: second.1)
    try await first.1.pay([older], in: story.nation)
    #expect(try story.state(older).status == .paid, story.trace)
  }

  @Test("A paid paper follows its policy up and down", arguments: Sequel.allCases)
  func correctedPaper(after sequel: Sequel) async throws {
    let story = try await PaperStory(older: sequel == .move ? Nation.chainNames : [])
    let bureau = [.move, .exchangeElsewhere].contains(sequel) ? story.beijing : story.hainan
    let isExchanged = [.exchangeElsewhere, .exchangeHere].contains(sequel)
    let claim = try await story.pay(isExchanged ? story.paper : story.file, at: bureau)
    try await story.nation.record(story.file)
    if isExchanged { try await story.exchange() }
    if sequel == .move { try await story.move(Nation.chainNames) }
    for (percent, fen) in [(90, 10_000), (70, -20_000)] as [(Int64, Int64)] {
      try await story.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"], in: bureau.chain.name)
      try await story.correct(claim, by: fen, at: bureau)
      #expect(try story.postedFen() == percent * 1_000, story.trace)
    }
  }

  @Test("A paper's repayment bounces after another province has taken its number")
  func bouncedAfterGivingBack() async throws {
    let story = try await PaperStory()
    let first = try await story.pay(story.paper, at: story.beijing)
    try await story.beijing.recover(80_000, of: first, from: story.paper.person, as: "110000:R1")
    try await story.nation.settle()
    try await story.beijing.namePayee(of: "110000:R1")
    try await story.beijing.pay(["110000:R1"], in: story.nation)
    let handler = story.beijing.chain["insurance"]
    let number = ("46060125", String(story.paper.key.suffix(10)))
    try await handler.submit(handler.act(.unpost(posting: first), on: number, over: nil))
    try await story.nation.settle()
    let second = try await story.claim(story.paper, at: story.hainan)
    try #require(try story.state(second).status == .approved, story.trace)
    try await story.beijing.bouncePayment(of: "110000:R1")
    try await story.nation.settle()
    #expect(try story.state(first).owedFen == 80_000)
    #expect(try story.state(second).stopCause != nil, story.trace)
  }

  @Test("A late share's excess is repaid, and is owed after a bounce")
  func bouncedExcess() async throws {
    let story = try await PaperStory()
    let claim = try await story.pay(story.paper, at: story.beijing)
    try await story.share()
    let recovery = try await story.correct(claim, by: -10_000, at: story.beijing)
    #expect(try story.state(claim).owedFen == 0)
    try await story.beijing.bouncePayment(of: recovery)
    try await story.nation.settle()
    #expect(try story.state(claim).owedFen == 10_000, story.trace)
  }

  @Test(
    "Another province pays no reissue of a paid paper's e-invoice", arguments: [true, false],
    [100_000, 90_000] as [Int64])
  func reissueElsewhere(isPrintout: Bool, fen: Int64) async throws {
    let story = try await PaperStory()
    try await story.pay(isPrintout ? story.file : story.paper, at: story.beijing)
    try await story.nation.record(story.file)
    if !isPrintout { try await story.exchange() }
    let reissue = try await story.reissue(fen)
    let refusal = await code {
      _ = try await story.claim(reissue, at: story.hainan, isTyped: false)
    }
    #expect(try !story.state("460000:C1").isGranted, "\(refusal ?? "no refusal")")
  }

  @Test(
    "The same province sets the paper's debt off against the reissue", arguments: [true, false])
  func reissueHere(isPrintout: Bool) async throws {
    let story = try await PaperStory()
    let first = try await story.pay(isPrintout ? story.file : story.paper, at: story.hainan)
    try await story.nation.record(story.file)
    if !isPrintout { try await story.exchange() }
    let second = try await story.claim(story.reissue(100_000), at: story.hainan, isTyped: false)
    #expect(try story.state(second).grantedFen == 0)
    #expect(try story.state(first).owedFen == 0, story.trace)
  }

  @Test("A reissue's printout is not paid in a second province")
  func reissueAsPrintout() async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let first = try await story.pay(story.file, at: story.hainan, isTyped: false)
    let second = try await story.claim(story.reissue(100_000), at: story.beijing)
    #expect(try !story.state(second).isGranted && story.state(first).owedFen == 80_000)
  }

  @Test("An exchange that follows the paid reissue makes the paper's payment a debt")
  func exchangeAfterReissue() async throws {
    let story = try await PaperStory()
    let first = try await story.pay(story.paper, at: story.beijing)
    try await story.nation.record(story.file)
    try await story.pay(story.reissue(100_000), at: story.hainan, isTyped: false)
    try await story.exchange()
    #expect(try story.state(first).owedFen == 80_000, story.trace)
  }

  @Test("A new index key lets no duplicate into a make-up")
  func duplicateUnderNewKey() async throws {
    let province = try await Province()
    let name = try await province.pay(province.bill(100_000))
    try await province.nation.changeIndexKey(of: "hainan")
    let again = try await province.bill(100_000) { $0.visit = 1 }
    let refusal = await code { _ = try await province.correct(name, invoice: again.key) }
    #expect(refusal == "claim.like_invoice")
  }

  @Test("Either payment of a netted month bounces, and is made again", arguments: [9, 10])
  func bouncedMonth(month: Int) async throws {
    let story = try await MonthStory(care: 4, home: month == 9 ? 4 : 3)
    let bill = try await story.settle(30_000)
    try await story.clear(9)
    try await story.care.approveMonth()
    try await story.pay(9)
    try await story.refund(bill)
    try await story.settle(50_000, on: 20_251_002)
    try await story.clear(10)
    try await story.pay(10)
    if month == 10 { try story.nation.move("beijing", toRules: 4) }
    try await story.home.bouncePayment(of: "110000:QF-\(202_500 + month)-310-460000-1")
    try await story.nation.settle()
    #expect(try await story.owed(to: story.home) == (month == 9 ? [] : [30_000]))
    try await story.home.pay(story.approved(in: story.home), in: story.nation)
    #expect(story.home.lines.map(\.fen) == [30_000, 20_000, month == 9 ? 30_000 : 20_000])
    #expect(try await story.owed(to: story.home) == [])
  }

  @Test(
    "An approved make-up is paid unless a later approval lowers it",
    arguments: [60, 80, 95] as [UInt32])
  func makeUpInBatch(percent: UInt32) async throws {
    let story = try await PolicyStory()
    let claim = try await story.paid()
    try await story.set(percent: 90)
    #expect(try await story.bureau.makeCorrection(of: claim) == nil)
    try await story.approve()
    let makeUp = try #require(try await story.bureau.makeCorrection(of: claim))
    try await story.grant(makeUp)
    try await story.set(percent: percent)
    try await story.approve()
    let refusal = await code { try await story.bureau.pay([makeUp], in: story.nation) }
    #expect(refusal == (percent < 90 ? "fund.due_less" : nil))
  }

  @Test("A MAKE_UP is not paid beside a second payment of its claim", arguments: [false, true])
  func makeUpOfClaimPaidTwice(isApproved: Bool) async throws {
    let story = try await PolicyStory()
    story.bureau.mistakenAccounts = [Bill.account]
    let claim = try await story.paid()
    try await story.bureau.pay([claim], in: story.nation)
    try await story.set(percent: 90)
    try await story.approve()
    let makeUp = try #require(try await story.bureau.makeCorrection(of: claim))
    if isApproved { try await story.grant(makeUp) }
    try await story.bureau.correctToPaid("460000:B1-1", in: "460000:B1")
    let refusal = await code {
      if !isApproved { try await story.grant(makeUp) }
      try await story.bureau.pay([makeUp], in: story.nation)
    }
    #expect(isApproved ? refusal != nil : refusal == "claim.repay_first")
    #expect(story.bureau.lines.map(\.fen) == [60_000, 60_000])
  }

  @Test("A backdated change to a copied catalogue is a to-do")
  func copiedCatalogue() async throws {
    let story = try await PaperStory()
    try await story.pay(story.paper, at: story.beijing)
    let causes = { story.nation.causes(of: PolicyStory.catalogue) }
    let clerk = story.hainan.chain["insurance"]
    for day: UInt32 in [20_990_101, 20_240_101] {
      #expect(causes() == [])
      var term = PublicationTerm()
      (term.fromDate, term.charge.name, term.charge.grade) = (day, "示例", .b)
      try await clerk.submit(
        clerk.set(term, for: day > 20_250_000 ? "B1" : "A1", in: PolicyStory.catalogue))
      try await story.hainan.step(
        "approve", Publications.asset(PolicyStory.catalogue), as: "review-2")
      try await story.nation.settle()
    }
    #expect(causes() == ["claim.backdated"])
  }

  @Test("A member who confirms a payee and then assesses the claim has confirmed nothing")
  func confirmerAssesses() async throws {
    let story = try await PolicyStory()
    let (name, maker) = (try await story.assessed(), story.bureau.chain["review-1"])
    try await story.bureau.namePayee(of: name)
    var work = AssessClaim(name)
    (work.typedFen, work.decision) = (
      90_000, Decision(reason: "手工核定", by: Bureau.staff("review-1"))
    )
    try await maker.submit(work.prepare(in: maker).plan)
    #expect(try story.bureau.claim(name)?.payee.confirmedBy == "")
  }
}

extension PaperStory {
  /// Takes `claim correct` to the bank's answer.
  @discardableResult
  fileprivate func correct(_ claim: String, by fen: Int64, at bureau: Bureau) async throws -> String
  {
    let name = try #require(try await bureau.makeCorrection(of: claim))
    try #require(try state(name).grantedFen == fen)
    try await bureau.pass(name)
    try await bureau.decide(name)
    try await nation.settle()
    try #require(try state(name).status == .approved, trace)
    try await bureau.pay([name], in: nation)
    return name
  }

  /// Finance reverses the e-invoice, and issues another for its visit.
  fileprivate func reissue(_ fen: Int64) async throws -> Bill {
    try await reverse()
    let bill = Bill(3, of: file.person, fen: fen) { $0.visit = 1 }
    try await nation.record(bill)
    return bill
  }
}
