import BuiltinContracts
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Hainan before its upgrade, with the steps that an earlier release would have taken.
struct OlderStory {
  static let waits = "chain.upgrade_needed"

  let nation: Nation
  let bureau: Bureau
  let bill = Bill(1, of: Visit(1).person, fen: 100_000)

  init(rules: UInt64 = 3, lifting: [Safeguard] = []) async throws {
    nation = try await Nation(rules: ["hainan": rules], lifting: lifting)
    bureau = Bureau(nation["hainan"])
    try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,80%"])
  }

  var paidFen: Int64 { bureau.lines.filter(\.isPaid).map(\.fen).sum }

  func reviewedClaim() async throws -> String {
    try await nation.record(bill)
    let name = try await bureau.submit(bill)
    try await bureau.assess(name)
    try await bureau.pass(name)
    return name
  }

  /// The contract's own call, without the gate.
  func approvedClaim() async throws -> String {
    let name = try await reviewedClaim()
    try await bureau.step("decide", Claims.asset(name), as: "review-2")
    try await nation.settle()
    try #require(try bureau.claim(name)?.status == .approved)
    return name
  }

  func batch(of claim: String, isApproved: Bool) async throws -> String {
    let batch = try await bureau.pick([claim])
    try await nation.settle()
    try await bureau.review(batch, "review", as: "review-1")
    try await bureau.review(batch, "recheck", as: "review-2")
    if isApproved { try await bureau.step("approve", Funds.asset(batch), as: "review-3") }
    return batch
  }

  func finishBatches() async throws {
    while try await bureau.carryOn() { try await nation.settle() }
  }

  func upgrade() async throws {
    #expect(try await bureau.chain.upgrade().move() == nil)
    nation.pass(seconds: 3_600)
    try await nation.settle()
  }
}

@Suite(.judged) struct OlderChainTests {
  @Test("On version 3, a paper invoice and its e-invoice get no last review")
  func paperAndFile() async throws {
    let story = try await PaperStory(older: Nation.chainNames)
    let beijing = Bureau(story.nation["beijing"])
    let hainan = Bureau(story.nation["hainan"])
    try await story.nation.record(story.file)
    let paper = await code { _ = try await story.claim(story.paper, at: beijing) }
    let file = await code { _ = try await story.claim(story.file, at: hainan, isTyped: false) }
    try await story.exchange()
    #expect([paper, file] == [OlderStory.waits, OlderStory.waits])
    #expect(try story.postedFen() == 0)
  }

  @Test(
    "One safeguard that is off stops the last review and the posting", arguments: Safeguard.allCases
  )
  func safeguardOff(safeguard: Safeguard) async throws {
    let story = try await OlderStory(rules: 4)
    let name = try await story.reviewedClaim()
    try story.bureau.chain.decide([.with { $0.setSettings.lifted = [safeguard.rawValue] }])
    let reviewer = story.bureau.chain["review-2"]
    let handler = story.bureau.chain["insurance"]
    var decision = Decision.of("review-2")
    decision.despiteDifferences = true
    let calls = story.bureau.chain.calls.count
    let codes = [
      await code { _ = try await reviewer.decide(claim: name, decision) },
      await code { _ = try await reviewer.approve(claim: name, decision) },
    ]
    #expect(codes == [OlderStory.waits, OlderStory.waits])
    let invoice = (story.bill.code, String(story.bill.key.suffix(10)))
    let posting = await code {
      _ = try await handler.act(.post(fen: 1, posting: name), on: invoice, over: nil)
    }
    #expect(posting == OlderStory.waits)
    let other = await code {
      _ = try await handler.act(.post(fen: 1, posting: "P-1"), on: invoice, over: nil)
    }
    #expect(other == nil, "a posting without a claim records money that has moved")
    #expect(story.bureau.chain.calls.count == calls)
  }

