import BuiltinContracts
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import MemoryNation
@testable import NetworkLayout
@testable import RecordWorkflows

/// The hub gives the paper's number, and another chain knows its e-invoice or its share.
@Suite(.judged) struct PaperOriginTests {
  private static let unlinkedHospital = "H44010000012"

  private func story(atHainan: Bool = false, older: [String] = []) async throws -> PaperStory {
    var story = try await atHainan ? PaperStory.atHainan(older: older) : PaperStory(older: older)
    story.paper.code = "99060125"
    return story
  }

  private func isHeld(in story: PaperStory) throws -> Bool? {
    try story.hainan.chain.value(SettlementState.self, Settlements.asset("460000:S1"))?.isHeld
  }

  @Test(
    "An exchange makes the later payment a debt, and a red invoice the other",
    arguments: [true, false], ["H46010000012", unlinkedHospital])
  func bothPaid(paperFirst: Bool, hospital: String) async throws {
    var story = try await story()
    story.paper.hospital = hospital
    try await story.nation.record(story.file)
    var claims: [String] = []
    for isPaper in [paperFirst, !paperFirst] {
      let (bill, bureau) = isPaper ? (story.paper, story.beijing) : (story.file, story.hainan)
      claims.append(try await story.pay(bill, at: bureau, isTyped: isPaper))
    }
    try await story.exchange()
    #expect(try claims.map { try story.state($0).owedFen } == [0, 80_000], story.trace)
    #expect(story.nation.desk("finance/finance").todos.isEmpty, story.trace)
    try await story.reverse()
    #expect(try claims.map { try story.state($0).owedFen } == [80_000, 80_000], story.trace)
  }

  @Test("Feedback on a paper that has no finance chain stays at the hub, without a to-do")
  func feedback() async throws {
    let story = try await story()
    try await story.pay(story.paper, at: story.beijing)
    let documents = story.nation["national"].names(in: "document.received")
    #expect(documents.contains { $0.hasSuffix(story.paper.key) })
    #expect(story.nation.desk("national/insurance").todos.isEmpty, story.trace)
  }

  @Test("An origin's red invoice reaches its own claim on the paper")
  func ownClaim() async throws {
    let story = try await story(atHainan: true)
    let claim = try await story.pay(story.paper, at: story.hainan)
    try await story.issue(story.file.file)
    try await story.exchange()
    try await story.reverse()
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
  }

  @Test("A share that names the paper limits its claim", arguments: [true, false], [true, false])
  func namedShare(isFirst: Bool, atHainan: Bool) async throws {
    let story = try await story(atHainan: atHainan)
    if isFirst {
      try await story.share()
      let claim = try await story.claim(story.paper, at: story.beijing)
      #expect(story.nation.causes(of: claim) == ["invoice.exceeds_remaining"], story.trace)
    } else {
      let claim = try await story.pay(story.paper, at: story.beijing)
      try await story.share()
      #expect(try story.state(claim).owedFen == 10_000, story.trace)
    }
  }

  @Test("A share without an invoice meets the paper", arguments: [true, false], [true, false])
  func unpairedShare(isFirst: Bool, atHainan: Bool) async throws {
    let story = try await story(atHainan: atHainan)
    if isFirst { try await story.share(namesPaper: false) }
    let claim = try await story.claim(story.paper, at: story.beijing)
    if !isFirst { try await story.share(namesPaper: false) }
    #expect(try story.state(claim).isGranted == !isFirst, story.trace)
    #expect(try isHeld(in: story) == !isFirst, story.trace)
  }

