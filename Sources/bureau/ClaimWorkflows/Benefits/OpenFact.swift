internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

// An open fact stops a claim until its handler gives a reason. The assessment's reason ends with a
// mark for each fact of that moment, so it covers no later one (CL25).

/// A fact of an invoice's stay that speaks against the calculated amount.
package struct OpenFact: Sendable {
  package static let partOfStay: Refusal.Code = Refusal.Code(
    "claim.part_of_stay",
    "the patient's entitlement changes on the named day, within the stay: correct the entry, or "
      + "assess with a --reason and --uncovered or --granted. If it is paid, submit a RECOVERY")
  static let changedInStay: Refusal.Code = Refusal.Code(
    "claim.changed_in_stay",
    "an entry on which the amount depends changes on the named day, within the stay: correct "
      + "it, or give a --reason for the day of discharge or for a typed amount")
  static let aboveSettlement: Refusal.Code = Refusal.Code(
    "claim.above_settlement",
    "the hospital's settlement found only the named yuan eligible: assess with its deductions as "
      + "--uncovered, or give a --reason for more. If it is paid, submit a RECOVERY")
  static let otherGroup: Refusal.Code = Refusal.Code(
    "claim.other_group",
    "the named settlement or invoice and the patient's entries differ on retirement (退休) or "
      + "medical aid: correct the entries with 'account set', or give a --reason")
  static let otherCatalogue: Refusal.Code = Refusal.Code(
    "claim.other_catalogue",
    "the catalogues in force make the named yuan eligible: assess the claim by them, without "
      + "--catalogue, figures or --granted, or give a --reason for another amount")
  static let unreadCondition: Refusal.Code = Refusal.Code(
    "claim.unread_condition",
    "a row of the policy has a word that is no grade or group, and may match nobody: have the "
      + "table exported, corrected and imported again, or check the row and give a --reason")
  static let unmatchedEntry: Refusal.Code = Refusal.Code(
    "claim.unmatched_entry",
    "no row of the policy has the named entry's word: if a row means it, correct the word in the "
      + "entry or the table. Otherwise give a --reason")
  static let abovePolicy: Refusal.Code = Refusal.Code(
    "claim.above_policy",
    "the typed amount is above the named yuan that the policy gives: assess the claim without "
      + "--granted, or give a --reason for more")
  static let otherEnrolment: Refusal.Code = Refusal.Code(
    "claim.other_enrolment",
    "the patient is also enrolled in the named insurance, and the papers state that one: make the "
      + "claim there, end the wrong enrolment with 'account set', or give a --reason")
  static let statedReason: Refusal.Code = Refusal.Code(
    "claim.stated_reason", "the handler went on with the named reason: check it against the papers")

  package let cause: Refusal.Code
  let invoice: String
  let value: String

  init(_ cause: Refusal.Code, _ invoice: String, _ value: String) {
    self.cause = cause
    self.invoice = invoice
    self.value = value
  }

  package var fault: LedgerClientFault { LedgerClientFault(cause, invoice, value) }

  /// Whether it only doubts which row of a policy pays.
  var doubtsRow: Bool {
    [Self.unreadCondition, Self.unmatchedEntry, Self.otherEnrolment].map(\.name)
      .contains(cause.name)
  }

  /// The short digest by which a reason names the fact. It is blinded, as the trail must not show
  /// the patient's entries. A handler without the index key sees none of them.
  fileprivate func mark(in claim: String, under index: BlindIndex?) -> String {
    let blinding = index?.payeeBlinding(ofClaim: claim).hex ?? ""
    return String(Digest(ofLines: [blinding, cause.name, invoice, value]).hex.prefix(8))
  }
}

/// The reasons that handlers gave in the last assessments of some claims.
package struct StatedReasons {
  private static let marksPrefix: String = "; despite "

  private var reasons: [(claim: String, text: String)] = []
  private let indexes: [BlindIndex]

  package init(in claims: [String], _ session: Session) async throws {
    let isKeeper = try await session.member().isKeeper
    indexes = try await isKeeper ? session.ledger.blindIndexes(for: session.identity) : []
    reasons = try await session.ledger.each(of: claims) {
      (claim: $1, text: try await $0.reason(ofAssessment: $1))
    }
  }

  /// The end of a reason that covers some facts.
  func marks(for facts: [OpenFact], in claim: String) -> String {
    let marks = Set(facts.map { $0.mark(in: claim, under: indexes.first) })
    return Self.marksPrefix + marks.sorted().joined(separator: " ")
  }

  /// The handler's reason that covers a fact; `nil` if there is none.
  /// - Parameter needsMark: `false` for an assessment that keeps no calculation.
  package func reason(for fact: OpenFact, needsMark: Bool = true) -> String? {
    for (claim, text) in reasons {
      let end = text.ranges(of: Self.marksPrefix).last?.lowerBound ?? text.endIndex
      let marks = (indexes + [nil]).map { fact.mark(in: claim, under: $0) }
      let isMarked = marks.contains { text[end...].contains($0) }
      let countsUnmarked = !needsMark && !text.hasPrefix(AssessedClaim.reasonPrefix)
      let covers = isMarked || countsUnmarked
      if covers, !text[..<end].allSatisfy(\.isWhitespace) { return String(text[..<end]) }
    }
    return nil
  }
}

extension [OpenFact] {
  /// Each fact, and the handler's reason.
  package func notes(reason: String) -> [LedgerClientFault] {
    isEmpty ? [] : map(\.fault) + [LedgerClientFault(OpenFact.statedReason, "reason", reason)]
  }
}

extension AssessClaim {
  /// Refuses the first fact that the handler has not answered.
  func check(_ facts: [OpenFact]) throws {
    let hasReason = !decision.reason.allSatisfy(\.isWhitespace)
    let deducts = typedFen != nil || typedParts(of: 0).uncoveredFen > 0
    for fact in facts {
      let lacksDeduction = fact.cause.name == OpenFact.partOfStay.name && !deducts
      if !hasReason || lacksDeduction { throw fact.fault }
    }
  }

  /// The claims whose reasons count: a repeated one, and the calculated ones that it corrects.
  func answering(_ history: History) -> [String] {
    let family = history.root.map(history.books.year.family) ?? []
    return (isRepeated ? [claim] : []) + family.filter { !$0.calculation.typed }.map(\.name)
  }

  /// Turns the facts that have a reason on the ledger into notes.
  func closeFacts(of result: inout AssessedClaim, _ history: History, in session: Session)
    async throws
  {
    let claims = answering(history)
    guard !result.openFacts.isEmpty, !claims.isEmpty else { return }
    let stated = try await StatedReasons(in: claims, session)
    var open: [OpenFact] = []
    for fact in result.openFacts {
      // The corrected claim's reason was given for its own eligible amount.
      let before = history.knownBills.first { $0.invoice == fact.invoice }?.eligibleFen ?? .max
      let now = result.calculation.bills.first { $0.invoice == fact.invoice }?.eligibleFen ?? 0
      if isRepeated || now <= before,
        let reason = stated.reason(for: fact, needsMark: stored?.bills.isEmpty != true)
      {
        result.notes += [fact].notes(reason: reason)
      } else {
        open.append(fact)
      }
    }
    result.openFacts = open
  }
}

extension RemoteLedger {
  func reason(ofAssessment claim: String) async throws -> String {
    let event = try await events(of: Claims.asset(claim), since: 0).last {
      $0.operation == "assess"
    }
    return ClaimAssess(stored: event?.details)?.reason ?? ""
  }
}
