internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel

// PT9. A month's claim is right by itself, and a clearing was right at its approval. Only a batch's
// review sees whether the money that leaves has its deductions with it.

extension Session {
  /// The months, adjustments and clearings of a batch whose institution is due less by its case
  /// tables, or whose due cannot be calculated. A member without the index key finds none.
  func unadjusted(among claims: [String: ClaimState], by person: String?) async throws
    -> Set<String>
  {
    let own = claims.filter { $1.facts.rowKey != nil && !$1.facts.institution.isEmpty }
    guard !own.isEmpty, case let member = try await member(), !member.wrappedIndexKey.isEmpty
    else { return [] }
    var names: Set<String> = []
    for (year, claims) in Dictionary(grouping: own, by: \.value.facts.party.year) {
      guard let period = MonthOrYear("\(year)") else { continue }
      let byParty = Dictionary(grouping: claims, by: \.value.facts.party)
      let cleared = Set(claims.map(\.value.facts).filter { $0.business == .clearing }.map(\.party))
      let withTables = try await WholeMonth(period, in: self)
        .partiesWithTables(of: member.organisation)
      let adjusted = withTables.filter { byParty[$0] != nil && !cleared.contains($0) }
      guard !adjusted.isEmpty || !cleared.isEmpty else { continue }
      var books = try await CaseBooks(of: year, by: person, in: self)
      for (all, whole) in [(adjusted, false), (cleared.sorted(), true)] {
        for parties in all.chunks(of: CaseBooks.partiesAtOnce) {
          for (party, read) in try await zip(parties, books.years(of: parties, whole: whole))
          where (try? read.get())?.isOverpaid(by: own, clearing: whole) ?? true {
            names.formUnion(byParty[party, default: []].map(\.key))
          }
        }
      }
    }
    return names
  }
}

extension InstitutionYear {
  /// - Parameter clearing: The batch has a clearing, and all settlements were read.
  fileprivate func isOverpaid(by batch: [String: ClaimState], clearing: Bool) -> Bool {
    let leavesOut = claims.contains { name, claim in
      claim.facts.rowKey != nil && !claim.facts.isMonthly && claim.grantedFen < 0
        && [.approved, .paying].contains(claim.status) && batch[name] == nil
    }
    return leavesOut || stop != nil || clearing && clearingFen < 0
      || adjustedFunds.contains { adjustment(of: $0).total < 0 }
  }
}
