/// Tells what the tables of a file are: a catalogue, settlements or payments.
struct KnownTables {
  private let file: TableFile
  /// Why a table with the headings of a known one was not taken for it.
  private var fault: DocumentFault?
  /// The same for a table with as many columns as a known one.
  private var doubt: DocumentFault?
  private var firstRow: [String] = []
  private var headings: [Note] = []
  private var notes: Notes

  init(_ file: TableFile, today: CalendarDate?) {
    self.file = file
    notes = Notes(today: today)
  }

  /// Why `reading` gave nothing.
  var refusal: DocumentFault {
    if let fault = fault ?? doubt { return fault }
    guard file.text == nil || firstRow.count > 1 else { return .unknownFile(places: []) }
    let cells = DocumentFault.clipped(firstRow.joined(separator: ", "), to: 400)
    return DocumentFault(
      code: "file.unknown_kind", place: "file", value: cells,
      description: firstRow.isEmpty
        ? "The workbook has no value in a visible sheet."
        : "The file is a table of no known kind; its widest first row has: \(cells).",
      remedy: firstRow.isEmpty
        ? "Show the sheet that is meant, or fetch the file again."
        : "Name its columns with --column; docs/guides/tables.md has the headings of each kind.")
  }

  /// - Returns: `nil` if the file has no known table.
  mutating func reading() throws(DocumentFault) -> FileReading? {
    var content = try PaymentTable.batch(in: file, &notes).map(FileContent.payments)
    if content == nil { content = try listed() }
    if content == nil { content = try bankText() }
    guard let content else { return nil }
    return FileReading(
      content: content, encodingName: file.text?.encodingName, notes: notes.list,
      headings: headings, notesLeftOut: notes.leftOut)
  }

  /// A catalogue may go on over several sheets.
  private mutating func listed() throws(DocumentFault) -> FileContent? {
    let file = file
    let (found, left) = try file.read { form throws(DocumentFault) in
      try content(of: TableHead(form, isName: Self.isName)).map { (content: $0, form: form) }
    }
    guard var content = found.first?.content else { return nil }
    for other in found.dropFirst() {
      guard case .catalogue(var all) = content, case .catalogue(let more) = other.content else {
        throw .severalSheets(found.map(\.form))
      }
      all.append(more)
      content = .catalogue(all)
    }
    let names =
      if case .catalogue = content { CatalogueEntry.fields.columnNames } else {
        SettlementLine.fields.columnNames
      }
    try file.checkSheets(beside: found.map(\.form), names)
    for note in left { notes.add(note) }
    return content
  }

  private mutating func content(of head: TableHead) throws(DocumentFault) -> FileContent? {
    for row in (head.titles + head.rows).prefix(TableHead.rowsMax / 2) {
      if row.texts().count > firstRow.count { firstRow = row.texts() }
    }
    if let header = head.header, header.count >= firstRow.count { firstRow = header }
    if let file = CatalogueFile(head) {
      try take(head, as: CatalogueEntry.self)
      return .catalogue(file)
    }
    if let file = SettlementTable(head) {
      try take(head, as: SettlementLine.self)
      return .settlements(file)
    }
    guard let header = head.header else {
      if !head.form.hasBars { doubt = doubt ?? Self.doubt(about: head) }
      return nil
    }
    fault = fault ?? Self.fault(of: head, under: header)
    // A text may still be read in another form, but a sheet would be left out.
    if let fault, head.form.sheet != nil { throw fault }
    return nil
  }

  private mutating func take<Content: Tabular>(
    _ head: TableHead, as type: Content.Type
  ) throws(DocumentFault) {
    guard let header = head.header else { return try head.form.checkSeen() }
    let found = RowTable<Content>(header).headings
    try found.check(head.form, titles: head.titles)
    headings += found.notes(of: head.form)
  }

