package import BuiltinContracts
package import ChainWorkflows
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// The difference between the bank's latest word on a payment and the ledger's claims. Claims with
/// that payment as their basis even it out.
///
/// - Source: docs/spec/36-funds.md, rule FU20.
package struct BankWord: Sendable {
  static let open: Refusal.Code = Refusal.Code(
    "claim.bank_word",
    "the bank's latest word on the named claim's payment has no effect, so the fund owes the "
      + "named yuan, or below 0 the payee does. Ask the bank to repeat 'fund correct'. If this "
      + "stays, 'claim correct' for that claim makes the claim that moves exactly this amount")
  static let debtFirst: Refusal.Code = Refusal.Code(
    "claim.debt_first",
    "the ledger shows a debt of this treatment, and the bank's report covers the named yuan of it: "
      + "collect only the rest by a RECOVERY, and end this part with 'claim write-off'. 'claim "
      + "correct' then pays what is left")
  static let repayFirst: Refusal.Code = Refusal.Code(
    "claim.repay_first",
    "the bank paid the named claim twice, and its payee keeps the named yuan: collect them by a "
      + "RECOVERY with that payment as its basis, or refuse this MAKE_UP")

  package let payment: AssetID
  /// The payment's first claim.
  package let claim: (name: String, value: ClaimState)
  /// The amount that the fund owes the payee; below 0 the payee owes.
  package let fen: Int64
  /// The debt of the payment's claims, and of the claim that it repays.
  private let owedFen: Int64
  /// The approved claims that even it out, paid or not.
  package let corrections: Named<ClaimState>
  /// Whether a failure came while the order was under way (FU15).
  private let isEarly: Bool
  /// Whether the payment is a debt, so that RECOVERY claims on it repay that debt (CL17).
  private let isDebt: Bool
  /// The payment's amount, and the approved claims that ask it back.
  private let paidFen: Int64
  private let recoveries: Named<ClaimState>

  /// `nil` for a payment with one result, or with a plain bounce after it.
  init?(on asset: AssetID, in session: Session) async throws {
    let ledger = session.ledger
    guard let state = try await session.values(FundPaymentState.self, of: [asset])[asset],
      let events = try await ledger.trail(of: asset).fact?.events
    else { return nil }
    let correctionCount = events.count { $0.operation == FundMethods.correct.name }
    guard state.hasUnapplied || correctionCount > (state.status == .bounced ? 1 : 0) else {
      return nil
    }
    let claims = try await ledger.read(ClaimState.self, state.facts.claims.map(Claims.asset))
    guard let first = claims.first else { return nil }
    let paidTwice = claims.map(\.value).filter { $0.overpaid.contains(asset.key) }.map(\.grantedFen)
    let isDebt = paidTwice.sum > 0
    payment = asset
    claim = first
    isEarly = state.status == .waiting
    self.isDebt = isDebt
    let based = try await ledger.claims(basedOn: asset.key)
    corrections = based.filter { !isDebt || $1.grantedFen >= 0 }
    recoveries = based.filter { $1.grantedFen < 0 }
    paidFen = state.facts.amountFen
    let bouncedFen = state.unapplied.status == .bounced ? state.facts.amountFen : 0
    let corrected = claims.filter { $1.grantedFen < 0 && !$1.facts.corrects.isEmpty }
      .map { Claims.asset($1.facts.corrects) }
    let debtors = try await claims + ledger.read(ClaimState.self, corrected)
    owedFen = debtors.map(\.value.owedFen).sum
    // The fund owes a bounce that the ledger has not applied, and a repayment that it got twice.
    // Money that corrections have moved lowers that sum, and so do the debts that it wrote off.
    // A repayment is negative. One that was netted with a grant never reached the fund.
    let repaidTwiceFen = min(0, paidTwice.sum)
    fen = debtors.lessWriteOffs(bouncedFen - repaidTwiceFen - corrections.movedFen)
  }

  /// The first word that stops a claim's treatment.
  package static func stopping(_ claim: String, in session: Session) async throws -> BankWord? {
    for payment in try await payments(of: claim, on: session.ledger) {
      if let word = try await BankWord(on: payment, in: session), word.stopsTreatment {
        return word
      }
    }
    return nil
  }

  /// All payments of a claim, and of the RECOVERY claims that correct it.
  static func payments(of name: String, on ledger: RemoteLedger) async throws -> [AssetID] {
    func named(by operation: String, in claim: String) async throws -> [String] {
      let events = try await ledger.trail(of: Claims.asset(claim)).fact?.events ?? []
      let details = events.filter { $0.operation == operation }.map(\.details)
      return Set(details.compactMap { RecordListed(stored: $0)?.record }).sorted()
    }
    var payments: [String] = []
    for claim in try await [name] + named(by: "recovery", in: name) {
      payments += try await named(by: "paying", in: claim)
    }
    return payments.map(Payments.asset)
  }

  /// Whether people have yet to settle the difference.
  var isOpen: Bool { isEarly || (fen != 0 && !corrections.hasWaiver) }

  /// A payee who keeps the money is not paid for the treatment again, as after a write-off.
  private var stopsTreatment: Bool { isOpen || fen < 0 }

  package var refusal: LedgerClientFault {
    isEarly
      ? LedgerClientFault(FundContract.underWay, "payment", payment.key)
      : LedgerClientFault(Self.open, "\(Claims.asset(claim.name))", "\(Fen(rawValue: fen))")
  }

  /// The refusal of a payment to a payee who owes for the same treatment.
  package var debtRefusal: LedgerClientFault? {
    guard fen > 0, owedFen > 0 else { return nil }
    return LedgerClientFault(Self.debtFirst, "debt", "\(Fen(rawValue: min(fen, owedFen)))")
  }

  /// Whether a claim collects only a part of the debt that the word does not cover.
  func leaves(_ other: ClaimState) -> Bool {
    fen > 0 && other.grantedFen < 0 && -other.grantedFen <= owedFen - fen
  }

  /// Whether a claim on this payment moves at most what the other claims leave open.
  func admits(_ other: ClaimState, named name: String) -> Bool {
    guard other.grantedFen <= 0 || debtRefusal == nil else { return false }
    let waiting = corrections.filter { $0 != name && $1.status != .paid }
    let openFen = fen - waiting.map(\.value.grantedFen).sum
    let staysWithinOpenSum = (min(0, openFen)...max(0, openFen)).contains(other.grantedFen)
    let keptFen = paidFen + recoveries.filter { $0.name != name }.map(\.value.grantedFen).sum
    let repaysDebt = isDebt && other.grantedFen < 0 && -other.grantedFen <= keptFen
    return staysWithinOpenSum || repaysDebt
  }
}

