internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wording

/// The terms of one code, made from the rows of national pages (1312, 1318, 1319).
///
/// Class, limit and share each have their own periods. The result depends on the set of rows alone,
/// so neither the order of pages nor their repetition changes it.
struct CodePeriods {
  /// The state of a property on a day, according to the rows.
  fileprivate enum Statement {
    case row(PublicationSource)
    case ended
    /// The value of a table, or of an import whose rows were not kept, stays.
    case nothing
  }

  /// The code as the ledger has it.
  private let stored: PublicationItemState
  private(set) var terms: [PublicationTerm]
  private(set) var rows: [PublicationSource]
  /// The names in the rows of this import.
  private var names: [PublicationSource: String] = [:]

  init(_ code: String, _ state: PublicationItemState?) {
    var stored = state ?? PublicationItemState()
    stored.code = code
    self.stored = stored
    terms = stored.terms
    rows = stored.sources.rows
  }

  /// Adds the rows of one import. A withdrawal, or a row of the chosen type, may settle what two
  /// other rows leave open, so those come first.
  mutating func add(_ new: [(row: PublicationSource, name: String?)], _ choice: RowChoice) throws {
    func rank(_ row: PublicationSource) -> Int {
      if row.withdrawn { return 0 }
      let chosenType = choice[row.property == .limit ? .limitType : .shareType]
      return row.sort == chosenType ? 1 : 2
    }
    let all = new.map(\.row)
    for (row, name) in new.sorted(by: { rank($0.row) < rank($1.row) }) {
      try add(row, name: name, choice, among: all)
    }
  }

  /// Adds one row. Of two rows for different types or regions, the chosen one stays.
  /// - Throws: If the row contradicts another row, and nothing says which counts.
  mutating func add(
    _ new: PublicationSource, name: String?, _ choice: RowChoice = RowChoice(),
    among all: [PublicationSource] = []
  ) throws {
    var row = new
    if let same = rows.first(where: { $0.withoutAssumption == new.withoutAssumption }) {
      if row.classBBp == 0 { row.classBBp = same.classBBp }
      rows.removeAll { $0 == same }
    }
    for other in rows where other.contradicts(row) {
      guard other.sort == row.sort, other.region == row.region else {
        if choice.prefers(other, to: row) { return }
        guard choice.prefers(row, to: other) else {
          let isOverruled = rows.contains {
            $0.contradicts(row) && $0.sort != row.sort && choice.prefers($0, to: row)
          }
          if isOverruled { return }
          throw Objection.several(other, row, among: all, of: stored.code)
        }
        rows.removeAll { $0 == other }
        continue
      }
      guard other.fromDate == row.fromDate, other.updated == row.updated,
        !rows.contains(where: { $0.withdraws(other) || $0.withdraws(row) })
      else { continue }
      throw Objection(
        "table.repeated_code: two rows give \(stored.code) different values from \(row.fromDate), "
          + "and have the same 数据更新时间: leave one out, or set the code by a table")
    }
    rows.append(row)
    rows.sort {
      $0.order.lexicographicallyPrecedes($1.order) || $0.order == $1.order && $0.id < $1.id
    }
    names[row] = name
  }

  /// Takes a table's entry, in place of the rows about what it states.
  mutating func set(_ item: PublicationItem, stating properties: [PublicationSource.Property]) {
    let first = item.hasTerm ? item.term.fromDate : item.endedDate.day(after: 1)
    var last = item.term.untilDate
    // A later class stays.
    let grade = terms.first { $0.untilDate == 0 || $0.untilDate >= first }?.charge.grade
    if item.hasTerm,
      let next = terms.first(where: { $0.fromDate > first && $0.charge.grade != grade }),
      last == 0 || last >= next.fromDate
    {
      last = next.fromDate.day(after: -1)
    }
    rows.removeAll { properties.contains($0.property) && (last == 0 || $0.fromDate <= last) }
    terms = Self.joined(days: days + [first, last.day(after: 1)]) { day in
      guard day >= first, last == 0 || day <= last else { return term(on: day) }
      return item.hasTerm ? item.term : nil
    }
  }

