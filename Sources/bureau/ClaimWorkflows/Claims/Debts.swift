package import BuiltinContracts
package import ChainWorkflows
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

extension ClaimWriteOff: Explained {}

/// Money that the fund paid too much, and has not got back (欠款).
package struct Debt: Encodable, Sendable {
  /// The claim that owes; empty for an institution's or a province's month.
  package let claim: String
  /// The institution that owes; empty for a person's claim.
  package let institution: String
  package let insurance: String
  /// The fund that is owed; `nil` for the pooled fund.
  package let fund: String?
  package let period: UInt32
  package let fen: Int64
  /// A write-off that waits for a reviewer; 0 if there is none.
  package let proposedFen: Int64
  /// The part that approved RECOVERY claims of the claim are collecting.
  package var recoveringFen: Int64 = 0
  /// The records that made it, as `KIND/NAME`.
  package let causes: [String]
}

extension Debt {
  /// An institution's negative balance that no claim of its own shows (PT9).
  package init(balanceOf debtor: Debtor, in period: UInt32, fen: Int64, causes: [String]) {
    self.init(
      claim: "", institution: debtor.institution, insurance: debtor.facts.insurance,
      fund: debtor.facts.fund.furtherName, period: period, fen: fen, proposedFen: 0, causes: causes)
  }
}

extension RemoteLedger {
  /// Each claim and debtor that ever was stopped or in debt. Older rules keep no such list.
  package func debtList() async throws -> [AssetID] {
    guard try await standing().settings.has(.debts) else { return [] }
    return try await listed(in: [ClaimContract.debtList]).compactMap(AssetID.init(named:))
  }

  /// The open debts, proven to be complete: those of claims, then those of months.
  /// - Parameters:
  ///   - agency: Selects the debts to the agencies that this organisation speaks for.
  ///   - thisMonth: The present month, to look also for provinces' debts that older rules left.
  package func debts(of agency: String, in thisMonth: LedgerMonth = LedgerMonth(0)) async throws
    -> [Debt]
  {
    let registers = try await standing().registers
    let unlisted = try await unlistedClaims(of: registers.otherProvinces, upTo: thisMonth.year)
    var seen: Set<AssetID> = []
    let listed = try await
      (debtList() + unlisted.flatMap { [Claims.asset($0), $1.facts.debtEntry] })
      .filter { seen.insert($0).inserted }
    let claims = try await owingClaims(among: listed)
      .filter { registers.speaks(agency, for: $1.facts.agency) }
    let debtors = listed.compactMap(Debtor.init).filter { $0.isOf(agency, registers) ?? true }
    let institutionMonths = try await months(owedBy: debtors.filter { !$0.isProvince })
    let provinceMonths = try await months(
      owedBy: debtors.filter(\.isProvince), before: thisMonth.number)
    let overpaidMonths = (institutionMonths + provinceMonths).filter { $0.month.excessFen > 0 }
    var recovering: [String: Int64] = [:]
    for (name, claim) in claims { recovering[name] = try await recoveringFen(of: claim) }
    return claims.map { name, claim in
      Debt(
        claim: name, institution: claim.facts.institution, insurance: claim.facts.insurance,
        fund: claim.facts.fund.furtherName, period: claim.facts.period, fen: claim.owedFen,
        proposedFen: claim.waitingWriteOffFen,
        recoveringFen: recovering[name] ?? 0,
        causes: claim.debt.causes + claim.overpaid.map { "\(Payments.asset($0))" })
    }
      + overpaidMonths.map { month, _ in
        Debt(
          claim: "", institution: month.institution, insurance: month.insurance,
          fund: month.facts.fund.furtherName, period: month.period, fen: month.excessFen,
          proposedFen: 0, causes: [])
      }
  }

  /// The part of a claim's debt that approved RECOVERY claims are collecting.
  ///
  /// It is the approved and unpaid amount of those that correct the claim, plus the unpaid ones
  /// whose basis is a payment that the bank made besides the grant. Their grants are negative.
  func recoveringFen(of claim: ClaimState) async throws -> Int64 {
    var fen = max(0, claim.recovery.approvedFen - claim.recovery.paidFen)
    for payment in claim.overpaid {
      let waiting = try await claims(basedOn: payment).filter { $1.status != .paid }
      fen -= waiting.map { min(0, $1.grantedFen) }.sum
    }
    return fen
  }

  /// This chain's claim with its debt as `checkDebt` would leave it, under any rules.
  /// - Parameter isNetted: A second payment counts with its amount. The contract takes the negative
  ///   claims in it off only those that follow them.
  package func checked(claim name: String, isNetted: Bool = true) async throws -> ClaimState? {
    let asset = Claims.asset(name)
    let known = try await values { bytes in
      [asset] + (ClaimState(own: bytes(asset))?.facts.records ?? [])
        + ClaimContract.repaymentAssets(of: name, bytes)
    }
    guard var claim = ClaimState(own: known[asset]) else { return nil }
    claim.debt = claim.debt(named: name) { known[$0] }
    claim.debt.repaidFen = claim.repaidFen(named: name) { known[$0] }
    guard isNetted else { return claim }
    let repaidFen = claim.repaidFen(named: name) { asset in
      guard asset.namespace == Payments.name, var payment = FundPaymentState(stored: known[asset])
      else { return known[asset] }
      let isNegative = { (name: String) in
        ClaimState(stored: known[Claims.asset(name)])?.grantedFen ?? 0 < 0
      }
      let names = payment.facts.claims
      payment.facts.claims = names.filter(isNegative) + names.filter { !isNegative($0) }
      return payment.encoded
    }
    let nettedFen = repaidFen - claim.debt.repaidFen
    claim.debt.repaidFen = repaidFen
    claim.debt.proposedFen = max(0, claim.debt.proposedFen - nettedFen)
    claim.debt.writtenOffFen = max(0, claim.debt.writtenOffFen - nettedFen)
    return claim
  }

