/// Reads a catalogue of the medical insurance as 9102 delivers it, in bounded memory: a table with
/// tabs, mostly without a header.
public struct CatalogueReader: ~Copyable {
  private var rows: ContentRows<CatalogueEntry>

  /// Begins at the first entry.
  init(_ file: CatalogueFile) throws(DocumentFault) {
    rows = try ContentRows(file.form, names: file.names)
  }

  /// What is written unusually, once for each column, up to the last entry that was read.
  public var notes: [Note] { rows.notes.list }

  /// The next entry, or `nil` at the end.
  public mutating func next() throws(DocumentFault) -> CatalogueEntry? {
    guard var entry = try rows.next() else { return nil }
    let line = rows.line
    try entry.settle(place: "line \(line)")
    return entry
  }
}

/// A catalogue in a file, recognised by its columns.
public struct CatalogueFile: Sendable {
  /// The call that delivers it, such as 1301; `nil` for a table with a header of its own.
  public let call: String?
  /// What it lists, such as 西药中成药目录.
  public let name: String
  let form: TableForm
  let names: [String]

  /// Looks at the first rows.
  /// - Returns: `nil` for a text that is no catalogue.
  init?(_ head: TableHead) {
    form = head.form
    if let header = head.header {
      let isEntry = { (entry: CatalogueEntry) in
        entry.code != nil && (entry.name ?? entry.registeredName ?? entry.version) != nil
      }
      // Lists of charges name the same codes.
      let isOfCharges = header.contains { FieldName.folded($0) == "feedetlsn" }
      guard !isOfCharges, head.fits(header, isEntry) else { return nil }
      (call, name, names) = (nil, "医保目录", header)
      return
    }
    let layouts = CatalogueLayout.all.filter { $0.columns <= head.columns }
      .sorted { ($0.columns, $1.call) > ($1.columns, $0.call) }
    guard let layout = layouts.first(where: { $0.fits(head) }) else { return nil }
    (call, name, names) = (layout.call, layout.name, layout.names(of: head.columns))
  }

  /// Begins at the first entry.
  public func entries() throws(DocumentFault) -> CatalogueReader { try CatalogueReader(self) }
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
    while let entry = try reader.next() {
      if entry.isValid == false { ended += 1 }
      add(entry)
    }
  }

  /// Whether an entry is the newest of its code. Entries count from 0 in the order of the file.
  public func isNewest(_ entry: CatalogueEntry, at position: Int) -> Bool {
    newest[entry.code ?? ""]?.entry == position
  }

  private mutating func add(_ entry: CatalogueEntry) {
    let new = Newest(entry: entries, version: entry.version ?? "")
    entries += 1
    let code = entry.code ?? ""
    if let old = newest[code], Self.isOlder(new.version, than: old.version) { return }
    newest[code] = new
  }

  /// Versions are numbers, or texts that end with a day.
  private static func isOlder(_ left: String, than right: String) -> Bool {
    if left.utf8.count != right.utf8.count, left.utf8.allSatisfy(\.isDigit),
      right.utf8.allSatisfy(\.isDigit)
    {
      return left.utf8.count < right.utf8.count
    }
    return left < right
  }
}
