internal import ChainWorkflows
internal import Documents
internal import Wording

/// A first pass over a catalogue, before any of it is sent: it refuses what is not understood, and
/// counts the entries for which the import must assume something.
struct CatalogueSurvey {
  /// Counts the entries of one sort, and keeps where the first of them stands.
  private struct Tally {
    var count: Int = 0
    var first: String = ""

    mutating func add(_ place: @autoclosure () -> String) {
      if count == 0 { first = place() }
      count += 1
    }
  }

  /// The last entry of a code, as far as the next is compared with it.
  private struct Earlier {
    let position: Int
    let from: CalendarDate?
    let version: String?
    let valuesHash: Int
  }

  /// Whether people made the table. The national forms have fixed columns, some without a class.
  private let isHeaded: Bool
  private var index: CatalogueIndex = CatalogueIndex()
  private var earlier: [String: Earlier] = [:]
  /// The positions of entries of one code that follow each other in time.
  private var periods: Set<Int> = []
  private var classed: Int = 0
  private var classless: Tally = Tally()
  private var shareless: Tally = Tally()
  private var limitless: Tally = Tally()
  private var overruled: Tally = Tally()

  init(isHeaded: Bool) {
    self.isHeaded = isHeaded
  }

  mutating func add(_ entry: CatalogueEntry, at place: @autoclosure () -> String) throws {
    try entry.checkCharge(at: place())
    if isHeaded { try entry.checkTyping(at: place()) }
    let grade = entry.grade.flatMap(ChargeClass.init)?.grade
    try compare(entry, grade, at: place())
    index.add(entry)
    guard entry.isCharge else { return }
    if grade == nil { classless.add(place()) } else { classed += 1 }
    if grade == .b, entry.statedShare == nil { shareless.add(place()) }
    if entry.priceLimit == .zero { limitless.add(place()) }
  }

  /// The place of the first entry of class B that states no share.
  var firstShareless: String? { shareless.count > 0 ? shareless.first : nil }

  /// Whether the entry at a position of the file counts.
  func counts(_ entry: CatalogueEntry, at position: Int) -> Bool {
    index.isNewest(entry, at: position) || periods.contains(position)
  }

  /// Notes on the import's assumptions.
  /// - Throws: For a table that people made, in which no entry has a class.
  func assumptions(of file: String, classBPercent: UInt32?) throws -> [Words] {
    guard !isHeaded || classed > 0 || classless.count == 0 else {
      throw Objection(
        "table.no_class: no entry of \(file) has a class, so patients would pay all: give it a "
          + "column 收费项目等级 with 甲, 乙 or 丙, or name the class of all with --class")
    }
    var notes = Self.notes(
      classless: (classless.count, classless.first), shareless: (shareless.count, shareless.first),
      classBPercent: classBPercent)
    if limitless.count > 0 {
      notes.append(
        "\(limitless.count) entries have the limit 0 (first: \(limitless.first)): it means no limit"
      )
    }
    if overruled.count > 0 {
      notes.append(
        "\(overruled.count) entries repeat a code with other values (first: \(overruled.first)): "
          + "the last one counts")
    }
    return notes
  }

  static func notes(
    classless: (count: Int, first: String), shareless: (count: Int, first: String),
    classBPercent: UInt32?
  ) -> [Words] {
    var notes: [Words] = []
    if classless.count > 0 {
      notes.append(
        "\(classless.count) entries state no class (first: \(classless.first)): nothing is paid "
          + "for their codes until a catalogue or --class gives them one")
    }
    guard shareless.count > 0 else { return notes }
    if let classBPercent {
      notes.append(
        "\(shareless.count) entries of class B state no share (first: \(shareless.first)): the "
          + "person pays \(classBPercent) % first; --class-b sets that")
    } else {
      notes.append(
        "\(shareless.count) entries of class B state no share (first: \(shareless.first)): the "
          + "import needs their percentage, as --class-b or at a desk as 'classBPercent'")
    }
    return notes
  }

  /// Compares an entry with the last one of its code. In a table that people made, a later first
  /// day begins a new period, and other values in the same version are refused.
  private mutating func compare(
    _ entry: CatalogueEntry, _ grade: ChargeClass.Grade?, at place: @autoclosure () -> String
  ) throws {
    let values: [AnyHashable] = [
      grade, entry.statedShare, entry.priceLimit, entry.code, entry.from, entry.until,
      entry.isValid,
    ]
    let new = Earlier(
      position: index.entries, from: entry.from, version: entry.version,
      valuesHash: values.hashValue)
    guard let old = earlier.updateValue(new, forKey: entry.key), old.valuesHash != new.valuesHash
    else {
      return
    }
    if isHeaded, let before = old.from, let after = new.from, before < after {
      periods.formUnion([old.position, new.position])
    } else if old.version == new.version {
      guard isHeaded else { return overruled.add(place()) }
      throw Objection(
        "table.repeated_code: \(place()) repeats the code \(entry.key) with other values: keep one "
          + "row, give the later row a later 开始日期, or choose a group with --only")
    }
  }
}
