internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import RecordWorkflows
internal import Wording

/// The pages of the national interface in one import. All are read before any is sent.
struct CataloguePages {
  /// Tells the pages of one download from those of another.
  private struct Series: Hashable {
    let properties: Set<PublicationSource.Property>
    let pageCount: Int
  }

  /// The code of the item which says that a catalogue has pages, and for which group of persons.
  static let mark: String = "national-pages"
  private static let rowsMax: Int = 2_000_000

  private(set) var rows: [String: [(row: PublicationSource, name: String?)]] = [:]
  private(set) var count: Int = 0
  private let publication: String
  private let firstDay: CalendarDate
  private let classBBp: UInt32
  private let choice: RowChoice
  private var groups: Set<String> = []
  private var leftOut: Int = 0
  private var seenPages: [(series: Series, file: String, seen: Set<Int>)] = []

  /// - Parameter classB: The patient's first share of class B where no row states one, in 0.01 %.
  init(of publication: String, from first: CalendarDate, classB: UInt32, _ choice: RowChoice) {
    self.publication = publication
    self.firstDay = first
    self.classBBp = classB
    self.choice = choice
  }

  /// Notes on data that was left out, and on missing pages.
  var notes: [Words] {
    var notes: [Words] =
      leftOut > 0 ? ["\(leftOut) rows are for another group or region, and left out"] : []
    for (series, file, seen) in seenPages {
      let missing = (1...series.pageCount).lazy.filter { !seen.contains($0) }.prefix(21).map(
        String.init)
      guard !missing.isEmpty else { continue }
      let list = missing.prefix(20).joined(separator: ", ") + (missing.count > 20 ? ", …" : "")
      notes.append(
        "\(file) is one of \(series.pageCount) pages; this import lacks the pages \(list)")
    }
    return notes
  }

  mutating func add(_ entries: [CatalogueEntry], of file: String, page: (number: Int, of: Int)?)
    throws
  {
    var properties: Set<PublicationSource.Property> = []
    for (entry, number) in zip(entries, 1...) {
      let isOfGroup =
        choice[.group] == nil || entry.personGroup == nil || entry.personGroup == choice[.group]
      guard isOfGroup, try isOfRegion(entry, in: file) else {
        leftOut += 1
        continue
      }
      try entry.checkCharge(at: "\(file), entry \(number)")
      let entryRows = rows(of: entry)
      let name = (entry.name ?? entry.registeredName ?? entry.genericName)?.asFact
      rows[RecordNumber.of(entry.key), default: []] += entryRows.map { ($0, name) }
      properties.formUnion(entryRows.map(\.property))
      if entry.isValid != false, let group = entry.personGroup { groups.insert(group) }
      count += 1
    }
    guard count <= Self.rowsMax else {
      throw Objection("import at most \(Self.rowsMax) rows of pages at once")
    }
    guard let page, page.of > 1 else { return }
    let series = Series(properties: properties, pageCount: page.of)
    if !seenPages.contains(where: { $0.series == series }) { seenPages.append((series, file, [])) }
    for index in seenPages.indices where seenPages[index].series == series {
      seenPages[index].seen.insert(page.number)
    }
  }

  /// A catalogue has one share for each code, so all its pages are for one group of persons.
  /// - Parameter known: The group of its earlier pages.
  /// - Returns: The group of all its pages; empty if no row names one.
  func group(beside known: String) throws -> String {
    guard groups.count < 2 else {
      throw Objection.several(groups.sorted(), .group, in: publication)
    }
    guard let group = groups.first, !known.isEmpty, group != known else {
      return groups.first ?? known
    }
    throw Objection(
      "table.other_group: \(publication) has the shares of the group \(known), and these are "
        + "for \(group): publish a catalogue for each group")
  }