  /// Makes the terms say what the rows do.
  /// - Parameters:
  ///   - grade: The class of a code that has none.
  ///   - classB: The share of class B where nothing states one, in 0.01 %.
  ///   - keepsRows: Whether the ledger keeps rows. If not, a term without a class holds limit and
  ///     share.
  mutating func derive(grade: PublicationCharge.Grade?, classB: UInt32, keepsRows: Bool) {
    terms = Self.joined(days: days) { day in
      var term = term(on: day)
      let old = term?.charge
      let listing = statement(of: .listed, on: day)
      let classing = statement(of: .grade, on: day)
      let limit = statement(of: .limit, on: day).value
      let share = statement(of: .share, on: day).value
      var charge = old ?? PublicationCharge()
      var assumedShareBp = classB
      switch (classing, listing) {
      case (.row(let row), _), (.nothing, .row(let row)):
        if row.property == .grade {
          charge.grade = PublicationCharge.Grade(rawValue: Int(row.value)) ?? .none
        }
        charge.name = names[row] ?? charge.name
        assumedShareBp = row.classBBp
        // Without the rows, a share may be a page's.
        if keepsRows, assumedShareBp > 0, charge.grade == .b, row.property == .grade {
          charge.firstSelfPaidBp = 0
        }
      case (.ended, _), (.nothing, .ended): return nil
      case (.nothing, .nothing):
        let isPriced = [statement(of: .limit, on: day), statement(of: .share, on: day)].contains(
          where: \.isRow)
        let beginsTerm = isPriced && (grade != nil || !keepsRows)
        guard old != nil || beginsTerm else { return nil }
        guard term == nil || term?.what == .charge(charge), limit != nil || share != nil else {
          return term
        }
      }
      if charge.grade == .none, !classing.isRow, let grade { charge.grade = grade }
      if charge.name.isEmpty {
        charge.name = terms.first { !$0.charge.name.isEmpty }?.charge.name ?? stored.code
      }
      if let old, ![charge.grade, .none].contains(old.grade) { charge.firstSelfPaidBp = 0 }
      if let share { charge.firstSelfPaidBp = UInt32(clamping: share) }
      let lacksShare = !statement(of: .share, on: day).isRow && charge.firstSelfPaidBp == 0
      if lacksShare, charge.grade == .b { charge.firstSelfPaidBp = assumedShareBp }
      charge.limit = limit ?? charge.limit
      term = PublicationTerm.with { $0.charge = charge }
      return term
    }
  }

  /// The items that make the ledger's state this one, in their order.
  func items(keepingRows: Bool) throws -> [PublicationItem] {
    let limit = PublicationContract.Limit.self
    guard terms.count <= limit.terms, rows.count <= limit.sources else {
      throw Objection(
        "table.too_many_periods: \(stored.code) would have \(terms.count) periods from "
          + "\(rows.count) rows: publish a new catalogue with a later first day")
    }
    let kept = zip(stored.terms, terms).prefix { $0 == $1 }.count
    var items = terms[kept...].map { term in PublicationItem.with { $0.term = term } }
    // A term replaces only the one that begins on its day.
    if let stale = stored.terms.dropFirst(kept).first,
      stored.terms.count > kept + 1 || items.first?.term.fromDate != stale.fromDate
    {
      items.insert(PublicationItem.with { $0.endedDate = stale.fromDate.day(after: -1) }, at: 0)
    }
    if keepingRows, rows != stored.sources.rows {
      if items.isEmpty { items = [PublicationItem()] }
      items[items.count - 1].sources = PublicationSources.with { $0.rows = rows }
    }
    for index in items.indices { items[index].code = stored.code }
    return items
  }

  /// The days on which anything may change.
  private var days: [UInt32] {
    terms.flatMap { [$0.fromDate, $0.untilDate.day(after: 1)] }
      + rows.flatMap {
        [$0.fromDate, $0.untilDate.day(after: 1), $0.withdrawn ? $0.lastDay.day(after: 1) : 0]
      }
  }

  private func term(on day: UInt32) -> PublicationTerm? {
    terms.last { $0.fromDate <= day && ($0.untilDate == 0 || day <= $0.untilDate) }
  }

  private func statement(of property: PublicationSource.Property, on day: UInt32) -> Statement {
    let begun = rows.filter { $0.property == property && $0.fromDate <= day }
    let holding = begun.last { row in
      !row.withdrawn && row.covers(day) && !rows.contains { $0.ends(row, on: day) }
    }
    if let holding { return .row(holding) }
    let hasEnded = begun.contains { row in
      let agreesWithTerm = term(on: day).map(row.agrees) == true
      if row.withdrawn { return agreesWithTerm && day > row.lastDay }
      // The ledger has the row without the end that it has got since.
      let termsSince = terms.filter { row.fromDate...day ~= $0.fromDate }
      let hasMadeTerms =
        termsSince.first?.fromDate == row.fromDate && termsSince.allSatisfy(row.agrees)
      return row.covers(day) || agreesWithTerm && hasMadeTerms
    }
    return hasEnded ? .ended : .nothing
  }