  /// The claim with the debt that people see: a second payment counts with its amount.
  package func netting(_ claim: ClaimState, named name: String) async throws -> ClaimState {
    guard claim.paidTwiceFen > 0, !claim.facts.institution.isEmpty else { return claim }
    return try await checked(claim: name) ?? claim
  }

  /// The claims among these assets that owe money.
  package func owingClaims(among assets: [AssetID]) async throws -> Named<ClaimState> {
    var owing: Named<ClaimState> = []
    let claims = try await read(ClaimState.self, assets.filter { $0.namespace == Claims.name })
    for (name, claim) in claims where claim.owedFen > 0 {
      owing.append((name, try await netting(claim, named: name)))
    }
    return owing.filter { $1.owedFen > 0 }
  }
}

extension Session {
  /// The open debts to the member's organisation.
  package func debts() async throws -> [Debt] {
    try await ledger.require(.debts)
    return try await ledger.debts(of: requireKeeper().organisation, in: thisMonth)
  }

  /// Has the ledger bring a claim's debt up to date.
  package func checkDebt(of claim: String) async throws {
    try await ledger.require(.debts)
    try await submit(ClaimMethods.checkDebt { $0.record = claim })
  }

  /// Has the ledger fit a claim's postings to the money that came back for it, or bounced (CL22).
  package func fitPostings(of claim: ClaimState, named name: String) async throws {
    let returned = claim.recovery.returned
    let freed = claim.recovery.freed
    guard claim.status == .paid, returned.sum != freed.sum,
      try await member().roles.contains(AccountContract.handler),
      try await ledger.invoices(of: claim).contains(where: {
        $0.counts && (!$0.head.hasOrigin || $0.hasBill)
      })
    else { return }
    try await checkDebt(of: name)
  }

  /// Proposes, or as a reviewer confirms, that the fund gives up a claim's debt (核销).
  package func writeOff(_ fen: Int64, of claim: String, _ decision: Decision) async throws -> Plan {
    try await ledger.require(.debts)
    let state = try await ledger.existing(ClaimState.self, Claims.asset(claim))
    if state.facts.business == .between, state.grantedFen < 0 {
      try await ledger.require(.oneMonth)
    }
    guard try await ledger.recoveringFen(of: state) == 0 else {
      throw Objection(
        "an approved RECOVERY still collects this debt: end that claim with 'claim annulReview'")
    }
    let owedFen = try await ledger.netting(state, named: claim).owedFen
    return ClaimMethods.writeOff {
      decision.explain(&$0)
      $0.record = claim
      $0.amountFen = fen == owedFen ? state.owedFen : fen
    }
  }

  /// Whether the member's write-off ends the debt, and is no mere proposal.
  /// - Throws: If the debt has another amount.
  package func confirmsWriteOff(_ fen: Int64, of name: String) async throws -> Bool {
    try await ledger.require(.debts)
    let claim = try await ledger.netting(
      ledger.existing(ClaimState.self, Claims.asset(name)), named: name)
    if claim.owedFen == 0, claim.debt.writtenOffFen == fen { return true }
    guard claim.facts.business != .recovery else {
      throw Objection(
        "claim.other_debt: a RECOVERY is not written off: collect it, or end it with 'claim "
          + "annulReview' before its year is cleared")
    }
    guard claim.owedFen > 0 || !claim.facts.paysMonth else {
      throw Objection(
        "claim.other_debt: claim the month again, and write off that negative claim once it is "
          + "approved")
    }
    guard fen == claim.owedFen else {
      throw Objection(
        "claim.other_debt: the debt is \(Fen(rawValue: claim.owedFen)) yuan: write off all of it")
    }
    let isReviewer = try await member().roles.contains(AccountContract.reviewer)
    return isReviewer && claim.waitingWriteOffFen > 0
      && claim.debt.proposer.member != identity.member
  }
}

extension Registers {
  /// The provinces whose settlements come from other chains, in each national insurance.
  fileprivate var otherProvinces: [Debtor] {
    let codes = records.filter { $0.kind == Settlements.name && !$0.chain.isEmpty }
    return Set(codes.map(\.prefix.province)).sorted().flatMap { code in
      Settlement.insurances.map { ClaimFacts(month: 0, of: code, $0, .pooled).debtor }
    }
  }
}

extension ClaimState {
  /// The write-off that waits for a reviewer. A proposal counts only while the debt has its amount.
  var waitingWriteOffFen: Int64 { debt.proposedFen == owedFen ? owedFen : 0 }

  /// Whether a RECOVERY of it is approved, and its money has not come.
  var awaitsRecovery: Bool { recovery.approvedFen > recovery.paidFen }

  /// Whether the claim has ended, and the bank paid it nevertheless.
  package var isPaidWithoutGrant: Bool {
    [.withdrawn, .recovered].contains(status) && paidTwiceFen > 0
  }
}