  @Test("An earlier share limits a paper whose total is rounded up", arguments: [true, false])
  func roundedTotal(atHainan: Bool) async throws {
    let story = try await story(atHainan: atHainan)
    try await story.share(namesPaper: false, totalFen: 99_960)
    let claim = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: claim) == ["invoice.same_treatment"], story.trace)
  }

  @Test(
    "An origin's own paper meets another chain's share, also with a rounded total",
    arguments: [true, false], [100_000, 99_960])
  func ownRoundedPaper(isShareFirst: Bool, totalFen: Int64) async throws {
    let story = try await PaperStory { manifest in
      manifest.chains[2].participants?.registers?[0].prefix = "47"
      manifest.chains[1].participants?.registers?.append(
        Participants.Register(kind: "invoice", prefix: "46", organisation: "bureau"))
    }
    if isShareFirst { try await story.share(namesPaper: false, totalFen: totalFen) }
    _ = await code { _ = try await story.claim(story.paper, at: story.beijing) }
    if !isShareFirst { try await story.share(namesPaper: false, totalFen: totalFen) }
    #expect(try story.state("110000:C1").status == (isShareFirst ? .reviewed : .approved))
    #expect(try isHeld(in: story) == !isShareFirst, story.trace)
  }

  @Test(
    "Other funds on an exchanged e-invoice's copy are its paid paper's debt, while they count",
    arguments: [true, false])
  func otherFunds(isExchangedFirst: Bool) async throws {
    let story = try await story()
    let claim = try await story.pay(story.paper, at: story.hainan)
    try await story.nation.record(story.file)
    if isExchangedFirst { try await story.exchange() }
    var settled = story.file
    settled.funds = ["310100": 10_000, "330100": 30_000]
    let handler = story.hainan.chain["insurance"]
    story.nation.absentee = "hainan/insurance"
    try await story.nation.recordSettlement(of: settled)
    try await handler.submit(handler.link(settlement: settled.settlement, to: settled.key))
    story.nation.absentee = nil
    try await story.nation.settle()
    if !isExchangedFirst { try await story.exchange() }
    #expect(try isHeld(in: story) == true, story.trace)
    // The pooled share counts only if the origin has reserved it.
    #expect(try story.state(claim).owedFen == (isExchangedFirst ? 10_000 : 20_000), story.trace)
    try await story.hainan.step("revoke", Settlements.asset("460000:S1"), as: "insurance")
    try await story.nation.settle()
    #expect(try story.state(claim).owedFen == 0, story.trace)
  }

  @Test("The red invoice of an exchanged paper holds its share back")
  func reversedShare() async throws {
    let story = try await story()
    try await story.share()
    try await story.nation.record(story.file)
    try await story.exchange()
    try await story.reverse()
    #expect(try isHeld(in: story) == true, story.trace)
  }

  @Test("A share's month waits until the hospital's origin knows of it")
  func unreservedShare() async throws {
    let story = try await story()
    var settled = story.paper
    settled.funds = ["310100": 30_000]
    let handler = story.hainan.chain["insurance"]
    story.nation.absentee = "hainan/insurance"
    try await story.nation.recordSettlement(of: settled)
    try await handler.submit(handler.link(settlement: settled.settlement, to: settled.key))
    func isUnknown() async throws -> [Bool] {
      let states = try story.hainan.chain.records(SettlementState.self, Settlements.name)
      return try await handler.ledger.pairs(of: states.map { ($0.name, $0.state) })
        .map(\.isUnknownAtOrigin)
    }
    #expect(try await isUnknown() == [true])
    story.nation.absentee = nil
    try await story.nation.settle()
    #expect(try await isUnknown() == [false])
  }

  @Test("A province without an invoice range compares its hospitals' papers")
  func withoutRange() async throws {
    let story = try await PaperStory { $0.chains[2].participants?.registers?[0].prefix = "47" }
    try await story.share(namesPaper: false)
    let claim = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: claim) == ["invoice.same_treatment"], story.trace)
  }

  @Test("A share from before the move limits a later claim", arguments: [true, false])
  func earlierShare(namesPaper: Bool) async throws {
    let story = try await story(atHainan: !namesPaper, older: ["hainan"])
    try await story.share(namesPaper: namesPaper)
    try await story.move(["hainan"])
    let claim = try await story.claim(story.paper, at: story.beijing)
    let cause = namesPaper ? "invoice.exceeds_remaining" : "invoice.same_treatment"
    #expect(story.nation.causes(of: claim) == [cause], story.trace)
  }

  @Test("A claim from before the move stops beside a share without an invoice")
  func earlierClaim() async throws {
    let story = try await story(older: ["beijing"])
    try await story.share(namesPaper: false)
    let claim = try await story.claim(story.paper, at: story.beijing)
    try await story.move(["beijing"])
    #expect(try story.state(claim).stopCause != nil, story.trace)
    let causes = story.nation.causes(of: story.paper.key, at: "finance/finance")
    #expect(causes == ["invoice.paper_met"], story.trace)
  }

  @Test("A share that a full list has dropped still limits a paper")
  func droppedShare() async throws {
    let story = try await story(atHainan: true)
    try await story.share(namesPaper: false)
    story.nation.absentee = "hainan/insurance"
    for number in 10..<266 {
      let small = Bill(number, of: Visit(2).person, fen: 100_000) { $0.funds = ["310100": 1] }
      try await story.nation.recordSettlement(of: small)
    }
    story.nation.absentee = nil
    let claim = try await story.claim(story.paper, at: story.beijing)
    #expect(story.nation.causes(of: claim) == ["invoice.same_treatment"], story.trace)
  }

  @Test("A share is held once a full list may have dropped its paper", arguments: [true, false])
  func droppedPaper(atHainan: Bool) async throws {
    let story = try await atHainan ? PaperStory.atHainan() : PaperStory()
    try await story.pay(story.paper, at: story.beijing)
    let handler = story.beijing.chain["insurance"]
    var papers: [InvoiceState] = []
    for number in 10..<42 {
      let bill = Bill(number, of: Visit(2).person, fen: 100_000)
      story.nation.judge.papers.add(invoice: bill.file)
      try await story.type(bill, at: story.beijing)
      papers.append(
        try await handler.ledger.existing(InvoiceState.self, Invoices.asset(bill.key)))
    }
    let ways = [Crossing(over: "beijing-national", to: "insurance")]
    story.nation.absentee = "beijing/insurance"
    for paper in papers {
      let plans = try await handler.reservations(ofPapers: [paper], over: ways, insists: false)
      try await handler.submit(try #require(plans?.first))
    }
    try await story.nation.settle()
    for facts in papers.map(\.facts) {
      try await handler.submit(
        handler.act(.post(fen: 1, posting: "P"), on: (facts.code, facts.number), over: nil))
    }
    story.nation.absentee = nil
    try await story.nation.settle()
    try await story.share(namesPaper: false)
    #expect(try isHeld(in: story) == true, story.trace)
  }

  @Test("An ended claim frees the paper at both chains", arguments: [true, false])
  func givenBack(atHainan: Bool) async throws {
    let story = try await story(atHainan: atHainan)
    try await story.type(story.paper, at: story.hainan)
    try await story.beijing.withdraw(story.claim(story.paper, at: story.beijing))
    try await story.nation.settle()
    try await story.pay(story.paper, at: story.hainan, isTyped: false)
  }

  @Test("An exchange after the move finds a paper that was paid before it")
  func olderChain() async throws {
    let story = try await story(older: ["beijing"])
    let claim = try await story.pay(story.paper, at: story.beijing)
    try await story.move(["beijing"])
    try await story.nation.record(story.file)
    try await story.exchange()
    try await story.reverse()
    #expect(try story.state(claim).owedFen == 80_000, story.trace)
  }
}
