internal import BuiltinContracts
internal import Documents
package import LedgerModel
package import Wording

/// A step by which a second person vouches for figures without naming what they saw. It is signed
/// only after that person has answered yes.
///
/// - Source: docs/spec/25-records.md, rule J20.
package struct Approval: Sendable {
  /// Steps of a second person that their contract does not declare as such.
  private static let undeclared: Set<String> = ["statement.confirm", "claim.confirmBasis"]
  /// Steps of a second person that vouch for no figure: two end a record, and nothing can change
  /// the request for a consent.
  private static let withoutFigures: Set<String> = [
    "claim.annulReview", "archive.revoke", "authorisation.approve",
  ]
  /// The steps that need an approval, as CONTRACT.METHOD. A new step that needs another member is
  /// among them.
  package static let steps: Set<String> = Set(
    BuiltinContracts.all.flatMap { contract in
      contract.methods.filter { $0.transition?.needsAnother == true }
        .map { "\(contract.name).\($0.name)" }
    }
  ).union(undeclared).subtracting(withoutFigures)

  /// The question that follows the figures.
  package let question: Words
  /// The refusal for a caller who cannot be asked.
  package let refusal: Objection
  /// Throws if the figures have changed since they were shown. A call with a version needs none.
  var compare: @Sendable () async throws -> Void = {}

  package init(
    question: Words, refusal: Objection, compare: @escaping @Sendable () async throws -> Void = {}
  ) {
    self.question = question
    self.refusal = refusal
    self.compare = compare
  }

  package static func noVersion(of subject: String, shownBy command: String) -> Objection {
    Objection(
      "approval.no_version: this step needs the version of \(subject) that you checked: look at "
        + "'yilian \(command)', and give its version as --based-on, or at a desk as 'version'")
  }
}

extension Approval {
  /// - Returns: `nil` if the step vouches for nothing, or the decision says what it is based on.
  init?(_ method: String, of record: AssetID, version: UInt32, _ decision: Decision) {
    guard decision.basedOn == nil, !decision.isChecked else { return nil }
    let contract = record.contract
    guard Self.steps.contains("\(contract).\(method)") else { return nil }
    question = "Take the step '\(method)' with version \(version) of \(record.key)?"
    refusal = Self.noVersion(of: record.key, shownBy: "\(contract) show \(record.key)")
  }
}

extension Session {
  /// Whether a person will be asked about a decision, and must be shown its figures first.
  package func asks(about decision: Decision) -> Bool {
    ask != nil && dryRun == nil && decision.basedOn == nil && !decision.isChecked
  }

  /// Refuses a step that could not be signed, before its workflow opens any file for it.
  package func requireVersion(for method: String, with record: AssetID, _ decision: Decision) throws
  {
    guard ask == nil, dryRun == nil,
      let approval = Approval(method, of: record, version: 0, decision)
    else { return }
    throw approval.refusal
  }

  /// Asks the person, and compares the figures again after the answer.
  func obtain(_ approval: Approval) async throws {
    guard let ask else { throw approval.refusal }
    guard try await ask(approval.question) else {
      throw Objection("approval.declined: the answer was not yes, so the step is not taken")
    }
    try await approval.compare()
  }

  /// Makes sure that the person has checked the amounts of many claims. The caller's steps must
  /// name the versions from which it took these amounts.
  /// - Returns: The decision with which the steps are taken.
  package func checkTotal(
    of claims: [(name: String, fen: Int64)], for step: String, _ decision: Decision
  )
    async throws -> Decision
  {
    let total = Fen(rawValue: claims.reduce(0) { $0 &+ $1.fen })
    var checked = decision
    checked.isChecked = true
    guard !claims.isEmpty, !decision.isChecked else { return checked }
    if let stated = decision.totalFen.map(Fen.init(rawValue:)) {
      guard stated != total else { return checked }
      throw Objection(
        "approval.other_total: \(claims.count) claims for \(total) yuan wait for this step, not "
          + "for \(stated): look at them again")
    }
    for claim in claims { notify("\(claim.name): \(Fen(rawValue: claim.fen)) yuan") }
    notify("in all: \(claims.count) claims for \(total) yuan")
    let refusal = Objection(
      "approval.no_total: this step needs the sum of the claims that you checked: look at their "
        + "list, or at 'yilian month show', and give the sum as --total, or at a desk as 'totalFen'"
    )
    try await obtain(
      Approval(question: "Take the step '\(step)' with these claims?", refusal: refusal))
    return checked
  }
}
