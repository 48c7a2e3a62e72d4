import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A hospital's month whose invoice finance has recorded, while no news comes from finance.
@Suite(.judged, .enabled(if: TestRules.reach(4))) struct SilenceTests {
  private static let cutOffMs: UInt64 = 10 * 60_000

  private let bureau: Bureau
  private let chain: MemoryChain
  private let batch: String

  init() async throws {
    let nation = try await Nation()
    let visit = Visit(1, isSettled: true)
    chain = nation["hainan"]
    bureau = Bureau(chain)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    try await nation.settle(visit)
    batch = try await bureau.pick([bureau.approveMonth(of: visit)])
    try await nation.settle()
  }

  @Test(
    "The last review and the order wait, and the earlier reviews do not",
    arguments: [(cutOffMs, "fund.origin_silent"), (nil, "fund.origin_unknown")])
  func waits(ageMs: UInt64?, code: String) async throws {
    chain.news.value = SameNews(ageMs: ageMs)
    try await bureau.review(batch, "review", as: "review-1")
    try await bureau.review(batch, "recheck", as: "review-2")
    for status in [FundState.Status.rechecked, .approved] {
      chain.news.value = SameNews(ageMs: ageMs)
      let fault = await #expect(throws: LedgerClientFault.self) { try await bureau.carryOn() }
      #expect(fault?.refusalCode == code)
      #expect("\(String(describing: fault))".contains("'routers' in desk.json") == (ageMs == nil))
      #expect(try state().status == status)
      chain.news.value = SameNews(ageMs: Self.cutOffMs - 1)
      #expect(try await bureau.carryOn())
    }
    while try await bureau.carryOn() {}
    #expect(bureau.lines.count == 1)
  }

  @Test("Only a reason lets them go on, and the ledger keeps it")
  func reason() async throws {
    chain.news.value = SameNews(ageMs: Self.cutOffMs)
    try await bureau.review(batch, "review", as: "review-1")
    try await bureau.review(batch, "recheck", as: "review-2")
    let reviewer = chain["review-3"]
    let treasurer = chain["treasurer"]
    let steps: [(Session, (Decision) async throws -> Plan)] = [
      (reviewer, { try await reviewer.review(batch: batch, step: "approve", $0) }),
      (treasurer, { try await treasurer.order(batch: batch, $0) }),
    ]
    for (session, plan) in steps {
      var decision = Decision.of(session.identity.member)
      for (insists, reason) in [(true, " \u{200B}"), (false, "called finance")] {
        decision.despiteSilence = insists
        decision.reason = reason
        let fault = await #expect(throws: LedgerClientFault.self) { _ = try await plan(decision) }
        #expect(fault?.refusalCode == "fund.origin_silent")
      }
      decision.despiteSilence = true
      try await session.submit(plan(decision))
    }
    #expect(try state().status == .ordered)
    let kept = Array("fund.origin_silent: called finance".utf8)
    let explained = try chain.events(of: Funds.asset(batch)).filter { $0.details.contains(kept) }
    #expect(explained.map(\.operation) == ["approve", "order"])
  }

  @Test("The first file of a batch that was ordered without one waits, and a copy does not")
  func firstFile() async throws {
    for _ in 1...3 { #expect(try await bureau.carryOn()) }
    let treasurer = chain["treasurer"]
    try await treasurer.submit(treasurer.order(batch: batch, .of("treasurer")))
    var files = 0
    func write() async throws {
      try await treasurer.order(
        batch: batch, as: .text, from: Bureau.fundAccount, over: nil, .of("treasurer"),
        checksPayees: true
      ) { _, _ in files += 1 }
    }
    chain.news.value = SameNews(ageMs: Self.cutOffMs)
    let fault = await #expect(throws: LedgerClientFault.self) { try await write() }
    #expect(fault?.refusalCode == "fund.origin_silent")
    #expect(files == 0)
    for ageMs in [0, Self.cutOffMs] {
      chain.news.value = SameNews(ageMs: ageMs)
      try await write()
    }
    #expect(files == 2)
  }

  private func state() throws -> FundState {
    try #require(try chain.value(FundState.self, Funds.asset(batch)))
  }
}