  @Test("A batch waits, and is paid once after the upgrade", arguments: [true, false])
  func waitingBatch(isApproved: Bool) async throws {
    let story = try await OlderStory()
    let claim = try await story.approvedClaim()
    let batch = try await story.batch(of: claim, isApproved: isApproved)
    let calls = story.bureau.chain.calls.count
    #expect(await code { try await story.finishBatches() } == OlderStory.waits)
    #expect(story.bureau.chain.calls.count == calls)
    try await story.upgrade()
    if isApproved {
      // The treasurer cannot open the invoice, so the reviewers of a new batch check it.
      let refusal = await #expect(throws: LedgerClientFault.self) {
        try await story.finishBatches()
      }
      #expect("\(String(describing: refusal))".contains("put its claims into a new batch"))
      try await story.bureau.chain["treasurer"].end(batch: batch, with: "revoke", .of("treasurer"))
      try await story.bureau.pick([claim])
      try await story.nation.settle()
    }
    try await story.finishBatches()
    #expect(story.paidFen == 80_000)
  }

  @Test("An ordered batch finishes, and money comes back")
  func orderedBatch() async throws {
    let story = try await OlderStory(rules: 4)
    let claim = try await story.approvedClaim()
    _ = try await story.batch(of: claim, isApproved: true)
    #expect(try await story.bureau.carryOn())
    try story.bureau.chain.decide([.with { $0.setSettings.lifted = ["authors"] }])
    try await story.finishBatches()
    #expect(story.paidFen == 80_000)
    try await story.bureau.recover(100, of: claim, from: story.bill.person, as: "460000:R1")
    try await story.nation.settle()
    try await story.bureau.pay(["460000:R1"], in: story.nation)
    #expect(try story.bureau.claim("460000:R1")?.status == .paid)
  }

  @Test("No keys are released under a consent before the upgrade")
  func consent() async throws {
    let story = try await OlderStory(rules: 4)
    let bill = story.bill
    try await story.nation.record(bill)
    let chain = story.bureau.chain
    let consent = String(repeating: "a", count: 32)
    try await story.nation.grant(consent, by: bill.person)
    story.nation.absentee = "hainan/insurance"
    func ask(_ letter: String) async throws -> AssetID {
      try await chain["bank"].ask(
        for: ["\(Invoices.asset(bill.key))"], under: consent, purpose: "理赔", by: nil,
        named: String(repeating: letter, count: 32), waitSeconds: 0
      ).use
    }
    let use = try await ask("b")
    try chain.decide([.with { $0.setSettings.lifted = ["patients"] }])
    let owner = chain["insurance"]
    #expect(await code { _ = try await ask("c") } == OlderStory.waits)
    #expect(
      await code { try await owner.answer(use, trusting: [], deniesStale: true) }
        == OlderStory.waits)
    #expect(try await chain.upgrade().move() == nil)
    #expect(try await owner.answer(use, trusting: [], deniesStale: true))
  }

  @Test("An earlier approval for a person who is not enrolled waits for the enrolment")
  func notEnrolled() async throws {
    let story = try await OlderStory(lifting: [.enrolments])
    _ = try await story.batch(of: story.approvedClaim(), isApproved: false)
    try await story.upgrade()
    #expect(await code { try await story.finishBatches() } == "fund.earlier_approval")
    #expect(story.paidFen == 0)
    try await story.bureau.enter(
      .enrolment, "310", for: .person(story.bill.person), region: "460000")
    try await story.finishBatches()
    #expect(story.paidFen == 80_000)
  }

  @Test("Of two earlier approvals for one visit, one is paid")
  func sameVisit() async throws {
    let story = try await OlderStory()
    let bureau = story.bureau
    let twin = Bill(2, of: story.bill.person, fen: 20_000) { $0.visit = 1 }
    var claims: [String] = []
    for bill in [story.bill, twin] {
      try await story.nation.record(bill)
      claims.append(try await bureau.submit(bill))
      try await bureau.assess(claims[claims.count - 1])
      try await bureau.namePayee(of: claims[claims.count - 1])
    }
    for claim in claims {
      try await bureau.step("review", Claims.asset(claim), as: "review-1")
      try await bureau.step("decide", Claims.asset(claim), as: "review-2")
      try await story.nation.settle()
    }
    let batch = try await story.batch(of: claims[1], isApproved: false)
    try await story.upgrade()
    #expect(await code { try await story.finishBatches() } == "fund.earlier_approval")
    try await bureau.chain["treasurer"].end(batch: batch, with: "revoke", .of("treasurer"))
    try await bureau.withdraw(claims[1])
    try await story.nation.settle()
    try await bureau.pay([claims[0]], in: story.nation)
    #expect(story.paidFen == 80_000)
  }

  @Test(
    "A month that was approved before the upgrade is paid once after it", arguments: [true, false])
  func month(isApproved: Bool) async throws {
    let story = try await OlderStory()
    let bill = Bill(1, of: Visit(1).person, fen: 100_000) {
      $0.funds = ["310100": 50_000]
      $0.hospital = Visit(1).hospital
    }
    try await story.nation.record(bill)
    let bureau = story.bureau
    let name = "460000:M1"
    try await bureau.claimMonth(of: Visit(1), 202_509, as: name)
    try await bureau.assessAsAsked(name)
    try await bureau.reviewMonth(name, of: Visit(1))
    #expect(await code { try await bureau.approve(name) } == OlderStory.waits)
    try await bureau.step("approve", Claims.asset(name), as: "review-2")
    _ = try await story.batch(of: name, isApproved: isApproved)
    try await story.upgrade()
    try await story.finishBatches()
    #expect(story.paidFen == 50_000)
  }
}
