import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import Synchronization
import Testing
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Takes an assessed claim to the gate by every way, real and rehearsed.
struct GateTrial {
  enum Effect { case silent, warns, overridable, overridableByName, refuses }
  /// `rowAlone` is a gate without the other rows, so the row must ask for its own facts.
  private enum Way: CaseIterable { case step, command, file, counter, month, rowAlone }

  /// Stands in for the ledger's answer, so that every way finds the claim unchanged.
  private static let passed = LedgerClientFault.node(.protocolViolation(reason: "passed"))

  let nation: Nation
  let bureau: Bureau
  let name: String
  /// The cause of the table's row. Its refusal may have a more exact one.
  let row: String
  var cause: String
  /// A part of the refusal or warning.
  let words: String
  /// The effect of the reviews in a whole month, where the table has another one.
  var inMonth: (first: Effect, last: Effect)?

  /// The claim and its first review are from before the chain's upgrade.
  var upgradesAfterReview = false

  func expect(first: Effect, last: Effect, completion: Effect? = nil) async throws {
    try await expect(first, inMonth?.first, at: .review, as: "review-1")
    try await bureau.step("review", Claims.asset(name), as: "review-1")
    if upgradesAfterReview { try await nation.upgrade() }
    for step in ClaimStep.lastReviews {
      try await expect(last, inMonth?.last, at: step, as: "review-2")
    }
    guard let completion else { return }
    try await bureau.step("decide", Claims.asset(name), as: "review-2")
    try await expect(completion, nil, at: .complete, as: "insurance")
  }

  private func expect(_ alone: Effect, _ inMonth: Effect?, at step: ClaimStep, as member: String)
    async throws
  {
    for way in Way.allCases {
      let effect = way == .month ? inMonth ?? alone : alone
      let isOverridable = [.overridable, .overridableByName].contains(effect)
      for (insists, rehearses) in [(false, true), (true, true), (false, false), (true, false)]
      where !rehearses || [.step, .command, .rowAlone].contains(way) {
        var decision = Decision.of(member)
        decision.despiteDifferences = insists
        if effect == .overridableByName {
          decision.institutions = [PointStory.a, Visit(1).hospital]
        }
        let notes = Mutex("")
        let count = bureau.chain.calls.count
        var session = bureau.chain[member]
        session.notify = { note in notes.withLock { $0 += "\(note)\n" } }
        session.ledger.submitting = { (transaction, submit) async throws(LedgerClientFault) in
          guard transaction.calls.last?.method != step.rawValue else { throw Self.passed }
          return try await submit()
        }
        var (refusal, skipped): (String?, [String]) = (nil, [])
        do {
          let session = rehearses ? session.rehearsing() : session
          guard let plan = try await take(step, way, decision, in: session) else { continue }
          skipped = plan.skipped
        } catch  where error as? LedgerClientFault != Self.passed {
          refusal = "\(error)"
          let code = (error as? Objection)?.cause ?? (error as? LedgerClientFault)?.refusalCode
          #expect(code == cause || [.file, .month].contains(way), "\(error)")
        } catch {}
        let said = notes.withLock { $0 } + (refusal ?? "")
        let label: Comment = "\(step) by \(way), insists \(insists), dry \(rehearses): \(said)"
        let written = Set(bureau.chain.calls.dropFirst(count).map(\.call.method))
        #expect(written.isSubset(of: rehearses ? [] : ["use"]), label)
        #expect(rehearses || skipped.isEmpty, label)
        guard !skipped.contains(cause) else { continue }
        #expect(
          (refusal != nil) == (effect == .refuses || isOverridable && !insists), label)
        #expect(said.contains(words) == (effect != .silent), label)
      }
    }
  }

  /// - Returns: `nil` if the way has no such step. A way that submits by itself throws.
  private func take(_ step: ClaimStep, _ way: Way, _ decision: Decision, in session: Session)
    async throws -> Plan?
  {
    let claim = try #require(try bureau.claim(name))
    switch (way, step) {
    case (.step, _):
      return try await Claims.plan(step.rawValue, with: name, claim, decision, in: session)
    case (.command, .approve): return try await session.approve(claim: name, decision)
    case (.command, .decide): return try await session.decide(claim: name, decision)
    case (.file, _):
      let count = try await session.step(step.rawValue, withClaims: [name], decision) { _, _ in }
      throw Objection("\(count) refused")
    case (.counter, .review):
      let intake = nation.desk("\(bureau.chain.name)/insurance").context.intake(at: 0, in: session)
      try await Counter(intake, claim: name, by: decision.person ?? "")
        .review(confirming: nil, reason: nil, basedOn: nil)
      throw Objection("no review was submitted")
    case (.month, _):
      guard claim.facts.isMonthly, let step = WholeMonth.Step(rawValue: step.rawValue) else {
        return nil
      }
      let logged = try bureau.month(Int(claim.facts.period % 100), as: "insurance")
      // The month shows its warnings after its submission, which here has no effect.
      var session = session
      session.ledger.submitting = { (_, _) async throws(LedgerClientFault) in [] }
      var month = WholeMonth(logged.first, in: session)
      month.log = logged.log
      let report = try await month.decide(
        step, decision, despiteDifferences: decision.despiteDifferences, totalFen: nil)
      let row = try #require(report.rows.first { $0.claimName == name })
      if let refusal = row.refusal { throw Objection(refusal) }
      throw Self.passed
    case (.rowAlone, _):
      var gate = try await ClaimGate(step, decision, claims: [(name, claim)], in: session)
      gate.rows.removeAll { $0.cause != row }
      let verdict = try await gate.verdict(on: claim, named: name)
      for warning in verdict.warnings { session.notify(warning.text) }
      return try verdict.plan.get()
    default: return nil
    }
  }
}
