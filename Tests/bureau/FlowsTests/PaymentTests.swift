import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// People decide on claims and batches; desks post, approve and tell the other chains.
@Suite(.judged) struct PaymentTests {
  private let nation: Nation
  private let hainan: Bureau
  private let visit = Visit(1)
  /// It is assessed.
  private let claim: String

  init() async throws {
    nation = try await Nation()
    hainan = Bureau(nation["hainan"])
    try await nation.publish()
    try await nation.record(invoice: visit.invoiceFile())
    claim = try await nation.apply(visit, in: "hainan")
  }

  @Test("An invoice that was reversed meanwhile is a to-do until the claim is refused")
  func reversed() async throws {
    nation.router(of: "hainan").isAway = true
    try await nation.record(invoice: visit.redFile())
    try await hainan.review(claim)
    let own = await #expect(throws: LedgerClientFault.self) {
      try await hainan.step("decide", Claims.asset(claim), as: "review-1")
    }
    #expect(own?.refusalCode == "record.same_member")
    try await hainan.decide(claim)
    try await nation.settle()
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(nation.causes(of: claim, at: "hainan/insurance") == ["invoice.red_flushed"])
    try await hainan.step("refuse", Claims.asset(claim), as: "review-2")
    try await nation.settle()
    #expect(nation.causes(of: claim, at: "hainan/insurance").isEmpty)
    #expect(try nation.posted(visit).isEmpty)
  }

  @Test("A to-do outlasts a time in which its flow is off, and can be declined only then")
  func turnedOff() async throws {
    let (desk, beijing) = (nation.desk("hainan/insurance"), Bureau(nation["beijing"]))
    for (bureau, name) in [(beijing, try await nation.apply(visit)), (hainan, claim)] {
      try await bureau.review(name)
      try await bureau.decide(name)
      try await nation.settle()
    }
    func causes(under flows: [String]?) async throws -> [String] {
      await desk.resume { $0.flows = flows }
      try await nation.settle()
      return nation.causes(of: claim, at: desk.name)
    }
    #expect(try await causes(under: []) == ["desk.turned_off"])
    #expect(try await causes(under: desk.member.flows) == ["claim.in_claim"])
    let job = try #require(desk.todos.first?.job)
    await #expect(throws: Obstacle.self) { try await desk.context.decide(.decline, on: job) }
    _ = try await causes(under: [])
    await #expect(throws: Obstacle.self) { try await desk.context.decide(.perform, on: job) }
    try await desk.context.decide(.decline, on: job)
    #expect(desk.todos.isEmpty)
  }

  @Test("A second province is stopped, and goes on with another amount under its number")
  func secondProvince() async throws {
    let (taken, beijing, second) = (Visit(2), Bureau(nation["beijing"]), "460000:T1")
    var free = Visit(3)
    free.person = taken.person
    for one in [taken, free] { try await nation.record(invoice: one.invoiceFile()) }
    let first = try await nation.apply(taken)
    func decideSecond() async throws {
      try await hainan.step("review", Claims.asset(second), as: "review-1")
      try await hainan.decide(second)
      try await nation.settle()
    }
    try await assess(second, of: [free, taken], granting: 2 * Visit.benefitFen)
    try await beijing.review(first)
    try await beijing.decide(first)
    try await nation.settle()
    try await decideSecond()
    #expect(nation.causes(of: second, at: "hainan/insurance") == ["claim.in_claim"])
    #expect(try Array(nation.posted(free).keys) == [second])
    #expect(try nation.posted(taken) == [first: Visit.benefitFen])

    try await hainan.step("return", Claims.asset(second), as: "review-1")
    try await nation.settle()
    #expect(try nation.posted(free).isEmpty)
    #expect(nation.causes(of: second, at: "hainan/insurance").isEmpty)
    try await assess(second, of: [free], granting: 7_000)
    try await decideSecond()
    #expect(try hainan.claim(second)?.status == .approved)
    #expect(try nation.posted(free) == ["\(second)..2": 7_000])

    try await hainan.withdraw(second)
    try await nation.settle()
    #expect(try nation.posted(free).isEmpty)
  }

  /// Hainan's handler submits a claim or updates it, and types its amount.
  private func assess(_ name: String, of visits: [Visit], granting fen: Int64) async throws {
    let (handler, totalFen) = (hainan.chain["insurance"], Visit.totalFen * Int64(visits.count))
    let facts: [String: Any] = [
      "business": "SCATTERED", "agency": "bureau", "insurance": "310", "date": 20_251_009,
      "totalFen": totalFen, "askedFen": totalFen, "invoices": visits.map(\.invoice.key),
    ]
    let isKnown = try hainan.claim(name) != nil
    try await hainan.importClaim(
      ["name": name, "person": visits[0].person, "facts": facts], updates: isKnown)
    try await hainan.step("accept", Claims.asset(name), as: "insurance")
    var assessing = AssessClaim(name)
    (assessing.typedFen, assessing.decision) = (fen, .of("insurance"))
    try await handler.submit(assessing.prepare(in: handler).plan)
  }

  @Test("Where no flow does it, a handler posts a claim through the hub")
  func postedByHand() async throws {
    let (name, handler) = (try await nation.apply(visit), nation["beijing"]["insurance"])
    await nation.desk("beijing/insurance").resume { $0.flows = [] }
    let way = Crossing(over: "beijing-national", to: "insurance")
    _ = try await handler.post(claim: name, over: way) { plan, _ in
      try await handler.submit(plan)
    }
    try await nation.settle()
    #expect(try nation.posted(visit) == [name: Visit.benefitFen])
    let copy = try nation["beijing"].value(InvoiceState.self, visit.invoice)
    #expect(copy?.postings.map(\.hasPassage) == [false])
  }

  @Test("Each body of a feedback names its form, beside the fields that it always had")
  func feedback() async throws {
    try await hainan.review(claim)
    try await hainan.decide(claim)
    try await nation.settle()
    try await hainan.pick([claim])
    try await nation.settle()
    while try await hainan.carryOn() {}
    try await nation.settle()
    let handler = nation["hainan"]["insurance"]
    try await handler.submit(
      handler.feedBack(claim: claim, over: Crossing(over: "hainan-finance", to: "finance")))
    try await nation.settle()
    let bodies = try await nation["finance"].documents(
      "posting.feedback", about: ":", for: "finance")
    #expect(bodies.map { $0["form"] } == ["invoice", "payment", "claim"])
    let fields = [
      "form invoice member postings", "amountFen claims form invoice payment status",
      "claim entry form payment postings status timeMs",
    ]
    #expect(bodies.map { $0.fields.keys.sorted().joined(separator: " ") } == fields)
  }
}
