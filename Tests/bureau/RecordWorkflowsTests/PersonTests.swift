import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// One person with two keys is not four eyes.
@Suite(.enabled(if: TestRules.reach(3)))
struct PersonTests {
  /// Work that a second person completes.
  enum Work: CaseIterable, Sendable {
    case pair, recordedPair, entry, move, rule, ruleItem, level, consent
    case payee, basis, review, decision, annulment, override, reconciliation, correction
  }

  /// Takes the second step with another key, as an operator.
  private typealias Second = (String?) async throws -> Void

  private static let first = "staff:A7"
  private static let owner = AccountOwner.person(MemoryChain.patient)

  @Test("The second step needs another staff number, whatever its case", arguments: Work.allCases)
  func secondPerson(work: Work) async throws {
    let second = try await begin(work, on: chain(rules: TestRules.atLeast(3), [.staff]))
    #expect(try await refusal { try await second("staff:a7") }?.hasSuffix(".same_staff") == true)
    #expect(try await refusal { try await second("staff:A7 ") }?.hasSuffix(".same_staff") == true)
    for nobody in [nil, "window", "staff:"] {
      #expect(try await refusal { try await second(nobody) } == "record.no_staff")
    }
    try await second("staff:B8")
  }

  @Test("Version 2 takes the same person", arguments: Work.allCases)
  func formerly(work: Work) async throws {
    let second = try await begin(work, on: chain(rules: 2))
    #expect(try await refusal { try await second("staff:a7") } == nil)
  }

  @Test("Without the safeguard a step needs no number", arguments: [Work.pair, .entry, .review])
  func unnumbered(work: Work) async throws {
    let second = try await begin(work, on: chain(rules: TestRules.atLeast(3)))
    #expect(try await refusal { try await second(Self.first) }?.hasSuffix(".same_staff") == true)
    try await second(nil)
  }

  @Test("An account forgets a proposer with the decision, so colleagues can change places")
  func otherEntry() async throws {
    let chain = try chain(rules: TestRules.atLeast(3))
    try await begin(.entry, on: chain)("staff:B8")
    try await change(Self.enrolment("E3", in: "390"), on: chain["insurance"], by: "staff:B8")
    let confirm = AccountChange.confirm((.enrolment, "E3"), reason: "")
    try await change(confirm, on: chain["review-1"], by: Self.first)
    #expect(try chain.records(AccountState.self, Accounts.name).map(\.1.head.persons) == [[]])
  }

  @Test("Earlier rules do not know the operator of an entry", arguments: [1, 2] as [UInt64])
  func earlierArguments(rules: UInt64) async throws {
    let reviewer = try chain(rules: rules)["review-1"]
    let plan = AccountMethods.confirmStanding { $0.operator = Self.first }
    #expect(try await refusal { try await reviewer.submit(plan) } == "contract.malformed_arguments")
  }

  private func chain(rules: UInt64, _ safeguards: [Safeguard] = []) throws -> MemoryChain {
    var participants = try MemoryChain.fund()
    try participants.add("publisher-2", of: "insurance-bureau", roles: ["publisher"])
    return try MemoryChain("test-chain", of: participants, rules: rules, safeguards: safeguards)
  }

  private func begin(_ work: Work, on chain: MemoryChain) async throws -> Second {
    switch work {
    case .pair, .recordedPair: try await pair(work, on: chain)
    case .entry, .move: try await entry(work, on: chain)
    case .rule, .ruleItem: try await rule(work, on: chain)
    case .level, .consent: try await consent(work, on: chain)
    case .payee, .basis, .review, .decision, .annulment: try await claim(work, on: chain)
    case .override, .reconciliation, .correction: try await batch(work, on: chain)
    }
  }

  private func pair(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (settler, reviewer, name) = (chain["insurance"], chain["review-2"], "460000:S1")
    let (recorder, proposer) = work == .pair ? ("", Self.first) : (Self.first, "staff:C9")
    try await chain.recordInvoice()
    // The invoice states a share of 161.09 yuan.
    try await record(
      Settlements.self, by: recorder, on: chain,
      """
      {"name": "\(name)", "person": "\(MemoryChain.patient)", "facts": {"carePlace": "460000", \
      "enrolmentPlace": "460100", "institution": "H1", "institutionName": "医院", \
      "insurance": "310", "date": 20250906, "totalFen": 29290, "pooledFen": 29290, \
      "invoice": "\(MemoryChain.invoiceAsset.key)"}}
      """)
    try await settler.submit(
      settler.decide(.accept, settlement: name, invoice: nil, Decision(by: proposer)))
    return {
      try await reviewer.submit(
        reviewer.confirm(.accept, settlement: name, invoice: nil, Decision(by: $0)))
    }
  }

  private static func enrolment(_ number: String, in insurance: String = "310") -> AccountChange {
    .set(
      (.enrolment, number), region: "460000", from: 20_250_101, until: 0, scope: insurance,
      institution: "", isChosen: false)
  }

  private func change(_ change: AccountChange, on session: Session, by person: String?) async throws
  {
    try await session.submit(
      session.naming(person, in: session.change(accountOf: Self.owner, change)))
  }

  private func entry(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (handler, reviewer) = (chain["insurance"], chain["review-1"])
    let confirm = AccountChange.confirm((.enrolment, "E1"), reason: "")
    try await change(.open(region: "460000", insurance: "310"), on: handler, by: nil)
    try await change(Self.enrolment("E1"), on: handler, by: Self.first)
    guard work == .move else { return { try await change(confirm, on: reviewer, by: $0) } }
    try await change(confirm, on: reviewer, by: "staff:C9")
    try await change(Self.enrolment("E2"), on: handler, by: Self.first)
    return { try await change(.move(toEnrolment: "E2"), on: reviewer, by: $0) }
  }