extension Books {
  /// The approved claims that have a payment as their basis, and correct no claim.
  package func claims(basedOn payment: String) async throws -> Named<ClaimState> {
    let names = try await read(ClaimBasis.self, ClaimContract.repayments(of: payment))
      .map(\.value.claim).filter { !$0.isEmpty }
    return try await read(ClaimState.self, names.map(Claims.asset))
      .filter(\.value.facts.corrects.isEmpty)
  }
}

extension Named<ClaimState> {
  /// The money that the bank has moved for these claims, less what came back.
  package var movedFen: Int64 {
    filter { $1.status == .paid }.map { $1.grantedFen - $1.recovery.paidFen }.sum
  }

  /// An amount that the fund owes, less the debts of these claims that it has given up.
  package func lessWriteOffs(_ fen: Int64) -> Int64 {
    fen > 0 ? Swift.max(0, fen - map(\.value.debt.writtenOffFen).sum) : fen
  }

  /// Whether reviewers have approved that no further money moves.
  package var hasWaiver: Bool { contains { $1.grantedFen == 0 } }
}

extension ClaimState {
  /// Whether it moves money that is open on a payment, and corrects no claim.
  package var evensOutPayment: Bool { facts.basisPayment != nil && facts.corrects.isEmpty }
}

extension ClaimFacts {
  /// The payment that its basis names, without the number of an instalment.
  package var basisPayment: AssetID? {
    guard let asset = AssetID(named: basis), asset.namespace == Payments.name else { return nil }
    return Payments.asset(asset.key.replacing(/\.\d+$/, with: ""))
  }
}
