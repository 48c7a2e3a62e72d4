internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import Wording

extension ClaimGate {
  /// One check of the gate's table.
  struct Row: Sendable {
    typealias Check = @Sendable (inout Candidate) async throws -> [(any GateFinding)?]

    /// The code of the row's findings, unless a finding has a more exact one.
    let cause: String
    /// The rule's number in docs/spec.
    let rule: String
    let steps: [ClaimStep]
    let effect: Effect
    let files: Files
    /// Asks the candidate for the facts that it needs, and gives its findings. It throws only if
    /// those facts cannot be had, and that stops the claim.
    let check: Check

    init(
      _ cause: String, _ rule: String, at steps: [ClaimStep], _ effect: Effect,
      files: Files = .unused, check: @escaping Check
    ) {
      self.cause = cause
      self.rule = rule
      self.steps = steps
      self.effect = effect
      self.files = files
      self.check = check
    }
  }

  /// The effect of a row's findings. Where a finding does not refuse the step, it is a warning.
  enum Effect {
    case refuses
    /// The first review only warns.
    case refusesLastReview
    /// Only `approve` and `complete` are refused.
    case refusesApproval
    /// A single claim only gets a warning.
    case refusesWholeMonth
    /// The last review is refused, unless the reviewer passes it despite differences.
    case overridable
    /// The same, where the reviewer also names the institution and gives a reason.
    case overridableByName
    case warns

    func isOverridden(by decision: Decision, for institution: String) -> Bool {
      guard self == .overridableByName else {
        return self == .overridable && decision.despiteDifferences
      }
      return decision.despiteDifferences && decision.institutions.contains(institution)
        && !decision.reason.allSatisfy(\.isWhitespace)
    }

    /// Whether a finding refuses this step, if the reviewer does not override it.
    func refuses(_ step: ClaimStep, isWholeMonth: Bool) -> Bool {
      switch self {
      case .refuses: true
      case .refusesLastReview, .overridable, .overridableByName: step != .review
      case .refusesApproval: step.isApproval
      case .refusesWholeMonth: isWholeMonth
      case .warns: false
      }
    }
  }

  /// A row's use of encrypted files. A dry run opens none, and names each row that would have.
  enum Files {
    case unused
    /// A dry run makes the check on the ledger's values alone.
    case used
    /// A dry run skips the check.
    case needed
    /// The check needs an institution's case tables, so a dry run skips it.
    case caseTables
    /// The check opens an institution's settlements, so a dry run skips it.
    case settlements

    /// Whether the real step opens files for this claim.
    func areOpened(for claim: ClaimState, at step: ClaimStep) -> Bool {
      switch self {
      case .unused: false
      case .used, .needed: step != .complete && claim.hasVisits
      case .caseTables: claim.facts.needsDueCheck
      case .settlements: claim.facts.isMonthly || claim.facts.business == .clearing
      }
    }
  }
}

/// A check's finding: a sentence, or a refusal with a code of its own.
protocol GateFinding: Sendable {
  var text: Words { get }
  /// The error with which the finding refuses a step.
  func refusal(cause: String) -> any Error
}

extension Words: GateFinding {
  var text: Words { self }

  func refusal(cause: String) -> any Error { Objection(self, cause: cause) }
}

extension Objection: GateFinding {
  var text: Words { reason }

  func refusal(cause: String) -> any Error { self }
}

extension LedgerClientFault: GateFinding {
  var text: Words {
    guard case .refused(let code, let field, let value, let remedy) = self else { return "\(self)" }
    return .refusal(code, field, value, remedy)
  }

  func refusal(cause: String) -> any Error { self }
}
