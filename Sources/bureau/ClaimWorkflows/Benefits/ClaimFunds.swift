package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// The funds of a person's claim, which its items take to the batch and the budgets (CL26).
package struct ClaimFunds {
  static let otherFunds: Refusal.Code = Refusal.Code(
    "claim.other_funds",
    "the claim's budget items do not show the named yuan of 统筹, 大病 and 救助: return it, and assess "
      + "it again without --item, or type the amount with its items. 'claim correct' assesses a "
      + "returned correction")
  static let allPooled: Refusal.Code = Refusal.Code(
    "claim.all_pooled",
    "the stay's typed yuan all count as 统筹: if they include 大病 or 救助, assess it with --policy or "
      + "--item")

  /// Budget items that name other amounts of the funds, or no fund although several are involved.
  package struct Mismatch {
    package let fault: LedgerClientFault
    /// Whether the claim may pass: money only comes back, and its items name no fund.
    package let isTolerated: Bool
  }

  /// The claim, with its assessment and set-offs.
  package let claim: ClaimState
  package let calculation: ClaimCalculation
  package let session: Session

  package init(claim: ClaimState, calculation: ClaimCalculation, session: Session) {
    self.claim = claim
    self.calculation = calculation
    self.session = session
  }

  /// The money that each fund pays, or gets back.
  ///
  /// With a calculation it is each fund's grant, less the debts that the fund holds and the claim
  /// sets off. Without one, a RECOVERY goes back to the funds that hold the corrected claim's
  /// money. Any other claim follows its items, or else the payment or claim on which it rests.
  /// - Returns: `nil` if only the claim's own items can tell.
  func moved() async throws -> ClaimAmounts? {
    let facts = claim.facts
    let stated = facts.assessment.items.funds
    guard facts.institution.isEmpty else { return nil }
    guard calculation.bills.isEmpty else {
      let covered = calculation.granted
      guard !claim.setOffs.isEmpty, var year = try await year(of: claim.setOffs.map(\.claim)) else {
        return covered.scaled(to: claim.grantedFen)
      }
      let left = claim.setOffs.reduce(covered) { left, debt in
        left - year.takeBack(debt.fen, from: debt.claim, preferring: left)
      }
      return left.making(claim.grantedFen)
    }
    if let asset = facts.basisPayment {
      let payment = try await FundPaymentState(stored: session.visible([asset]).values.first?.value)
      return stated ?? payment?.facts.items.funds?.scaled(to: claim.grantedFen)
    }
    guard facts.business == .recovery, !facts.corrects.isEmpty,
      var year = try await year(of: [facts.corrects])
    else {
      if let stated { return stated }
      return try await session.funds(ofClaim: facts.corrects)?.scaled(to: claim.grantedFen)
    }
    let fen = -claim.grantedFen
    let wanted = stated?.negated ?? year.owing(facts.corrects).scaled(to: fen)
    return year.takeBack(fen, from: facts.corrects, preferring: wanted).making(fen).negated
  }

  /// Compares the claim's budget items with the money that each fund pays or gets back.
  /// - Returns: `nil` if they agree.
  package func mismatch() async throws -> Mismatch? {
    guard let moved = try await moved() else { return nil }
    let stated = claim.facts.assessment.items.funds
    let agrees = stated.map { $0 == moved } ?? moved.isPooled
    guard !agrees else { return nil }
    let yuan = moved.parts.map { "\(Fen(rawValue: $0))" }.joined(separator: " + ")
    return Mismatch(
      fault: LedgerClientFault(Self.otherFunds, "funds", yuan),
      isTolerated: stated == nil && claim.grantedFen <= 0)
  }

  /// The patient's year with some claims; `nil` if they have no invoices or hide their patient.
  private func year(of claims: [String]) async throws -> PersonYear? {
    let values = try await session.visible(claims.map(Claims.asset)).values.filter {
      $0.patient != nil && ClaimState(own: $0.value)?.facts.invoices.isEmpty == false
    }
    guard !values.isEmpty else { return nil }
    var first = UInt32.max
    for value in values {
      first = min(first, try await session.firstYear(ofFamily: value.asset.key))
    }
    var books = try await PatientBooks(of: values.flatMap(\.patientTags), on: session.ledger)
    try await books.readYears(from: first, in: session)
    return books.year
  }
}

extension Session {
  /// The funds that a claim has paid; `nil` if it names none.
  func funds(ofClaim name: String) async throws -> ClaimAmounts? {
    guard !name.isEmpty, let value = try await visible([Claims.asset(name)]).values.first else {
      return nil
    }
    return value.calculation.bills.isEmpty
      ? ClaimState(stored: value.value)?.facts.assessment.items.funds : value.calculation.granted
  }
}

extension ClaimCalculation {
  package var granted: ClaimAmounts { bills.map(\.granted).reduce(ClaimAmounts(), +) }
}

extension ClaimAmounts {
  package var isPooled: Bool { seriousFen == 0 && aidFen == 0 }
  var negated: ClaimAmounts { ClaimAmounts() - self }

  /// These amounts, with the pooled fund changed so that they add up to `fen`.
  package func making(_ fen: Int64) -> ClaimAmounts { self + ClaimAmounts([fen - self.fen]) }

  /// Another amount in the same proportions; pooled if there are none.
  func scaled(to fen: Int64) -> ClaimAmounts {
    fen == self.fen ? self : ClaimAmounts(fen.apportioned(by: parts) ?? [fen])
  }

  /// These amounts, each between 0 and its limit.
  func within(_ limits: ClaimAmounts) -> ClaimAmounts {
    ClaimAmounts(zip(parts, limits.parts).map { max(0, min($0, $1)) })
  }

  /// The budget items. Pooled money has the item of its business, and needs no line if it is alone.
  /// - Parameter covered: The funds before any set-off. Each keeps its line.
  package func items(of business: ClaimFacts.Business, covering covered: ClaimAmounts)
    -> [StatementLine]
  {
    guard !isPooled || !covered.isPooled else { return [] }
    return parts.indices.filter { parts[$0] != 0 || covered.parts[$0] != 0 }.map {
      StatementLine($0 == 0 ? "\(business)" : "\(Self.funds[$0])", fen: parts[$0])
    }
  }
}

extension [StatementLine] {
  /// The items `serious` and `aid`, and all others as pooled; `nil` if it has neither.
  package var funds: ClaimAmounts? {
    let further = ClaimAmounts.funds.dropFirst().map { fund in filter { $0.item == "\(fund)" } }
    return further.allSatisfy(\.isEmpty) ? nil : ClaimAmounts([0] + further.map(\.fen)).making(fen)
  }
}
