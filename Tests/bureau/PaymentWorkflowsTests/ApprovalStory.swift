import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import LightVerifier
import SwiftProtobuf
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A record that waits for a second person's step, and a change that this person has not seen.
struct ApprovalStory: Sendable, CustomTestStringConvertible {
  /// The two ways in which a front end comes to a step's plan.
  enum Way: CaseIterable, Sendable { case workflow, declaration }

  static let all: [ApprovalStory] = [
    ApprovalStory("publication", "approve", by: "review-1", shows: "标题甲"),
    ApprovalStory("claim", "confirmBasis", by: "review-1", shows: "101.00"),
    ApprovalStory("claim", "review", by: "review-1", shows: "101.00"),
    ApprovalStory("claim", "decide", by: "review-2", shows: "101.00"),
    ApprovalStory("claim", "approve", by: "review-2", shows: "101.00"),
    ApprovalStory("fund", "review", by: "review-1", shows: "203.00"),
    ApprovalStory("fund", "recheck", by: "review-2", shows: "203.00"),
    ApprovalStory("fund", "approve", by: "review-3", shows: "203.00"),
    ApprovalStory("statement", "confirm", by: "finance", shows: "500.00"),
    ApprovalStory("statement", "uphold", by: "review-1", shows: "500.00"),
    ApprovalStory("account", "confirmStanding", by: "review-1", shows: "2025-02-01"),
    ApprovalStory("account", "moveEnrolment", by: "review-1", shows: "2025-02-01"),
  ]
  static let owner: AccountOwner = .person(MemoryChain.patient)
  static let claim: String = "460000:C1"
  private static let name: String = "460000:B1"

  let kind: String
  let step: String
  let member: String
  /// A text that the person must see before the question.
  let figure: String

  private init(_ kind: String, _ step: String, by member: String, shows figure: String) {
    self.kind = kind
    self.step = step
    self.member = member
    self.figure = figure
  }

  var testDescription: String { "\(kind).\(step)" }

  /// A chain on which the step is due.
  func begin() async throws -> MemoryChain {
    let chain = try MemoryChain(safeguards: Safeguard.allCases)
    switch kind {
    case Publications.name: try await publish(titled: figure, on: chain)
    case Claims.name:
      try await chain.assessAllowances(1)
      guard member == "review-2" else { break }
      try await chain.step("review", Claims.asset(Self.claim), as: "review-1")
    case Funds.name:
      try await approveTwoClaims(on: chain)
      try await chain.generate("B1", [MemoryChain.row(1), MemoryChain.row(2)])
      try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
      for (number, earlier) in zip(1..., ["review", "recheck"].prefix { $0 != step }) {
        try await chain.review("B1", earlier, as: "review-\(number)", by: "staff:E\(number)")
      }
    case Statements.name:
      try await issue(fen: 50_000, by: "issue", on: chain)
      if step == "uphold" { try await chain.step("dispute", asset(on: chain), as: "finance") }
    default:
      try await chain.openAccount()
      if step == "moveEnrolment" {
        try await chain.setEnrolment("E0", from: 20_200_101)
        try await chain["review-2"].changeAccount(.confirm((.enrolment, "E0"), reason: ""))
      }
      try await chain.setEnrolment("E1", from: 20_250_201)
    }
    return chain
  }

  /// The first person changes the record, and the step is still due.
  func change(on chain: MemoryChain) async throws {
    switch kind {
    case Publications.name: try await publish(titled: "标题乙", on: chain)
    case Claims.name:
      let payee = try PayeeEntry(claim: Self.claim, name: "N9", account: MemoryChain.account(9))
      let handler = chain["insurance"]
      try await handler.submit(handler.namePayee(payee, .of("insurance"), replaces: false).plan)
    case Funds.name: try await chain["treasurer"].stop(["P2"], of: Self.name, .of("treasurer"))
    case Statements.name:
      if step == "confirm" { try await chain.step("dispute", asset(on: chain), as: "finance") }
      try await issue(fen: 90_000, by: "update", on: chain)
      if step == "uphold" { try await chain.step("dispute", asset(on: chain), as: "finance") }
    default: try await chain.setEnrolment("E1", from: 20_210_101)
    }
  }

