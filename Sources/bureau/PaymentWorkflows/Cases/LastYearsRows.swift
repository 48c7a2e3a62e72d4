internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// A stay that is settled again after New Year leaves its final rows in the old year, which may get
// no further claim. So the months of the first quarter look at that year's rows too (PT10).

extension WholeMonth {
  /// The years with case tables whose rows the review of this month looks at.
  func auditedYears() async throws -> Set<YearParty> {
    var tables = try await caseTables()
    if LedgerMonth(period).quarter == 1, let last = MonthOrYear("\(year - 1)") {
      tables += try await WholeMonth(last, in: session).caseTables()
    }
    return Set(tables.map(\.value.facts.party))
  }
}

extension CaseBooks {
  /// For each of the next years, by fund: the final rows of these books that have lapsed in favour
  /// of one of its settlements.
  mutating func favours(carriedInto next: [InstitutionYear]) async throws
    -> [YearParty: [RecordFund: [Words]]]
  {
    let read = try await years(of: next.map(\.party.lastYear), allSettlements: false)
    let found = try await session.ledger.each(of: Array(zip(read, next))) { ledger, pair in
      switch pair.0 {
      case .success(let year):
        var steps = DecidingSteps(on: ledger)
        var favoured = try await FavouredRows(in: year, on: ledger)
        favoured.add(pair.1)
        return try await favoured.unanswered(forNextYear: true, &steps)
      case .failure(let objection):
        return Dictionary(RecordFund.allCases.map { ($0, [objection.reason]) }) { $1 }
      }
    }
    return Dictionary(zip(next.map(\.party), found)) { $1 }
  }
}

extension YearParty {
  var lastYear: YearParty {
    YearParty(institution: institution, insurance: insurance, year: year &- 1)
  }

  var nextYear: YearParty {
    YearParty(institution: institution, insurance: insurance, year: year + 1)
  }
}
