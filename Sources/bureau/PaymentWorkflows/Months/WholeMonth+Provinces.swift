internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The months between provinces: the province of care has paid its hospitals for visitors, and their
// home pays that back (CL23).

extension WholeMonth {
  /// Claims of the other side that are looked for in one month and fund.
  private static let otherClaimsMax: Int = 64

  /// Makes the claims with other provinces (跨省清算), as `claim(in:_:)` makes the institutions'.
  package func claimBetweenProvinces(in region: String, _ decision: Decision) async throws
    -> MonthReport
  {
    try await ledger.require(.benefits)
    guard !isYear else { throw Objection.usage("provinces clear each month: give yyyymm") }
    var month = self
    month.clearedProvince = region.province
    // The other province finds the claims by their names.
    guard region == region.province else {
      throw Objection.usage("the region code is '\(region)': give the province's, such as 460000")
    }
    return try await month.makeClaims(in: region, of: handler(of: region), decision)
  }

  /// The earlier months of these provinces that have changed since their approval, until their
  /// further claims are paid. Each step takes them along, so that one payment nets them.
  func changedMonths(beside parties: [Party]) async throws -> [Party] {
    let provinces = parties.map(\.month.debtor).filter(\.isProvince)
    let claims = try await ledger.claims(of: provinces, inYears: [year - 1, year])
      .filter { $1.facts.period < period && provinces.contains($1.facts.month(of: .pooled).debtor) }
    let byMonth = Dictionary(grouping: claims) { $1.facts.month(of: $1.facts.fund) }
      .filter { month, claims in isWanted(month.fund) && claims.contains(where: \.value.isGranted) }
    guard !byMonth.isEmpty else { return [] }
    let changed = try await ledger.months(Array(byMonth.keys)).filter { month in
      let further = byMonth[month.facts, default: []].drop { !$1.isGranted }.dropFirst()
      return month.unclaimedFen != 0 || further.contains(where: \.value.isUnderWay)
    }
    return Set(changed.map { $0.facts.month(of: .pooled) }).map { month in
      Party(
        month: month, claims: claims.filter { $1.facts.month(of: .pooled) == month }.map(\.name))
    }
  }

  /// Gives each row between provinces the sum of the other side's claims that have arrived, and the
  /// cause for which its shares wait.
  func readOtherSides(into rows: inout [MonthRow], _ standing: Standing) async throws {
    var searching = rows.indices.filter { rows[$0].isBetween }
    var arrived = Dictionary(uniqueKeysWithValues: searching.map { ($0, [ClaimState]()) })
    // The other side numbers its claims from 1, so a row's search ends at the first free name.
    for number in 1...Self.otherClaimsMax where !searching.isEmpty {
      let others = searching.map { rows[$0].month.facts.otherSide }
      let claims = try await ledger.messages(
        ClaimState.self, of: others.map { Claims.asset($0.clearingName(number, ledger.suite)) })
      for (index, (facts, claim)) in zip(searching, zip(others, claims)) {
        guard let claim, claim.facts.month(of: claim.facts.fund) == facts,
          claim.isGranted || claim.isUnderWay
        else { continue }
        rows[index].otherSideFen = (rows[index].otherSideFen ?? 0) &+ claim.facts.askedFen
        arrived[index]?.append(claim)
      }
      searching = zip(searching, claims).filter { $1 != nil }.map(\.0)
    }
    let provinces = Set(arrived.keys.map { rows[$0].institution })
    let ways = try await ledger.ways(toProvinces: provinces, standing.registers)
    for (index, claims) in arrived {
      let way = ways[rows[index].institution]
      rows[index].compare(with: claims, over: way, standing.settings)
    }
  }
}

extension ClaimState {
  /// Whether it waits for a decision or for the bank.
  var isUnderWay: Bool {
    [.submitted, .accepted, .assessed, .reviewed, .approved, .paying].contains(status)
  }
}

extension MonthRow {
  /// Why the claim waits for the other province; `nil` if it does not.
  var otherSideDifference: Words? {
    guard differsFromOtherSide, let otherSideFen else { return nil }
    return "this side asks \(Fen(rawValue: ownSideFen)) yuan, and \(institution) asks "
      + "\(Fen(rawValue: otherSideFen)): both run 'month clear' again, or approve with "
      + "'month approve --despite-differences'"
  }
}
