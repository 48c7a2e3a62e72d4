internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
package import Wording

/// An institution's year, explained stay by stay. The institution itself can calculate it too.
package struct YearView: Encodable, Sendable {
  package struct Line: Encodable, Sendable {
    package let item: String
    package let count: UInt64
    package let fen: Int64
  }

  package let institution: String
  package let insurance: String
  package let year: UInt32
  /// The stays by date; those with a figure that people chose come first.
  package internal(set) var stays: [PaidStay]
  package let stayCount: Int
  /// The year's due by today's records.
  package let lines: [Line]
  package let dueFen: Int64
  /// The approved claims of the line `other`.
  package let otherClaims: [String]
  /// The pooled fund's next adjustment, and a clearing's grant; `nil` while something stops them.
  package let adjustmentFen: Int64?
  package let clearingFen: Int64?
  package let notes: [Words]

  /// - Parameter month: Lists only its stays.
  init(_ calculated: InstitutionYear, month: LedgerMonth?) {
    institution = calculated.party.institution
    insurance = calculated.party.insurance
    year = calculated.party.year
    stays = calculated.stays.filter { month == nil || $0.month == month }.sorted { left, right in
      guard left.isChosen == right.isChosen else { return left.isChosen }
      return (left.date, left.settlements[0]) < (right.date, right.settlements[0])
    }
    stayCount = stays.count
    lines = calculated.lines.map { Line(item: $0.item, count: $0.count, fen: $0.fen) }
    dueFen = lines.map(\.fen).sum
    otherClaims = calculated.otherClaims.map(\.name)
    adjustmentFen = calculated.stop == nil ? calculated.adjustment(of: .pooled).total : nil
    let stop = calculated.clearingStop
    clearingFen = stop == nil ? calculated.clearingFen : nil
    notes = calculated.notes + [month == nil ? stop : calculated.stop].compactMap(\.self)
  }
}

extension WholeMonth {
  /// Explains the stays of the named institutions. It opens their case tables.
  /// - Parameter limit: The most stays of each institution and insurance.
  package func stays(atMost limit: Int = .max, by person: String?) async throws -> [YearView] {
    guard 1...CaseBooks.partiesAtOnce ~= institutions.count else {
      throw Objection.usage(
        "name 1 to \(CaseBooks.partiesAtOnce) institutions whose stays are shown")
    }
    try await ledger.require(.benefits)
    var parties: Set<YearParty> = []
    for institution in institutions {
      let statements = try await ledger.statements(
        to: institution, about: year, today: session.today)
      let insurances = insurance.map { [$0] } ?? statements.map(\.value.facts.insurance)
      guard !insurances.isEmpty else {
        throw Objection(
          "\(institution) has no case table of \(year): check the code, or name the insurance")
      }
      parties.formUnion(
        insurances.map { YearParty(institution: institution, insurance: $0, year: year) })
    }
    var books = try await CaseBooks(of: year, by: person, in: session)
    books.period = period
    let isKeeper = try await session.member().isKeeper
    var views: [YearView] = []
    for read in try await books.years(of: parties.sorted(), allSettlements: true) {
      var calculated = try read.get()
      if isKeeper {
        let audit = try await YearAudit(
          of: &calculated, isPaidByPoints: true, by: person, in: session)
        calculated.notes += audit.all
      } else {
        calculated.expectNoRows()
      }
      var view = YearView(calculated, month: isYear ? nil : LedgerMonth(period))
      view.stays = Array(view.stays.prefix(limit))
      for index in view.stays.indices where !isKeeper { view.stays[index].forgetOtherFunds() }
      views.append(view)
    }
    return views
  }
}

extension Session {
  /// The lines that a year's statement would have now. It has no inputs of its own.
  func recalculate(year party: YearParty, by person: String?) async throws -> Recalculated {
    var books = try await CaseBooks(of: party.year, by: person, in: self)
    guard let year = try await books.years(of: [party], allSettlements: true).first?.get() else {
      return .unreadable
    }
    return year.stop.map(Recalculated.differs) ?? .lines(year.lines)
  }
}

extension StatementState {
  /// Whether `month claim` calculated it for a year, or it has the name of such a statement.
  func isOfYear(named name: String) -> Bool {
    facts.sort == .grouping && CaseRecord(naming: name) == .clearing
  }

  /// Whether the step that confirms it calculates it again.
  package func isCalculated(named name: String) -> Bool { isDerived || isOfYear(named: name) }
}