  /// The terms that have each day's meaning, with one for equal neighbours.
  private static func joined(days: [UInt32], meaning: (UInt32) -> PublicationTerm?)
    -> [PublicationTerm]
  {
    let days = Set(days).subtracting([0]).sorted()
    var terms: [PublicationTerm] = []
    for (day, next) in zip(days, days.dropFirst() + [0]) {
      guard var term = meaning(day) else { continue }
      term.fromDate = day
      term.untilDate = next.day(after: -1)
      if let last = terms.last, last.what == term.what, last.untilDate == day.day(after: -1) {
        term.fromDate = terms.removeLast().fromDate
      }
      terms.append(term)
    }
    return terms
  }
}

extension CodePeriods.Statement {
  fileprivate var isRow: Bool { if case .row = self { true } else { false } }

  fileprivate var value: Int64? {
    switch self {
    case .row(let row): row.value
    case .ended: 0
    case .nothing: nil
    }
  }
}

extension PublicationSource {
  /// A row that begins later, or was changed later, goes before another.
  fileprivate var order: [Int64] {
    [
      Int64(property.rawValue), Int64(fromDate), Int64(clamping: updated), withdrawn ? 1 : 0, value,
      Int64(untilDate),
    ]
  }

  /// The day of a withdrawal; without one, the row never held.
  fileprivate var lastDay: UInt32 {
    updated > 0 ? UInt32(clamping: updated / Self.timeOfDayFactor) : fromDate.day(after: -1)
  }

  fileprivate var withoutAssumption: PublicationSource {
    var row = self
    row.classBBp = 0
    return row
  }

  fileprivate func covers(_ day: UInt32) -> Bool {
    fromDate <= day && (untilDate == 0 || day <= untilDate)
  }

  fileprivate func agrees(with term: PublicationTerm) -> Bool {
    switch property {
    case .limit: term.charge.limit == value
    case .share: term.charge.firstSelfPaidBp == value
    case .grade: term.charge.grade.rawValue == value
    case .listed, .UNRECOGNIZED: true
    }
  }

  fileprivate func contradicts(_ other: PublicationSource) -> Bool {
    property == other.property && !withdrawn && !other.withdrawn && value != other.value
      && (covers(other.fromDate) || other.covers(fromDate))
  }

  /// Whether both are about one property, for the same cases.
  private func isLike(_ row: PublicationSource) -> Bool {
    property == row.property
      && [(sort, row.sort), (region, row.region), (group, row.group)].allSatisfy {
        $0 == $1 || $0.isEmpty || $1.isEmpty
      }
  }

  fileprivate func withdraws(_ row: PublicationSource) -> Bool {
    guard withdrawn, isLike(row), updated >= row.updated || updated == 0 else { return false }
    if !id.isEmpty, id == row.id { return true }
    // A withdrawn limit or share may have lost its value.
    let matchesValue = value == row.value || value == 0 && property != .grade
    let matchesEnd = updated > row.updated || untilDate == row.untilDate
    return fromDate == row.fromDate && matchesValue && matchesEnd
  }

  /// Whether this row withdraws another, or is a newer version of it. A class holds until its newer
  /// version begins.
  fileprivate func ends(_ row: PublicationSource, on day: UInt32) -> Bool {
    if withdrawn { return withdraws(row) && day > lastDay }
    let countsAlready = day >= fromDate || [.limit, .share].contains(property)
    let isSameRow = fromDate == row.fromDate || !id.isEmpty && id == row.id
    guard isLike(row), countsAlready, isSameRow else { return false }
    let endsSooner = untilDate != 0 && (row.untilDate == 0 || untilDate < row.untilDate)
    return updated > row.updated || updated == row.updated && fromDate == row.fromDate && endsSooner
  }
}

extension UInt32 {
  /// Another day, as yyyymmdd; 0 stays 0, which is no end.
  fileprivate func day(after days: Int) -> UInt32 {
    CalendarDate(number: self).map { CalendarDate(daysSince1970: $0.daysSince1970 + days).number }
      ?? 0
  }
}