  /// - Throws: For a row of another region, unless the user has chosen one.
  private func isOfRegion(_ entry: CatalogueEntry, in file: String) throws -> Bool {
    let ownRegion = publication.prefix { $0 != ":" }
    guard let region = entry.place else { return true }
    // The nation is 100000, a province 460000 and a city 460100.
    let digits = [2, 4].first { length in region.dropFirst(length).allSatisfy { $0 == "0" } } ?? 6
    let prefix = region.prefix(digits)
    if ["10", "00"].contains(prefix) || (choice[.region] ?? String(ownRegion)).hasPrefix(prefix) {
      return true
    }
    guard choice[.region] == nil, entry.isValid != false else { return false }
    throw Objection(
      "table.other_region: \(file) has rows of the region \(region), which is not that of "
        + "\(publication): choose with --only region=\(ownRegion) or --only region=\(region)")
  }

  /// One row for each property that an entry is about.
  private func rows(of entry: CatalogueEntry) -> [PublicationSource] {
    var row = PublicationSource()
    row.fromDate = (entry.from ?? firstDay).number
    row.untilDate = entry.until?.number ?? 0
    row.withdrawn = entry.isValid == false
    // A row that ends before it begins holds on no day, whatever an older version of it said.
    if row.untilDate != 0, row.untilDate < row.fromDate {
      guard entry.from != nil else { return [] }
      row.withdrawn = true
      row.untilDate = row.fromDate
    }
    if let updated = entry.updated {
      let time = UInt64((updated.time ?? "").filter(\.isNumber).prefix(6)) ?? 0
      row.updated = UInt64(updated.date.number) * PublicationSource.timeOfDayFactor + time
    }
    row.id = entry.rowID.map(RecordNumber.of) ?? ""
    row.region = entry.place ?? ""
    func stating(_ property: PublicationSource.Property, _ value: Int128, sort: String? = nil)
      -> PublicationSource
    {
      var stated = row
      stated.property = property
      stated.value = Int64(clamping: max(0, value))
      stated.sort = sort?.asFact ?? ""
      if property == .share { stated.group = entry.personGroup ?? "" }
      if [.grade, .listed].contains(property) { stated.classBBp = classBBp }
      return stated
    }
    var rows: [PublicationSource] = []
    if let grade = entry.statedGrade.flatMap(ChargeClass.init) {
      rows.append(stating(.grade, Int128(PublicationCharge.Grade(grade.grade).rawValue)))
    }
    if let limit = entry.priceLimit ?? (row.withdrawn && entry.limitType != nil ? .zero : nil) {
      rows.append(stating(.limit, limit.tenThousandths, sort: entry.limitType))
    }
    let isOfShare = row.withdrawn && (entry.shareType ?? entry.personGroup) != nil
    if let share = entry.statedShare ?? (isOfShare ? .zero : nil) {
      rows.append(stating(.share, share.tenThousandths, sort: entry.shareType))
    }
    // A limit or share without its value says nothing of the code.
    let isOfValue = (entry.limitType ?? entry.shareType ?? entry.personGroup) != nil
    return rows.isEmpty && !isOfValue ? [stating(.listed, 0)] : rows
  }
}

extension PublicationSource {
  /// `updated` is yyyymmddhhmmss: the day times this factor, plus the time of day.
  static let timeOfDayFactor: UInt64 = 1_000_000
}

extension Objection {
  /// Two rows for different types or regions give a code different values.
  static func several(
    _ first: PublicationSource, _ second: PublicationSource, among all: [PublicationSource],
    of code: String
  )
    -> Objection
  {
    let rows = [first, second] + all.filter { $0.property == first.property && !$0.withdrawn }
    guard first.sort != second.sort else {
      return .several(Set(rows.map(\.region)).sorted(), .region, in: code)
    }
    return .several(
      Set(rows.map(\.sort)).sorted(), first.property == .limit ? .limitType : .shareType,
      in: code)
  }

  fileprivate static func several(_ values: [String], _ facet: RowChoice.Facet, in place: String)
    -> Objection
  {
    let options = values.prefix(20).map { "--only \(facet.rawValue)=\($0)" }.joined(separator: ", ")
    return Objection(
      "table.rows_differ: the rows of \(place) are not for the same cases: choose one of \(options)"
    )
  }
}
