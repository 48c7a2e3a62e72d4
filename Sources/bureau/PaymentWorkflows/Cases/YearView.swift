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
  /// Those with a figure that people chose come first.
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
  init(_ own: InstitutionYear, month: UInt32?) {
    (institution, insurance, year) = (own.party.institution, own.party.insurance, own.party.year)
    stays = own.stays.filter { month ?? $0.date / 100 == $0.date / 100 }.sorted {
      ($0.isChosen ? 0 : 1, $0.date, $0.settlements[0]) < (
        $1.isChosen ? 0 : 1, $1.date, $1.settlements[0]
      )
    }
    stayCount = stays.count
    lines = own.lines.map { Line(item: $0.item, count: $0.count, fen: $0.fen) }
    dueFen = lines.map(\.fen).sum
    otherClaims = own.otherClaims.map(\.name)
    adjustmentFen = own.stop == nil ? own.adjustment(of: .pooled).total : nil
    let stop = own.clearingStop
    clearingFen = stop == nil ? own.clearingFen : nil
    notes = own.notes + [month == nil ? stop : own.stop].compactMap(\.self)
  }
}

extension WholeMonth {
  /// Explains the stays of the named institutions. It opens their case tables.
  /// - Parameter most: Stays of each institution and insurance.
  package func stays(atMost most: Int = .max, by person: String?) async throws -> [YearView] {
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
    let isKeeper = try await !session.member().wrappedIndexKey.isEmpty
    return try await books.years(of: parties.sorted(), whole: true).map {
      var own = try $0.get()
      if !isKeeper { own.expectNoRows() }
      var view = YearView(own, month: isYear ? nil : period)
      view.stays = Array(view.stays.prefix(most))
      for place in view.stays.indices where !isKeeper { view.stays[place].forgetOtherFunds() }
      return view
    }
  }
}

extension Session {
  /// The lines that a year's statement would have now. It has no inputs of its own.
  func recalculate(year party: YearParty, by person: String?) async throws -> Recalculated {
    var books = try await CaseBooks(of: party.year, by: person, in: self)
    guard let year = try await books.years(of: [party], whole: true).first?.get() else {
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
