import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A claim on an invoice of the finance chain, from its last reviewer's decision on.
@Suite(.enabled(if: TestRules.isNewest))
struct DecisionTests {
  private let history: History
  private let name: String
  private let treatment = Treatment.all[3]

  private var network: Network { history.network }
  private var desk: DecidedClaim { DecidedClaim(name, in: network["insurance"]) }
  private var way: Way { network.ways[0] }

  init() async throws {
    history = try await History(.empty, rules: TestRules.version, canary: nil, seed: 1)
    history.world.treatments = [treatment]
    history.world.hasDecisions = true
    try await history.play(turns: 80) { step in
      !["decides", "claims the month"].contains(where: step.label.hasPrefix)
    }
    name = try #require(history.province.names(in: Claims.name).first)
    try #require(try claim().status == .reviewed, "\(history.steps)")
  }

  @Test("The desk posts the granted amount, and approves in the reviewer's name")
  func completed() async throws {
    #expect(try await desk.nextSteps().isEmpty)
    let reviewer = try await decide()
    try await settle()
    #expect(try claim().status == .approved)
    #expect(try claim().head.hands.last == reviewer)
    #expect(try postedAtOrigin() == [name: claim().grantedFen])
    let session = network[reviewer]
    #expect(try await session.attempt(session.decide(claim: name, .of(reviewer))).outcome.already)
  }

  @Test("Two desks that read the same state post once")
  func twoDesks() async throws {
    try await decide()
    let plans = try await desk.nextSteps() + desk.nextSteps()
    var codes: [String?] = []
    for plan in plans {
      codes.append(try await refusal { try await network["insurance"].submit(plan) })
    }
    #expect(codes == [nil, "relay.business_key_used"])
  }

  @Test("Another payee ends the decision and its postings, and the reviewer decides again")
  func otherPayee() async throws {
    let reviewer = try await decide()
    try await desk.advance()
    try await carry()
    try await history.name(.thief, asPayeeOf: name, by: "insurance")
    #expect(try await refusal(of: complete) == "claim.not_decided")
    try await settle()
    #expect(try postedAtOrigin().isEmpty)
    try await decide(as: reviewer)
    try await settle()
    #expect(try claim().status == .approved)
    #expect(try postedAtOrigin() == ["\(name)..2": claim().grantedFen])
  }

  @Test("The decision of a reviewer who was suspended since is not completed")
  func suspended() async throws {
    let reviewer = try await decide()
    try await desk.advance()
    try await carry()
    try network.province.decide([.with { $0.suspendMember = reviewer }])
    #expect(try await network.province.ledger.member(reviewer).isSuspended)
    let code = try await refusal(of: complete)
    #expect(code == "claim.not_decided")
  }

  @Test("A posting that timed out is sent again")
  func timeout() async throws {
    try await decide()
    var crossing = History.toFinance
    crossing.timeoutSeconds = 120
    let handler = network["insurance"]
    _ = try await handler.post(claim: name, over: crossing) { plan, _ in
      try await handler.submit(plan)
    }
    #expect(try await desk.nextSteps().isEmpty)
    try await way.timeOut(#require(try way.undelivered()))
    #expect(try await desk.nextSteps().map(\.packet?.messageType) == ["invoice.post"])
  }

  @Test("A posting that the origin refused is sent again only at a person's request")
  func refused() async throws {
    let (mutual, invoice) = (network["mutual"], (treatment.code, treatment.invoiceNumber))
    let expiry = network.finance.stored.timeMs + 3_600_000
    try await mutual.submit(
      mutual.act(.lock(purpose: "claim", expiresMs: expiry), on: invoice, over: nil))
    try await decide()
    #expect(try await refusal(of: settle) == "invoice.locked")
    try await mutual.submit(mutual.act(.unlock, on: invoice, over: nil))
    #expect(try await refusal(of: settle) == "invoice.locked")
    try await desk.advance(insists: true)
    try await settle()
    #expect(try claim().status == .approved)
  }

  private func claim() throws -> ClaimState {
    try #require(try history.province.value(ClaimState.self, Claims.asset(name)))
  }

  private func postedAtOrigin() throws -> [String: Int64] {
    let postings = try network.finance.value(InvoiceState.self, treatment.invoice)?.postings ?? []
    return Dictionary(uniqueKeysWithValues: postings.map { ($0.postingID, $0.amountFen) })
  }

  /// - Returns: The reviewer who decided.
  @discardableResult
  private func decide(as member: String? = nil) async throws -> String {
    let hands = try claim().head.hands
    let reviewer = try #require(member ?? ["review-2", "review-3"].first { !hands.contains($0) })
    try await network[reviewer].submit(network[reviewer].decide(claim: name, .of(reviewer)))
    return reviewer
  }

  private func complete() async throws {
    try await history.province.step("complete", Claims.asset(name), as: "insurance")
  }

  private func carry() async throws {
    while let next = try way.undelivered() { try await way.deliver(next) }
    while let next = try way.unacknowledged() { try way.acknowledge(next) }
  }

  private func settle() async throws {
    for _ in 0..<3 {
      try await desk.advance()
      try await carry()
    }
  }
}
