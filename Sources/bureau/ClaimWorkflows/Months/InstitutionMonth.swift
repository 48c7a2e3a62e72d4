package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// One fund's settled and claimed sums of a month, of an institution or between two provinces.
///
/// The ledger keeps the totals of each day's settlements. The month is due their sum, less the
/// settlements that are `held`, and less the `lateEntries` of a cleared year. A claim asks that
/// due, less what approved claims have asked already: `unclaimedFen`.
///
/// `WholeMonth`, in PaymentWorkflows, takes these sums through claim, review and payment.
package struct InstitutionMonth: Sendable {
  /// The names of a list's sums, in their order.
  package static let sums: [String] =
    BuiltinContracts.assets(in: "settlement.institution")?.sums ?? []

  /// The facts that name the month: institution, insurance, period and fund.
  package let facts: ClaimFacts
  /// The list and the totals of each day that has settlements.
  package let days: [(list: AssetID, totals: RecordTotals)]
  /// The sum that approved monthly claims have asked for.
  package var claimedFen: Int64
  /// The list of the settlements that differ from their invoices or await a reservation, as their
  /// `isLeftOut` says; `nil` if none ever did.
  package let held: (list: AssetID, totals: RecordTotals)?
  /// Whether it was claimed under rules that knew only the pooled fund.
  package let isClaimedWithoutFunds: Bool
  /// The CLEARING claims of its year, the oldest first.
  let clearings: [String]
  /// The late settlements that its cleared year leaves out.
  package let lateEntries: [ClaimLeftOut]

  /// - Parameter period: As yyyymm.
  package init(_ institution: String, insurance: String, period: UInt32, in books: some Books)
    async throws
  {
    try await self.init(ClaimFacts(month: period, of: institution, insurance, .pooled), in: books)
  }

  /// A month without sums.
  package init(naming month: ClaimFacts) {
    facts = month
    days = []
    claimedFen = 0
    held = nil
    isClaimedWithoutFunds = false
    clearings = []
    lateEntries = []
  }

  package init(_ claim: ClaimFacts, in books: some Books) async throws {
    let heldLists = try await books.hasReservations() ? claim.heldBack : []
    let values = try await books.bytes(of: [claim.year] + heldLists + claim.days)
    func totals(_ lists: [AssetID], _ values: ArraySlice<[UInt8]?>) throws
      -> [(list: AssetID, totals: RecordTotals)]
    {
      try zip(lists, values).compactMap { list, bytes in
        try bytes.map { (list, try RecordTotals(strict: $0, limit: Limits.valueBytes)) }
      }
    }
    let year = try ClaimYear(strict: values[0] ?? [], limit: Limits.valueBytes)
    facts = claim.month(of: claim.fund)
    held = try totals(heldLists, values.dropFirst()).first
    days = try totals(claim.days, values.dropFirst(1 + heldLists.count))
    claimedFen = year.claimed(in: claim.period)
    clearings = year.clearings
    lateEntries = year.leftOut(of: claim.period)
    isClaimedWithoutFunds =
      claim.business == .month && claimedFen != 0 && !year.withFunds.contains(claim.period)
  }

  package var institution: String { facts.institution }
  package var insurance: String { facts.insurance }
  package var period: UInt32 { facts.period }
  /// The name of its year's newest clearing; `nil` if the year is not cleared.
  package var clearing: String? { clearings.last }

  /// The number of settlements in force.
  package var count: UInt64 { days.reduce(0) { $0 &+ $1.totals.records } }

  /// One of the month's sums, by its name in JSON.
  package func fen(_ sum: String) -> Int64 {
    guard let index = Self.sums.firstIndex(of: sum) else { return 0 }
    return days.reduce(0) { $0 &+ ($1.totals.fen.dropFirst(index).first ?? 0) }
  }

  /// The part of a sum that is held back.
  package func heldFen(_ sum: String) -> Int64 {
    Self.sums.firstIndex(of: sum).flatMap { held?.totals.fen.dropFirst($0).first } ?? 0
  }

  /// A sum without the settlements that are held back.
  package func claimableFen(_ sum: String) -> Int64 { fen(sum) &- heldFen(sum) }

  /// The fund's share of the settlements that count. Between provinces it is negative for the
  /// province of care, which gets the money back.
  package var dueFen: Int64 {
    let fen = facts.fund.sums.map(claimableFen).sum
    return facts.paysMonth ? fen &- lateEntries.map(\.fen).sum : 0 &- fen
  }

  /// The amount of a further monthly claim; below zero after settlements were revoked.
  package var unclaimedFen: Int64 { dueFen &- claimedFen }

  /// The amount that the institution, or the province of care, has claimed above the settlements.
  package var excessFen: Int64 { max(0, facts.paysMonth ? 0 &- unclaimedFen : unclaimedFen) }
}

extension ClaimFacts {
  /// The facts that name this month, of one fund.
  package func month(of fund: RecordFund, in period: UInt32? = nil) -> ClaimFacts {
    let month = ClaimFacts(month: period ?? self.period, of: institution, insurance, fund)
    return business == .between ? month.between(care: careRegion, home: homeRegion) : month
  }

  /// The facts that name this month in each fund that a chain's rules know, the pooled one first.
  package func months(under settings: ChainSettings) -> [ClaimFacts] {
    (settings.has(.benefits) ? RecordFund.allCases : [.pooled]).map { month(of: $0) }
  }

  /// The pooled months of the two provinces: at home, and in the province of care.
  package static func sides(care: String, home: String, _ insurance: String, in period: UInt32)
    -> [ClaimFacts]
  {
    let month = ClaimFacts(month: period, of: care.province, insurance, .pooled)
      .between(care: care.province, home: home.province)
    return [month, month.otherSide]
  }

  /// The same month between provinces, as the other province claims it.
  package var otherSide: ClaimFacts {
    var other = self
    other.institution = ownRegion
    return other
  }
}

extension SettlementFacts {
  /// The pooled month of the settlement's institution.
  package var month: ClaimFacts {
    ClaimFacts(month: day.month.number, of: institution, insurance, .pooled)
  }

  /// The pooled months that may count the settlement: a visitor's is also in both provinces'.
  package var months: [ClaimFacts] {
    guard isOfVisitor else { return [month] }
    return [month]
      + ClaimFacts.sides(care: carePlace, home: enrolmentPlace, insurance, in: day.month.number)
  }
}
