import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import Synchronization
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// The claim says where its money goes.
@Suite(.enabled(if: TestRules.reach(2)))
struct PayeeTests {
  private let chain: MemoryChain

  init() async throws {
    chain = try MemoryChain(rules: TestRules.atLeast(2))
    try await chain.approveAllowances(2, vouches: false)
  }

  @Test("Nothing is paid before two members gave the same payee, and a second handler the basis")
  func confirmed() async throws {
    func generate() async throws -> String? {
      try await refusal { try await chain.generate("B1", [MemoryChain.row(1)]) }
    }
    #expect(try await generate() == "fund.unconfirmed")
    for _ in 1...2 { #expect(try await name(as: "insurance") == "entered") }
    #expect(try await generate() == "fund.unconfirmed")
    #expect(try await name(as: "review-3") == "confirmed")
    #expect(try await generate() == "fund.unconfirmed")
    let own = try await chain["insurance"].confirmBasis(ofClaims: ["460000:C1"], .of("insurance"))
    #expect(own.map(\.outcome.code) == ["record.same_member"])
    try await chain["review-1"].confirmBasis(ofClaims: ["460000:C1"], .of("review-1"))
    #expect(try await generate() == nil)
  }

  @Test(
    "A statement stands in for the second handler only where it bounds the amount",
    arguments: [ClaimFacts.Business.allowance, .prepayment, .clearing])
  func statementAsBasis(business: ClaimFacts.Business) {
    var facts = ClaimFacts()
    (facts.business, facts.basis) = (business, "statement/460000:S1")
    #expect(facts.restsOnName == (business != .clearing))
  }

  @Test("A second member who reads another account in the papers confirms nothing")
  func differing() async throws {
    _ = try await name(as: "insurance", account: "6222000000000666")
    #expect(try await name(as: "review-1").contains("claim.other_payee"))
    #expect(try await chain.claim("C1").payee.confirmedBy == "")
    #expect(try await name(as: "review-1", replaces: true) == "entered")
  }

  @Test("A payee who is changed after the reviews needs a reviewer again")
  func changed() async throws {
    try await vouch()
    #expect(
      try await name(as: "review-1", account: "6222000000000666", replaces: true) == "entered")
    #expect(try await name(as: "insurance", account: "6222000000000666").contains("not_permitted"))
    let row = MemoryChain.row(1, account: "6222000000000666")
    #expect(try await refusal { try await chain.generate("B1", [row]) } == "fund.unconfirmed")
  }

  @Test(
    "A table that names another payee than the claim makes no batch",
    arguments: [MemoryChain.row(1, name: "Q"), MemoryChain.row(1, account: "6222000000000666")])
  func otherPayee(row: String) async throws {
    try await vouch()
    let reason = try await objection { try await chain.generate("B1", [row]) }
    #expect(reason.contains("fund.other_payee"))
    #expect(try await chain.ledger.record(Funds.asset("460000:B1")).record == nil)
  }

  @Test("A table without names and accounts takes them from the claims, and that is an event")
  func fromClaims() async throws {
    try await vouch()
    try await chain["treasurer"].generate(
      batch: "460000:B1", from: Array("payment,claims,amount\nP1,C1,101.00".utf8),
      BatchTerms(bank: "bank", payer: MemoryChain.payer))
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    let file = String(decoding: try await chain.order("B1"), as: UTF8.self)
    #expect(file.contains("|\(MemoryChain.account(1))|N1|101.00|"))
    let trail = try await chain.ledger.trail(of: ClaimContract.payee(of: "460000:C1")).fact
    #expect(trail?.events.last.map { [$0.operation, $0.actor] } == ["use", "treasurer"])
  }

  @Test("A batch needs its paying account before the reviews")
  func payer() async throws {
    try await vouch()
    let code = try await refusal {
      try await chain.generate("B1", [MemoryChain.row(1)], payer: nil)
    }
    #expect(code == "fund.no_terms")
  }

  @Test("A treasurer pays a suspended payee only with a reviewer", .enabled(if: TestRules.isNewest))
  func suspended() async throws {
    try await vouch()
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    let changes: [AccountChange] = [
      .open(region: "460000", insurance: ""),
      .set(
        (.suspension, "S1"), region: "460000", from: 20_250_101, until: 0, scope: "",
        institution: "", isChosen: false),
    ]
    let registrar = chain["insurance"]
    for change in changes {
      try await registrar.submit(registrar.change(accountOf: .person("Y1"), change))
    }
    let plain = try await objection {
      _ = try await chain["treasurer"].order(batch: "460000:B1", .of("treasurer"))
    }
    #expect(plain.contains("fund.payee_suspended"))
    try await chain["treasurer-2"].override(["P1"], of: "460000:B1", .of("treasurer-2"))
    let alone = try await objection { try await chain.order("B1", checksPayees: false) }
    #expect(alone.contains("fund override"))
    try await chain["review-2"].override(["P1"], of: "460000:B1", .of("review-2"))
    try await chain.order("B1", checksPayees: false)
    let payment = try await chain.payment("P1")
    #expect([payment.overrideBy, payment.overrideReviewer] == ["treasurer", "review-2"])
  }

  private func vouch() async throws {
    for member in ["insurance", "review-3"] { _ = try await name(as: member) }
    try await chain["review-1"].confirmBasis(ofClaims: ["460000:C1"], .of("review-1"))
  }

  private func name(
    as member: String, account: String = MemoryChain.account(1), replaces: Bool = false
  ) async throws -> String {
    let entry = try PayeeEntry(claim: "460000:C1", name: "N1", account: account)
    let outcome = try await chain[member].namePayees([entry], .of(member), replaces: replaces)[0]
    guard case .refused(let reason) = outcome else { return "\(outcome)" }
    return reason.description
  }
}
