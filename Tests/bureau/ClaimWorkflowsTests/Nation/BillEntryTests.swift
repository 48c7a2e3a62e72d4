import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import MemoryNation
@testable import NetworkLayout
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct BillEntryTests {
  @Test("An exchange makes the later of two payments a debt, once", arguments: [true, false])
  func bothPaid(paperFirst: Bool) async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    var claims: [String] = []
    for isPaper in [paperFirst, !paperFirst] {
      let (bill, bureau) = isPaper ? (story.paper, story.beijing) : (story.file, story.hainan)
      claims.append(try await story.pay(bill, at: bureau, isTyped: isPaper))
    }
    try await story.exchange()
    #expect(await code { try await story.exchange() } == "invoice.already_exchanged")
    #expect(try claims.map { try story.state($0).owedFen } == [0, 80_000], story.trace)
    #expect(try story.postedFen() == 160_000)
  }

  @Test("An exchange stops the second claim, and a red invoice reaches the paper's")
  func secondStops() async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let first = try await story.pay(story.paper, at: story.beijing)
    let second = try await story.claim(story.file, at: story.hainan, isTyped: false)
    try await story.exchange()
    #expect(try story.state(second).stopCause == "invoice/\(story.file.key)", story.trace)
    try await story.hainan.withdraw(second)
    try await story.reverse()
    #expect(try story.postedFen() == 80_000)
    #expect(try story.state(first).owedFen == 80_000, story.trace)
  }

  @Test(
    "A late share makes the excess a debt, for as long as its settlement is in force",
    arguments: [false, true])
  func lateShare(ofOrigin: Bool) async throws {
    let story = try await ofOrigin ? PaperStory.atHainan() : PaperStory()
    let claim = try await story.pay(story.paper, at: story.beijing)
    try await story.share()
    #expect(try story.state(claim).owedFen == 10_000, story.trace)
    try await story.hainan.step("revoke", Settlements.asset("460000:S1"), as: "insurance")
    try await story.nation.settle()
    #expect(try story.state(claim).owedFen == 0, story.trace)
  }

  @Test("An earlier share stops a paper's claim", arguments: [[], ["beijing"], ["national"]])
  func earlyShare(older: [String]) async throws {
    let story = try await PaperStory(older: older)
    try await story.share()
    let claim = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: claim) == ["invoice.exceeds_remaining"], story.trace)
    guard older.isEmpty else { return }
    try await story.beijing.step("refuse", Claims.asset(claim), as: "review-2")
    // The status does not say which funds paid, so the handler types the rest.
    let rest = try await story.beijing.submit(story.paper)
    try await story.beijing.assess(rest) {
      ($0.costs, $0.policies, $0.typedFen) = (.whole, [], 50_000)
    }
    try await story.beijing.pass(rest)
    try await story.beijing.decide(rest)
    try await story.nation.settle()
    #expect(try story.state(rest).status == .approved, story.trace)
  }

  @Test("A share without an invoice and a paper of its total meet", arguments: [true, false])
  func unpairedShare(isFirst: Bool) async throws {
    let story = try await PaperStory()
    if isFirst { try await story.share(namesPaper: false) }
    let claim = try await story.claim(story.paper, at: story.beijing)
    if !isFirst { try await story.share(namesPaper: false) }
    let share = try story.hainan.chain.value(SettlementState.self, Settlements.asset("460000:S1"))
    #expect(try story.state(claim).isGranted == !isFirst, story.trace)
    #expect(share?.isHeld == !isFirst, story.trace)
  }

  @Test("The origin's own share without an invoice meets a paper too", arguments: [true, false])
  func ownUnpairedShare(isFirst: Bool) async throws {
    let story = try await PaperStory.atHainan()
    if isFirst { try await story.share(namesPaper: false) }
    let claim = try await story.claim(story.paper, at: story.beijing)
    if !isFirst { try await story.share(namesPaper: false) }
    let share = try story.hainan.chain.value(SettlementState.self, Settlements.asset("460000:S1"))
    #expect(try story.state(claim).isGranted == !isFirst, story.trace)
    #expect(share?.isHeld == !isFirst, story.trace)
    guard !isFirst else { return }
    let handler = story.hainan.chain["insurance"]
    try await handler.submit(handler.link(settlement: "460000:S1", to: story.paper.key))
    try await story.nation.settle()
    #expect(try story.state(claim).stopCause != nil, story.trace)
  }

  @Test(
    "Two people let the origin's share count beside a like paper",
    arguments: [SettlementDecide.Verdict.waive, .release])
  func ownShareDecided(verdict: SettlementDecide.Verdict) async throws {
    let story = try await PaperStory.atHainan()
    _ = try await story.claim(story.paper, at: story.beijing)
    try await story.share(namesPaper: false)
    let invoice = verdict == .release ? story.paper.key : nil
    #expect(await story.nation.decide(verdict, Visit(1), invoice: invoice) == nil)
    let share = try story.hainan.chain.value(SettlementState.self, Settlements.asset("460000:S1"))
    #expect(share?.isHeld == false, story.trace)
  }

  @Test("An exchange for an older chain's paper stops the file's claim", arguments: [true, false])
  func otherOrigin(isFirst: Bool) async throws {
    var story = try await PaperStory(older: ["beijing"])
    story.paper.code = "99060125"
    try await story.nation.record(story.file)
    try await story.pay(story.paper, at: story.beijing)
    if isFirst { try await story.exchange() }
    let claim = try await story.claim(story.file, at: story.hainan, isTyped: false)
    if !isFirst { try await story.exchange() }
    #expect(try !story.state(claim).isGranted || story.state(claim).stopCause != nil, story.trace)
    let file = try story.nation["finance"].value(
      InvoiceState.self, Invoices.asset(story.file.key))
    #expect(file?.awaitsReport == true && file?.openFen == 0)
    let named = story.nation.desk("finance/finance").todos.compactMap(\.failure?.value)
    #expect(named == [isFirst ? story.paper.key : "\(story.paper.key) \(claim)"], story.trace)
  }

  @Test("An e-invoice gets its paper's number from the other origin", arguments: [true, false])
  func reservedPaper(isPaid: Bool) async throws {
    var story = try await PaperStory()
    story.paper.code = "99060125"
    try await story.nation.record(story.file)
    if !isPaid { try await story.exchange() }
    let first = try await story.pay(story.file, at: story.hainan, isTyped: false)
    if isPaid { try await story.exchange() }
    let second = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: second) == ["invoice.paper_taken"], story.trace)
    #expect(try story.state(first).owedFen == 0)
    #expect(story.nation.desk("finance/finance").todos.isEmpty, story.trace)
  }

  @Test("A stopped e-invoice goes on once the other origin's paper is free")
  func freedPaper() async throws {
    var story = try await PaperStory()
    story.paper.code = "99060125"
    try await story.nation.record(story.file)
    let rival = try await story.claim(story.paper, at: story.beijing)
    let claim = try await story.claim(story.file, at: story.hainan, isTyped: false)
    try await story.exchange()
    try await story.beijing.withdraw(rival)
    try await story.nation.settle()
    let desk = story.nation.desk("finance/finance")
    #expect(try story.state(claim).stopCause == nil && desk.todos.isEmpty, story.trace)
  }

  @Test("An origin's own paper that was exchanged under version 3 is joined after the move")
  func ownEarlierExchange() async throws {
    let story = try await PaperStory.atHainan(older: ["hainan"])
    try await story.pay(story.paper, at: story.hainan)
    try await story.issue(story.file.file)
    try await story.exchange()
    let todos = { story.nation.causes(of: story.paper.key, at: "hainan/insurance") }
    #expect(todos() == ["invoice.paper_met"], story.trace)
    try await story.move(["hainan"])
    #expect(try story.postedFen() == 80_000, story.trace)
    #expect(todos().isEmpty, story.trace)
  }

  @Test("An ended claim gives its number back, also after the move", arguments: [false, true])
  func givenBack(moves: Bool) async throws {
    let older = moves ? Nation.chainNames : []
    let story = try await PaperStory(older: older)
    try await story.hainan.withdraw(story.claim(story.paper, at: story.hainan))
    try await story.nation.settle()
    try await story.move(older)
    try await story.pay(story.paper, at: story.beijing)
    let again = try await story.claim(story.paper, at: story.hainan)
    #expect(
      story.nation.causes(of: again, at: "hainan/insurance") == ["invoice.paper_taken"], story.trace
    )
  }

  @Test("The red invoice of a paper that an older chain paid is a to-do until that chain moves")
  func olderChain() async throws {
    let story = try await PaperStory(older: ["beijing"])
    let claim = try await story.pay(story.file, at: story.beijing)
    try await story.nation.record(story.file)
    try await story.reverse()
    let todos = { story.nation.causes(of: story.file.key, at: "finance/finance") }
    #expect(todos() == ["invoice.paper_met"], story.trace)
    try await story.move(["beijing"])
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
    #expect(try story.postedFen() == 80_000)
    #expect(todos().isEmpty)
  }

  @Test("A number without an amount keeps claims on its e-invoice out")
  func withoutAmount() async throws {
    let story = try await PaperStory { manifest in
      for index in manifest.channels.indices {
        manifest.channels[index].messageTypes.removeAll { $0.hasPrefix("bill.") }
      }
    }
    try await story.nation.record(story.file)
    let waiting = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: waiting) == ["invoice.paper_waits"], story.trace)
    try await story.exchange()
    let file = try story.nation["finance"].value(
      InvoiceState.self, Invoices.asset(story.file.key))
    #expect(file?.openFen == 0)
    #expect(
      story.nation.causes(of: story.paper.key, at: "finance/finance") == ["invoice.paper_met"])
    let claim = try await story.claim(story.file, at: story.hainan, isTyped: false)
    #expect(
      story.nation.causes(of: claim, at: "hainan/insurance") == ["invoice.paper_taken"], story.trace
    )
  }

  @Test("The paper's claim yields to a later one whose chain cannot be told")
  func olderRival() async throws {
    let story = try await PaperStory(older: ["hainan"])
    try await story.nation.record(story.file)
    let claim = try await story.pay(story.paper, at: story.beijing)
    try await story.pay(story.file, at: story.hainan, isTyped: false)
    try await story.exchange()
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
  }

  @Test("An origin's own paper is joined with its e-invoice", arguments: [true, false])
  func ownOrigin(isPrintout: Bool) async throws {
    let story = try await PaperStory.atHainan()
    let claim = try await story.pay(isPrintout ? story.file : story.paper, at: story.hainan)
    try await story.issue(story.file.file)
    if !isPrintout { try await story.exchange() }
    #expect(try story.postedFen() == 80_000, story.trace)
    #expect(try story.state(claim).owedFen == 0)
    try await story.reverse()
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
  }

  @Test("A share under the paper's number reaches the e-invoice's claim", arguments: [true, false])
  func shareAcrossExchange(isFirst: Bool) async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let claim = try await story.pay(story.file, at: story.hainan, isTyped: false)
    if isFirst { try await story.share() }
    try await story.exchange()
    if !isFirst { try await story.share() }
    #expect(try story.state(claim).owedFen == 10_000, story.trace)
  }

  @Test("An e-invoice that states a share makes a debt, whose repayment lowers the posting")
  func statedShare() async throws {
    let story = try await PaperStory()
    let claim = try await story.pay(story.file, at: story.beijing)
    var stated = story.file
    stated.funds = ["310100": 30_000]
    try await story.nation.record(stated, settles: false)
    #expect(try story.state(claim).owedFen == 10_000, story.trace)
    try await story.beijing.recover(10_000, of: claim, from: stated.person, as: "110000:R1")
    try await story.nation.settle()
    try await story.beijing.namePayee(of: "110000:R1")
    try await story.beijing.pay(["110000:R1"], in: story.nation)
    #expect(try story.state(claim).owedFen == 0, story.trace)
    #expect(try story.postedFen() == 70_000, story.trace)
  }

  @Test("A sender can neither report a paid paper as free, nor make a status up")
  func madeUp() async throws {
    let story = try await PaperStory()
    try await story.pay(story.paper, at: story.beijing)
    let asset = InvoiceContract.paper(story.paper.key)
    let own = try story.beijing.chain.value(InvoicePaperState.self, asset)
    var report = try #require(own?.origins.first).reported
    (report.after, report.round, report.asked) = (report.round, report.round + 1, [])
    let entry = try story.nation["finance"].value(InvoicePaperState.self, asset)
    var news = try #require(entry?.news(of: asset.key).first)
    (news.status.version, news.status.limitFen) = (news.status.version + 1, 0)
    let (handler, finance) = (story.beijing.chain["insurance"], story.nation["finance"]["finance"])
    let free = try await handler.packet(
      "bill.report", report, over: Crossing(over: "beijing-national", to: "insurance"))
    let stop = try await finance.packet(
      "bill.status", news, over: Crossing(over: "finance-national", to: "insurance"))
    #expect(await code { try await handler.submit(free) } == "message.no_decision")
    #expect(await code { try await finance.submit(stop) } == "message.other_facts")
  }

  @Test("A status whose number has further zeros is taken like any other")
  func otherSpelling() async throws {
    let story = try await PaperStory()
    let claim = try await story.pay(story.paper, at: story.beijing)
    let asset = InvoiceContract.paper(story.paper.key)
    let entry = try story.nation["finance"].value(InvoicePaperState.self, asset)
    var news = try #require(entry?.news(of: asset.key).first)
    news.name = news.name.replacing(":", with: ":00")
    let finance = story.nation["finance"]["finance"]
    let way = Crossing(over: "finance-national", to: "insurance")
    let sent = try await finance.send(finance.packet("bill.status", news, over: way))
    try await story.nation.settle()
    let answered = try await finance.sentPacket(way.channel, sent.name.sequence)
    #expect(answered?.hasOutcome == true && answered?.outcome.failure == RelayFailure.none)
    #expect(try story.state(claim).owedFen == 0, story.trace)
  }

  @Test("An e-invoice of another person or a lower amount makes a debt", arguments: [true, false])
  func otherFile(isOtherPerson: Bool) async throws {
    let story = try await PaperStory.atHainan()
    let claim = try await story.pay(story.file, at: story.hainan)
    var other = story.file
    if isOtherPerson { other.person = Visit(2).person } else { other.totalFen = 50_000 }
    try await story.issue(other.file)
    #expect(try story.state(claim).owedFen == (isOtherPerson ? 80_000 : 30_000), story.trace)
  }

  @Test("An exchange that comes after the red invoice makes the paper's payment a debt")
  func exchangeAfterRed() async throws {
    let story = try await PaperStory()
    try await story.nation.record(story.file)
    let claim = try await story.pay(story.paper, at: story.beijing)
    try await story.reverse()
    try await story.exchange()
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
  }

  @Test("A printout's settlement stays with its e-invoice, whatever the hospital's code")
  func keptLink() async throws {
    let story = try await PaperStory.atHainan()
    try await story.type(story.paper, at: story.hainan)
    try await story.share()
    var file = story.paper
    file.hospital = "12460000428200000X"
    try await story.issue(file.file)
    let invoice = try story.hainan.chain.value(InvoiceState.self, Invoices.asset(file.key))
    let share = try story.hainan.chain.value(SettlementState.self, Settlements.asset("460000:S1"))
    #expect(invoice?.hasTyped == false)
    #expect(invoice?.fundFen == 30_000, story.trace)
    #expect(share?.invoice == file.key, story.trace)
  }

  @Test("An assessed claim on a printout goes on after its e-invoice has come")
  func openClaim() async throws {
    let story = try await PaperStory.atHainan()
    try await story.type(story.file, at: story.hainan)
    let claim = try await story.hainan.submit(story.file)
    try await story.hainan.assess(claim) { $0.costs = .whole }
    try await story.issue(story.file.file)
    try await story.hainan.namePayee(of: claim)
    let (reviewer, owner) = (story.hainan.chain["review-1"], story.hainan.chain["insurance"])
    func check() async throws {
      try await reviewer.check(story.state(claim), named: claim, before: "review", by: nil)
    }
    // The reviewers' keys open only the printout.
    #expect(await code { try await check() } == "claim.not_opened")
    try await owner.ledger.letReviewersRead(
      [Invoices.asset(story.file.key)], by: owner.identity)
    try await check()
    try await story.hainan.step("review", Claims.asset(claim), as: "review-1")
    try await story.hainan.decide(claim)
    try await story.nation.settle()
    #expect(try story.state(claim).status == .approved, story.trace)
  }

  @Test("An origin gives no number that its comparison has stopped")
  func compared() async throws {
    let story = try await PaperStory(older: ["beijing"])
    try await story.nation["finance"]["governor"].hold([story.paper.key], as: \.invoices)
    let claim = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: claim) == ["fund.not_compared"], story.trace)
  }

  @Test("A printout's posting counts once after its e-invoice has replaced it")
  func replaced() async throws {
    let story = try await PaperStory()
    let claim = try await story.claim(story.file, at: story.hainan)
    try await story.nation.record(story.file)
    #expect(try story.postedFen() == 80_000, story.trace)
    #expect(try story.state(claim).stopCause == nil, story.trace)
    try await story.hainan.withdraw(claim)
    try await story.nation.settle()
    #expect(try story.postedFen() == 0, story.trace)
  }
}
