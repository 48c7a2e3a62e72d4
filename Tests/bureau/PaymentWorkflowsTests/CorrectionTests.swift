import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Synchronization
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Only the bank frees money, and its word is always recorded.
@Suite(.enabled(if: TestRules.isNewest))
struct CorrectionTests {
  @Test(
    "A treasurer's correction frees a claim under version 1 only", arguments: TestRules.all)
  func alone(rules: UInt64) async throws {
    let chain = try await answered(.paid, rules: rules)
    try await correct(.bounced, as: "treasurer-2", on: chain)
    #expect(try await chain.claim("C1").status == (rules == 1 ? .approved : .paid))
  }

  @Test("The bank confirms a proposal, or contradicts it", arguments: [true, false])
  func decided(confirms: Bool) async throws {
    let chain = try await answered(.paid)
    try await correct(.bounced, as: "treasurer-2", on: chain)
    #expect(try await chain.payment("P1").proposed.status == .bounced)
    try await correct(confirms ? .bounced : .paid, on: chain)
    #expect(try await !chain.payment("P1").hasProposed)
    #expect(try await chain.claim("C1").status == (confirms ? .approved : .paid))
  }

  @Test("A payment that was made after all stops its replacement, which is not ordered yet")
  func stopped() async throws {
    let chain = try await replaced()
    try await correct(.paid, on: chain)
    #expect(try await chain.payment("Q1").status == .stopped)
    #expect(try await chain.claim("C1").payment == "460000:P1")
    let file = String(decoding: try await chain.order("B2"), as: UTF8.self)
    #expect(!file.contains("N1") && file.contains("N2"))
  }

  @Test("After the replacement's order the claim is overpaid, until one of the two payments ends")
  func overpaid() async throws {
    for ending in ["P1", "Q1"] {
      let chain = try await replaced()
      try await chain.order("B2")
      try await correct(.paid, on: chain)
      #expect(try await chain.claim("C1").overpaid == ["460000:P1"])
      #expect(try await findings(on: chain).contains { $0.contains("paid twice") })
      if ending == "P1" { try await correct(.bounced, on: chain) }
      try await report("Q1", ending == "Q1" ? .failed : .paid, in: "B2", on: chain)
      let claim = try await chain.claim("C1")
      #expect(claim.status == .paid && claim.overpaid.isEmpty)
      #expect(claim.payment == (ending == "Q1" ? "460000:P1" : "460000:Q1"))
      #expect(try await findings(on: chain) == [])
    }
  }

  @Test("The word that a withdrawn claim was paid is recorded")
  func withdrawn() async throws {
    let chain = try await answered(.failed)
    try await chain.step("annulReview", Claims.asset("460000:C1"), as: "review-3")
    try await correct(.paid, on: chain)
    #expect(try await chain.claim("C1").overpaid == ["460000:P1"])
  }

  /// Batch B1 with the payment P1 of claim C1, as the bank answered it.
  private func answered(_ status: FundPaymentState.Status, rules: UInt64 = TestRules.version)
    async throws
    -> MemoryChain
  {
    let chain = try MemoryChain(rules: rules)
    try await chain.approveAllowances(2)
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    try await chain.order("B1")
    try await report("P1", status, in: "B1", on: chain)
    return chain
  }

  /// P1 failed, and the approved batch B2 has Q1 in its place.
  private func replaced() async throws -> MemoryChain {
    let chain = try await answered(.failed)
    try await chain.generate("B2", [1, 2].map { MemoryChain.row($0, payment: "Q") })
    try await chain.approve(batch: "B2")
    return chain
  }

  private func report(
    _ payment: String, _ status: FundPaymentState.Status, in batch: String, on chain: MemoryChain
  ) async throws {
    try await chain["bank"].report(
      .one((payment, status, "E1", "")), to: "460000:\(batch)", needsNumber: true)
  }

  private func correct(
    _ status: FundPaymentState.Status, as member: String = "bank", on chain: MemoryChain
  ) async throws {
    let session = chain[member]
    try await session.submit(
      session.correct(("P1", status, "E2", ""), in: "460000:B1", .of(member)))
  }

  private func findings(on chain: MemoryChain) async throws -> [String] {
    let month = try #require(CalendarDate(number: 20_251_001))
    var check = MoneyCheck(chain.ledger, insurance: "310", month: month, readsRecords: false)
    try await check.check(bank: "bank", form: nil)
    return check.differences.map(\.words.description)
  }
}