  private func rule(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (publisher, name) = (chain["insurance"], "460000:R1")
    let facts = PublicationFacts(.rule, title: "规则", document: "", from: 20_250_101, until: 0)
    try await publisher.submit(
      publisher.publish(name, facts, documents: [], by: work == .rule ? Self.first : ""))
    if work == .ruleItem {
      var term = PublicationTerm()
      term.fromDate = 20_250_101
      term.threshold.most = 100
      try await publisher.submit(
        publisher.naming(Self.first, in: publisher.set(term, for: "A", in: name)))
    }
    return { try await step("approve", Publications.asset(name), chain["publisher-2"], by: $0) }
  }

  private func consent(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (bank, number) = (chain["bank"], String(repeating: "a", count: 32))
    var facts = AuthorisationFacts(
      kinds: ["archive"], records: [], from: 20_250_101, until: 0, purpose: "理赔",
      expiresMs: chain.clock.timeMs(inSeconds: 86_400), uses: 0, outlet: .counter,
      custodian: "insurance-bureau")
    facts.levels = work == .level ? 2 : 1
    // The bank's number A7 is another person than the bureau's.
    let request = try await bank.requestConsent(number, facts, code: nil, namesOutlet: false)
    try await bank.submit(bank.naming(Self.first, in: request))
    let approve = AuthorisationMethods.approve { $0.name = number }
    try await chain["review-1"].submit(chain["review-1"].naming(Self.first, in: approve))
    let next = work == .level ? approve : AuthorisationMethods.accept { $0.name = number }
    return { try await chain["review-2"].submit(chain["review-2"].naming($0, in: next)) }
  }

  /// An allowance of 101 yuan, which the first person has assessed.
  private func claim(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (handler, other, asset) = (chain["insurance"], chain["review-1"], Claims.asset("460000:C1"))
    try await record(
      Claims.self, by: Self.first, on: chain,
      """
      {"name": "\(asset.key)", "person": "X1", "facts": {"business": "ALLOWANCE", "agency": \
      "insurance-bureau", "insurance": "310", "date": 20251009, "askedFen": 10100, \
      "basis": "filing/460000:F1"}}
      """)
    try await step("accept", asset, handler, by: Self.first)
    try await handler.submit(AssessClaim(asset.key).prepare(in: handler).plan)
    switch work {
    case .payee:
      let entry = try PayeeEntry(claim: asset.key, name: "N1", account: MemoryChain.account(1))
      try await handler.namePayees([entry], Decision(by: Self.first))
      return {
        try await other.submit(other.namePayee(entry, Decision(by: $0), replaces: false).plan)
      }
    case .basis: return { try await step("confirmBasis", asset, other, by: $0) }
    case .annulment: return { try await step("annulReview", asset, other, by: $0) }
    case .decision:
      try await step("review", asset, other, by: "staff:C9")
      return { try await step("decide", asset, chain["review-2"], by: $0) }
    default: return { try await step("review", asset, other, by: $0) }
    }
  }

  private func batch(_ work: Work, on chain: MemoryChain) async throws -> Second {
    let (treasurer, other, name) = (chain["treasurer"], chain["treasurer-2"], "460000:B1")
    try await claim(.review, on: chain)("staff:C9")
    try await step("approve", Claims.asset("460000:C1"), chain["review-2"], by: "staff:D1")
    try await chain.generate("B1", [MemoryChain.row(1)])
    if work == .override {
      try await chain["review-1"].override(["P1"], of: name, Decision(by: Self.first))
      return { try await treasurer.override(["P1"], of: name, Decision(by: $0)) }
    }
    try await step("accept", Funds.asset(name), treasurer, by: nil)
    for (number, step) in zip(1..., ["review", "recheck", "approve"]) {
      try await self.step(
        step, Funds.asset(name), chain["review-\(number)"], by: "staff:R\(number)")
    }
    try await step("order", Funds.asset(name), treasurer, by: Self.first)
    var paid = FundResult()
    (paid.payment, paid.status, paid.amountFen) = ("460000:P1", .paid, 10_100)
    try await chain["bank"].submit(FundMethods.report { ($0.record, $0.results) = (name, [paid]) })
    guard work == .correction else {
      return {
        try await other.submit(
          other.reconcile(batch: name, paid: (1, 10_100), unpaid: (0, 0), Decision(by: $0)))
      }
    }
    return {
      try await other.submit(
        other.correct((paid.payment, .bounced, "E1", ""), in: name, Decision(by: $0)))
    }
  }

  private func step(_ method: String, _ asset: AssetID, _ session: Session, by person: String?)
    async throws
  {
    let head = try await session.ledger.existingRecord(asset).record.head
    try await session.submit(session.step(method, with: asset, head, Decision(by: person)))
  }

  private func record<Kind: RecordDomain>(
    _ kind: Kind.Type, by person: String, on chain: MemoryChain, _ line: String
  ) async throws {
    let submitter = try await RecordSubmitter<Kind>(
      chain.ledger, as: chain["insurance"].identity, owner: nil, person: person, updates: false)
    let record = try RecordLine<Kind>(Array(line.utf8)).record { _ in [] }
    try #require(try await submitter.submit([record]).compactMap { $0?.code } == [])
  }
}
