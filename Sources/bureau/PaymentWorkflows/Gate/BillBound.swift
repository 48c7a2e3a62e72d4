internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The last defence of an institution's money: a year's claims stay near the total of its bills.
/// It reads only settlements and claims, so no fault of a plan, a table or a statement misleads it.
///
/// A monthly claim is not checked, because the contract limits it to its settlements' shares. The
/// other claims leave room for the months that are still to be claimed.
///
/// - Source: docs/spec/35-claims.md, rule CL32.
struct BillBound: Sendable {
  private static let allowanceFen: Int64 = 5_000_000

  /// Why the claim needs a reviewer's reason.
  private(set) var objection: Words?

  /// Whether the bills limit a claim. A first clearing counts the prepayments that it leaves.
  static func limits(_ claim: ClaimState) -> Bool {
    let facts = claim.facts
    guard !facts.institution.isEmpty, !facts.isMonthly, facts.period > 0 else { return false }
    return facts.business == .clearing || (claim.grantedFen > 0 && !facts.isTypedPrepayment)
  }

  /// - Parameter months: The year's pooled months in the claim's insurance, if they are read.
  init(
    for claim: ClaimState, named name: String, months: [InstitutionMonth]?, on ledger: RemoteLedger
  ) async throws {
    let facts = claim.facts
    let party = facts.party
    var billsFen: Int64 = 0
    var grantedFen: Int64 = claim.grantedFen
    do {
      let claims = try await Self.claims(of: party, on: ledger).filter { $0.name != name }
      let isLowering = claims.contains { $1.facts.business == .clearing && $1.facts.party == party }
      guard claim.grantedFen > 0 || !isLowering else { return }
      let insurances = Set(claims.map(\.value.facts.insurance) + [party.insurance])
      for insurance in insurances.sorted() {
        let isOwn = insurance == party.insurance
        let wanted = party.in(insurance).months(of: .pooled)
        let year = if isOwn, let months { months } else { try await ledger.months(wanted) }
        let own = claims.filter { $1.facts.insurance == insurance }
        let isCleared = year.first?.clearing != nil || (isOwn && facts.business == .clearing)
        billsFen += year.map { $0.claimableFen("totalFen") }.sum
        grantedFen += Self.counted(among: own, isCleared: isCleared)
        grantedFen += isCleared ? 0 : year.map { max(0, $0.unclaimedFen) }.sum
      }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      objection = "the institution's bills are not compared: act as a member who may read them"
      return
    }
    guard grantedFen > billsFen + billsFen / 2 + Self.allowanceFen else { return }
    objection =
      "with this claim \(party.institution) gets \(Fen(rawValue: grantedFen)) yuan for "
      + "\(party.year), on bills of \(Fen(rawValue: billsFen)): check the figures that it rests on"
  }

  /// Shows a typed prepayment (周转金) beside last year's bills.
  static func note(onPrepayment claim: ClaimState, on ledger: RemoteLedger) async throws -> Words? {
    guard claim.facts.isTypedPrepayment, !claim.facts.institution.isEmpty else { return nil }
    let party = claim.facts.party
    let before = YearParty(
      institution: party.institution, insurance: party.insurance, year: party.year - 1)
    do {
      let months = try await ledger.months(before.months(of: .pooled))
      let earlier = try await ledger.grantedClaims(of: claim.facts.debtor, inYears: [party.year])
      let fen = earlier.filter(\.value.facts.isTypedPrepayment).map(\.value.grantedFen).sum
      return "with this claim \(party.institution) has prepayments of "
        + "\(Fen(rawValue: fen + claim.grantedFen)) yuan for \(party.year). Its bills of "
        + "\(before.year) made \(Fen(rawValue: months.map { $0.claimableFen("totalFen") }.sum))"
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return "the institution's bills are not compared: act as a member who may read them"
    }
  }

  /// The institution's granted claims of the year, in the claim's insurance and all national ones.
  private static func claims(of party: YearParty, on ledger: RemoteLedger) async throws
    -> Named<ClaimState>
  {
    let debtors = ([party.insurance] + Settlement.insurances).map { party.in($0).month.debtor }
    return try await ledger.claims(of: debtors, inYears: [party.year]).filter(\.value.isGranted)
  }

  /// A clearing has taken the prepayments back, so from then on they count.
  private static func counted(among claims: Named<ClaimState>, isCleared: Bool) -> Int64 {
    let prepayments = Set(claims.filter(\.value.facts.isTypedPrepayment).map(\.name))
    return claims.filter { name, claim in
      let repaysOne = claim.grantedFen < 0 && prepayments.contains(claim.facts.corrects)
      return isCleared || !(prepayments.contains(name) || repaysOne)
    }.map(\.value.grantedFen).sum
  }
}

extension ClaimFacts {
  fileprivate var isTypedPrepayment: Bool { business == .prepayment && !isAdjustment }
}

extension YearParty {
  fileprivate func `in`(_ insurance: String) -> YearParty {
    YearParty(institution: institution, insurance: insurance, year: year)
  }
}
