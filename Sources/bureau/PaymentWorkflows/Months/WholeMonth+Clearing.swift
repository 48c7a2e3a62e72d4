internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// CL23. The province of care has paid its hospitals for visitors, and their home pays that back.

extension WholeMonth {
  /// Claims of the other side that are looked for in one month and fund.
  private static let otherClaimsMax: Int = 64

  /// Makes the claims with other provinces (跨省清算), as `claim(in:_:)` makes the institutions'.
  package func clear(in place: String, _ decision: Decision) async throws -> MonthReport {
    try await ledger.require(.benefits)
    guard !isYear else { throw Objection.usage("provinces clear each month: give yyyymm") }
    var month = self
    month.clearedProvince = place.province
    // The other province finds the claims by their names.
    guard place == place.province else {
      throw Objection.usage("the region code is '\(place)': give the province's, such as 460000")
    }
    return try await month.makeClaims(in: place, of: handler(of: place), decision)
  }

  /// The earlier months of these provinces that have changed since their approval, until their
  /// further claims are paid. Each step takes them along, so that one payment nets them.
  func changedMonths(beside parties: [Party]) async throws -> [Party] {
    let provinces = parties.map(\.month.debtor).filter(\.isProvince)
    let claims = try await ledger.claims(of: provinces, inYears: [period / 100 - 1, period / 100])
      .filter { $1.facts.period < period && provinces.contains($1.facts.month(of: .pooled).debtor) }
    let byMonth = Dictionary(grouping: claims) { $1.facts.month(of: $1.facts.fund) }
      .filter { fund ?? $0.fund == $0.fund && $1.contains(where: \.value.isGranted) }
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
    var open = rows.indices.filter { rows[$0].isBetween }
    var arrived = Dictionary(uniqueKeysWithValues: open.map { ($0, [ClaimState]()) })
    for number in 1...Self.otherClaimsMax where !open.isEmpty {
      let others = open.map { rows[$0].month.facts.otherSide }
      let claims = try await ledger.messages(
        ClaimState.self, of: others.map { Claims.asset($0.clearingName(number, ledger.suite)) })
      for (place, (facts, claim)) in zip(open, zip(others, claims)) {
        guard let claim, claim.facts.month(of: claim.facts.fund) == facts,
          claim.isGranted || claim.isUnderWay
        else { continue }
        rows[place].otherSideFen = (rows[place].otherSideFen ?? 0) &+ claim.facts.askedFen
        arrived[place]?.append(claim)
      }
      open = zip(open, claims).filter { $1 != nil }.map(\.0)
    }
    let provinces = Set(arrived.keys.map { rows[$0].institution })
    let ways = try await ledger.ways(toProvinces: provinces, standing.registers)
    for (place, claims) in arrived {
      let way = ways[rows[place].institution]
      rows[place].compare(with: claims, over: way, standing.settings)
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
  var otherSum: Words? {
    guard differsFromOtherSide, let otherSideFen else { return nil }
    return "this side asks \(Fen(rawValue: ownSideFen)) yuan, and \(institution) asks "
      + "\(Fen(rawValue: otherSideFen)): both run 'month clear' again, or approve with "
      + "'month approve --despite-differences'"
  }
}
