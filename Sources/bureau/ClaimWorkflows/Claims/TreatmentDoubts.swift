internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// An unknown verdict stops a claim until its handler gives a reason. The assessment's reason ends
// with a mark for each rival that the handler was shown, so it covers no later one.

/// A record that cannot be told apart from an invoice of a claim.
package struct TreatmentDoubt: Sendable {
  let invoice: String
  let rival: AssetID
  let isOfPaper: Bool
  /// The invoices whose files might tell, and which this member cannot open.
  var closed: [InvoiceState] = []

  package var fault: LedgerClientFault {
    LedgerClientFault(
      isOfPaper ? BenefitCause.likePaper : BenefitCause.likeInvoice, invoice, "\(rival)")
  }

  /// The rival's mark in an assessment's reason. It is blinded, as the trail must not show that two
  /// records are one person's.
  fileprivate func mark(in claim: String, under index: BlindIndex) -> String {
    String(Digest(ofLines: [index.payeeBlinding(ofClaim: claim).hex, "\(rival)"]).hex.prefix(8))
  }
}

extension [TreatmentDoubt] {
  /// The reason by which an assessment goes on. A remark on the amount or on a correction lifts no
  /// doubt, as its writer may never have seen the rival.
  /// - Parameter typed: The reason for a typed amount, which serves for papers too.
  @discardableResult
  package func check(distinct: String, typed: String? = nil) throws -> String {
    guard distinct.allSatisfy(\.isWhitespace) else { return distinct }
    let isTyped = typed?.allSatisfy(\.isWhitespace) == false
    if let doubt = first(where: { !$0.isOfPaper || !isTyped }) { throw doubt.fault }
    return typed ?? ""
  }

  /// The reason beside each rival.
  func notes(reason: String) -> [LedgerClientFault] {
    Set(map { "\($0.rival)" }).sorted().map {
      LedgerClientFault(BenefitCause.statedDistinct, $0, reason)
    }
  }
}

extension Session {
  private static let marksPrefix: String = "; distinct "

  /// The handler's remark and reason as the assessment keeps them.
  func reason(
    _ reason: String, after remark: String, covering doubts: [TreatmentDoubt], in claim: String
  ) async throws
    -> String
  {
    guard !doubts.isEmpty else { return remark }
    let reason = remark.isEmpty || remark == reason ? reason : "\(remark); \(reason)"
    let index = try await ledger.blindIndex(for: identity)
    let marks = Set(doubts.map { $0.mark(in: claim, under: index) }).sorted()
    let kept = reason + Self.marksPrefix + marks.joined(separator: " ")
    guard case let excess = kept.utf8.count - Records.Limit.reasonBytes, excess > 0 else {
      return kept
    }
    throw Objection(
      "distinct is \(reason.utf8.count) bytes long: shorten it by \(excess) bytes",
      cause: "record.malformed")
  }

  /// Completes an assessment whose figures a program gave: it covers the doubts by its reason, and
  /// lets reviewers read the compared files.
  package func comparing(assessment plan: Plan, distinct: String, by person: String?) async throws
    -> Plan
  {
    guard var call = ClaimAssess(stored: plan.calls.first?.arguments),
      let claim = try await ledger.record(Claims.asset(call.record)).record as? ClaimState
    else { return plan }
    guard !claim.facts.invoices.isEmpty else {
      call.reason = try await reason(distinct, after: call.reason, forTwinsOf: claim.facts)
      return ClaimMethods.assess { $0 = call }
    }
    let found = try await replacements(
      by: claim.facts, named: call.record, by: person, isAssessing: true)
    let doubts = found.doubts(billed: call.calculation.bills)
    call.reason = try await reason(
      doubts.check(distinct: distinct, typed: call.reason), after: call.reason, covering: doubts,
      in: call.record)
    var plan = ClaimMethods.assess { $0 = call }
    plan.forReviewers = claim.forReviewers(beside: found.forReviewers)
    return plan
  }

  /// The handler's reason for a dry run, which opens no file and so finds no rival.
  package func statedReason(in claim: String) async throws -> [LedgerClientFault] {
    let asset = Claims.asset(claim)
    let storedReason = try await ledger.reason(ofAssessment: claim)
    return storedReason.ranges(of: Self.marksPrefix).suffix(1).map {
      LedgerClientFault(
        BenefitCause.statedDistinct, "\(asset)", String(storedReason[..<$0.lowerBound]))
    }
  }

  /// The handler's reason beside each rival, for a reviewer.
  /// - Throws: A doubt that the reason does not cover, or `claim.not_compared`.
  func reasons(for found: Replacements, in claim: String) async throws -> [LedgerClientFault] {
    let doubts = found.doubts(billed: found.bills)
    var closed = doubts.flatMap(\.closed)
    if !found.closed.isEmpty || !found.isKeeper {
      try await requireKeeper()
      closed += found.closed
    }
    guard !doubts.isEmpty || !closed.isEmpty else { return [] }
    let event = try await ledger.events(of: Claims.asset(claim), since: 0).last {
      $0.operation == "assess"
    }
    func notCompared(_ invoice: InvoiceState) -> LedgerClientFault {
      LedgerClientFault(BenefitCause.notCompared, "invoice", invoice.asset.key)
    }
    // No reason stands in for a file that the handler could have shown.
    if let withheld = closed.first(where: { $0.head.owner == event?.actor }) {
      throw notCompared(withheld)
    }
    let storedReason = ClaimAssess(stored: event?.details)?.reason ?? ""
    let end = storedReason.ranges(of: Self.marksPrefix).last?.lowerBound ?? storedReason.endIndex
    let reason = String(storedReason[..<end])
    let marks = storedReason[end...]
    let indexes = try await ledger.blindIndexes(for: identity)
    for doubt in doubts
    where !indexes.contains(where: { marks.contains(doubt.mark(in: claim, under: $0)) }) {
      throw doubt.closed.first.map(notCompared) ?? doubt.fault
    }
    try doubts.check(distinct: reason)
    return doubts.notes(reason: reason)
  }
}
