/// Reads a catalogue of the medical insurance row by row, as 9102 delivers it or people keep it.
public struct CatalogueReader: ~Copyable {
  private var rows: ContentRows<CatalogueEntry>
  /// The sheets that follow.
  private var parts: ArraySlice<CatalogueFile.Part>
  private var effective: Int?
  private var earlierNotes: [Note] = []

  /// Begins at the first entry.
  init(_ file: CatalogueFile) throws(DocumentFault) {
    rows = try ContentRows(file.parts[0].form, names: file.parts[0].names)
    parts = file.parts.dropFirst()
    effective = file.parts[0].effective
  }

  /// What is written unusually, once for each column, up to the last entry that was read.
  public var notes: [Note] { earlierNotes + rows.notes.list }

  /// The row of the last entry.
  package var place: String { rows.row?.place ?? "" }

  /// The next entry, or `nil` at the end.
  public mutating func next() throws(DocumentFault) -> CatalogueEntry? {
    while true {
      if var entry = try rows.next() {
        let row = rows.row
        if let row, let effective { entry.narrow(from: row[effective], until: row[effective + 1]) }
        try entry.settle(place: row?.place ?? "")
        return entry
      }
      guard let part = parts.popFirst() else { return nil }
      earlierNotes = notes
      effective = part.effective
      rows = try ContentRows(part.form, names: part.names)
    }
  }
}

extension CatalogueEntry {
  /// Keeps the days that also lie in a second period. Another edition may have other values in
  /// those columns, so only days count.
  fileprivate mutating func narrow(from start: String?, until end: String?) {
    from = [from, start.flatMap { WrittenDate($0)?.date }].compactMap(\.self).max()
    until = [until, end.flatMap { WrittenDate($0)?.date }].compactMap(\.self).min()
  }
}

/// A catalogue in a file, recognised by its columns.
public struct CatalogueFile: Sendable {
  /// A text, or one sheet of a workbook.
  struct Part: Sendable {
    let form: TableForm
    let names: [String]
    /// The column of 生效时间 in a table without a header.
    var effective: Int?
  }

  /// The call that delivers it, such as 1301; `nil` for a table with a header of its own.
  public let call: String?
  /// What it lists, such as 西药中成药目录.
  public let name: String
  /// At least one.
  private(set) var parts: [Part]

  /// Looks at the first rows.
  /// - Returns: `nil` for a text that is no catalogue.
  init?(_ head: TableHead) {
    if let header = head.header {
      let isEntry = { (entry: CatalogueEntry) in
        (entry.code ?? entry.insuranceCode) != nil
          && (entry.name ?? entry.registeredName ?? entry.genericName ?? entry.version
            ?? entry.grade ?? entry.ownCode) != nil
      }
      // Lists of charges name the same codes.
      let isOfCharges = header.contains { FieldName.folded($0) == "feedetlsn" }
      guard !isOfCharges, head.fits(header, isEntry) else { return nil }
      (call, name, parts) = (nil, "医保目录", [Part(form: head.form, names: header)])
      return
    }
    let layouts = CatalogueLayout.all.filter { $0.columns <= head.columns }
      .sorted { ($0.columns, $1.call) > ($1.columns, $0.call) }
    guard let layout = layouts.first(where: { $0.fits(head) }) else { return nil }
    (call, name) = (layout.call, layout.name)
    let names = layout.names(of: head.columns)
    parts = [Part(form: head.form, names: names, effective: layout.effective)]
  }

  /// Begins at the first entry.
  public func entries() throws(DocumentFault) -> CatalogueReader { try CatalogueReader(self) }

  /// Adds the entries of a further sheet.
  mutating func append(_ other: CatalogueFile) { parts += other.parts }

  /// Refuses a table whose classes, shares, limits or days may stand in a column that is not read.
  package func checkHeadings() throws(DocumentFault) {
    for part in parts where call == nil {
      try RowTable<CatalogueEntry>(part.names).headings.checkLookalikes(of: part.form)
      let fields = CatalogueEntry.fields
      let codes = part.names.filter { fields.isNamed("med_list_codg", in: [$0]) }
      guard codes.allSatisfy({ Heading($0).chosen == nil }) else { continue }
      // Two lists side by side.
      guard Set(codes.map { Heading($0).key }).count == codes.count else {
        throw .twoColumns(codes, for: "目录编码")
      }
      // Beside 医保目录编码, a column such as 项目编码 may have a hospital's own codes.
      let national = part.names.filter { fields.isNamed("hilist_code", in: [$0]) }
      if !national.isEmpty, !codes.isEmpty, codes.allSatisfy({ fields.match(column: $0) == nil }) {
        throw .twoColumns(codes + national, for: "目录编码")
      }
    }
  }
}

extension SoughtTable {
  /// The columns of a catalogue that people keep.
  package static var catalogue: SoughtTable {
    let columns = CatalogueEntry.fields.columnNames.columns
    var table = SoughtTable(columns)
    table.alternatives = [columns.filter(\.usage.isKey)]
    return table
  }
}

/// What a whole catalogue has: which entry of each code is the newest.
public struct CatalogueIndex: Sendable {
  private struct Newest {
    var entry: Int
    var version: String
  }

  /// All entries.
  public private(set) var entries = 0
  /// Entries that are not in force.
  public private(set) var ended = 0
  private var newest: [String: Newest] = [:]

  /// Different codes.
  public var codes: Int { newest.count }

  /// Reads all entries.
  public init(_ file: CatalogueFile) throws(DocumentFault) {
    var reader = try file.entries()
    while let entry = try reader.next() { add(entry) }
  }

  /// Without entries.
  package init() {}

  /// Whether an entry is the newest of its code. Entries count from 0 in the order of the file.
  public func isNewest(_ entry: CatalogueEntry, at position: Int) -> Bool {
    newest[entry.key]?.entry == position
  }

  /// Takes the next entry of the file.
  package mutating func add(_ entry: CatalogueEntry) {
    if entry.isValid == false { ended += 1 }
    let new = Newest(entry: entries, version: entry.version ?? "")
    entries += 1
    let code = entry.key
    if let old = newest[code], Self.isOlder(new.version, than: old.version) { return }
    newest[code] = new
  }

  /// Versions are numbers such as 10 and V10, or texts that end with a day.
  private static func isOlder(_ left: String, than right: String) -> Bool {
    let common = zip(left, right).prefix { $0 == $1 && !$0.isNumber }.count
    let (left, right) = (left.dropFirst(common), right.dropFirst(common))
    if left.utf8.count != right.utf8.count, left.utf8.allSatisfy(\.isDigit),
      right.utf8.allSatisfy(\.isDigit)
    {
      return left.utf8.count < right.utf8.count
    }
    return left < right
  }
}