  /// The version that `show` prints.
  func version(on chain: MemoryChain) async throws -> UInt32 {
    let asset = try await asset(on: chain)
    guard kind == Accounts.name else {
      return try await chain.ledger.existingRecord(asset).record.head.version
    }
    return UInt32(Accounts.version(of: try #require(await chain.ledger.value(of: asset).fact)))
  }

  func take(_ way: Way, in session: Session, basedOn version: UInt32?) async throws {
    let decision = Decision(by: Bureau.staff(member), basedOn: version)
    guard kind != Accounts.name else {
      let change: AccountChange =
        step == "moveEnrolment"
        ? .move(toEnrolment: "E1") : .confirm((.enrolment, "E1"), reason: "")
      return try await session.changeAccount(change, basedOn: version)
    }
    let domains: [any RecordDomain.Type] = [
      Publications.self, Claims.self, Funds.self, Statements.self,
    ]
    let domain = try #require(domains.first { $0.name == kind })
    let asset = domain.asset(kind == Claims.name ? Self.claim : Self.name)
    if way == .declaration {
      let method = try #require(domain.contract.method(step))
      try await session.submit(session.call(method, of: kind, on: asset, given: [], decision))
    } else if step == "confirmBasis" {
      for (_, outcome) in try await session.confirmBasis(ofClaims: [asset.key], decision) {
        throw LedgerClientFault.foreseen(outcome.code ?? "", "", "")
      }
    } else {
      let record = try await session.ledger.existingRecord(asset).record
      let plan = try await domain.plan(step, with: asset.key, record, decision, in: session)
      try await session.submit(plan ?? session.step(step, with: asset, record.head, decision))
    }
  }

  func isTaken(on chain: MemoryChain) throws -> Bool {
    let namespace = kind == Publications.name ? Publications.asset("").namespace : kind
    return try chain.names(in: namespace).contains { key in
      try chain.events(of: AssetID(namespace: namespace, key: key)).contains {
        $0.operation == step && $0.actor == member
      }
    }
  }

  private func asset(on chain: MemoryChain) async throws -> AssetID {
    switch kind {
    case Publications.name: Publications.asset(Self.name)
    case Claims.name: Claims.asset(Self.claim)
    case Accounts.name: Accounts.asset(try await chain["insurance"].account(of: Self.owner))
    default: AssetID(namespace: kind, key: Self.name)
    }
  }

  private func approveTwoClaims(on chain: MemoryChain) async throws {
    try await chain.assessAllowances(2)
    let names = ["460000:C1", "460000:C2"]
    let payees = try zip(1..., names).map {
      try PayeeEntry(claim: $1, name: "N\($0)", account: MemoryChain.account($0))
    }
    for member in ["insurance", "review-1"] {
      try await chain[member].namePayees(payees, .of(member))
    }
    try await chain["review-1"].confirmBasis(ofClaims: names, .of("review-1"))
    for name in names {
      try await chain.step("review", Claims.asset(name), as: "review-1")
      try await chain.step("approve", Claims.asset(name), as: "review-2")
    }
  }

  private func publish(titled title: String, on chain: MemoryChain) async throws {
    let facts = PublicationFacts(.policy, title: title, document: "", from: 20_250_101, until: 0)
    let publisher = chain["insurance"]
    try await publisher.submit(publisher.publish(Self.name, facts, documents: [], by: "staff:H1"))
  }

  private func issue(fen: Int64, by method: String, on chain: MemoryChain) async throws {
    var call = StatementIssue()
    call.draft.name = Self.name
    call.draft.version = method == "update" ? try await version(on: chain) : 0
    call.facts.sort = .finding
    call.facts.recipient = "finance-bureau"
    call.facts.date = 20_251_010
    call.facts.period = 202_509
    call.facts.insurance = "310"
    call.facts.dueMs = chain.clock.nowMs() + 10 * 86_400_000
    call.facts.lines = [
      StatementLine.with {
        $0.item = "deduction"
        $0.count = 1
        $0.fen = fen
      }
    ]
    try await chain["insurance"].submit(Plan(Statements.name, method, call))
  }
}

extension MemoryChain {
  /// Assessed allowances `C1` to `Cn`. Claim n is granted 100 + n yuan.
  func assessAllowances(_ count: Int) async throws {
    try await record(
      Claims.self,
      (1...count).map { n in
        """
        {"name": "460000:C\(n)", "person": "X\(n)", "payee": "Y\(n)", "facts": {"business": \
        "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310", "date": 20251009, \
        "askedFen": \(100 + n)00, "basis": "filing/460000:F\(n)"}}
        """
      })
    for step in ["accept", "assess"] {
      _ = try await self["insurance"].step(
        step, withClaims: (1...count).map { "460000:C\($0)" }, .of("insurance")
      ) { Issue.record("\($0): \($1.sentence)") }
    }
  }

  func openAccount() async throws {
    try await self["insurance"].changeAccount(.open(region: "460100", insurance: "310"))
  }

  func setEnrolment(_ number: String, from day: UInt32) async throws {
    let entry = AccountChange.set(
      (.enrolment, number), region: "460100", from: day, until: 0, scope: "310", institution: "",
      isChosen: false)
    try await self["insurance"].changeAccount(entry)
  }
}

extension Session {
  /// Changes the account of the stories' person, with the member's staff number.
  func changeAccount(_ change: AccountChange, basedOn version: UInt32? = nil) async throws {
    let plan = try await self.change(accountOf: ApprovalStory.owner, change, basedOn: version)
    try await submit(naming(Bureau.staff(identity.member), in: plan))
  }
}