  private mutating func bankText() throws(DocumentFault) -> FileContent? {
    // Some column of any table may look like the sum of a batch.
    guard fault == nil else { return nil }
    if let text = file.text {
      let bytes = try SourceText(text.bytes.bytes(most: FileLimits.document.bytes)).bytes
      return try PaymentText(bytes)?.batch(&notes).map(FileContent.payments)
    }
    var notes = notes
    let found =
      try file.read { form throws(DocumentFault) in
        guard let batch = try PaymentText(sheet: form)?.batch(&notes) else { return nil }
        for note in form.notes.list { notes.add(note) }
        return (batch: batch, form: form)
      } as (tables: [(batch: PaymentBatch, form: TableForm)], notes: [Note])
    guard found.tables.count < 2 else { throw .severalSheets(found.tables.map(\.form)) }
    for note in found.notes { notes.add(note) }
    self.notes = notes
    return found.tables.first.map { .payments($0.batch) }
  }

  /// Why a table is refused that has the headings of a known one.
  private static func fault(of head: TableHead, under header: [String]) -> DocumentFault? {
    let settlements = SettlementLine.fields
    if settlements.isNamed("medfee_sumamt", in: header),
      ["setl_id", "mdtrt_id", "psn_no", "fund_pay_sumamt"].contains(where: {
        settlements.isNamed($0, in: header)
      })
    {
      return head.fault(header, of: SettlementLine.self)
        ?? lack(of: "fund_pay_sumamt", settlements, in: header, head.form)
    }
    let entries = CatalogueEntry.fields
    // Lists of charges name the same codes and classes.
    guard !header.contains(where: { FieldName.folded($0) == "feedetlsn" }) else { return nil }
    let hasClass = entries.isNamed("chrgitm_lv", in: header)
    guard hasClass || entries.isNamed("med_list_codg", in: header) else { return nil }
    return head.fault(header, of: CatalogueEntry.self)
      ?? (hasClass ? lack(of: "med_list_codg", entries, in: header, head.form) : nil)
  }

  /// A table lacks the column of a field, or values in most of its cells.
  private static func lack<Content>(
    of name: String, _ fields: FieldTable<Content>, in header: [String], _ form: TableForm
  ) -> DocumentFault? {
    guard let column = fields.match(name).map({ fields.columnNames.columns[$0.field] }) else {
      return nil
    }
    guard fields.isNamed(name, in: header) else { return .missing(column, among: header, of: form) }
    return DocumentFault(
      code: "document.value_missing", place: column.label, value: "nothing",
      description: "The table has no rows, or most of them have no \(column.label).",
      remedy: "Fill in the \(column.label) of each row.")
  }

  /// Why a table without headings is refused that has the columns of a known one.
  private static func doubt(about head: TableHead) -> DocumentFault? {
    let kind: String
    let fault: DocumentFault?
    // Many tables have as many columns: the flag and the codes must stand in their places too.
    func hasFlags(at column: Int?) -> Bool {
      let fitting = head.rows.count { row in
        column.flatMap { row[$0] }.flatMap(Bool.init(written:)) != nil
          && row[0].flatMap(CodeText.read) != nil
      }
      return fitting * 2 > head.rows.count
    }
    if head.columns == SettlementTable.columns.count + 1, hasFlags(at: head.columns - 2),
      head.rows.allSatisfy({ $0[3]?.contains(where: \.isNumber) != false })
    {
      kind = "3202"
      fault = head.fault(SettlementTable.columns, of: SettlementLine.self)
    } else if let layout = CatalogueLayout.all.first(where: { layout in
      layout.columns == head.columns && hasFlags(at: layout.names.first { $1 == "vali_flag" }?.key)
    }) {
      kind = layout.call
      fault = head.fault(layout.names(of: head.columns), of: CatalogueEntry.self)
    } else {
      return nil
    }
    return fault.map { .unlikeTable(of: kind, columns: head.columns, $0) }
  }

  private static func isName(_ text: String) -> Bool {
    CatalogueEntry.fields.columnNames.match(text) != nil
      || SettlementLine.fields.columnNames.match(text) != nil
  }
}
