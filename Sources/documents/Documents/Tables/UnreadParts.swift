// The sheets and columns that no reader took, and that refuse their file.

extension TableFile {
  /// Refuses a sheet that is left out although it has most of the headings of one that is read.
  /// - Returns: The refusal of a further sheet that has a known column on which money depends.
  @discardableResult
  func checkSheets(beside taken: [TableForm], _ names: ColumnNames) throws(DocumentFault)
    -> DocumentFault?
  {
    guard !taken.isEmpty, taken.count < tables.count else { return nil }
    var read: [[TableColumn]] = []
    var left: [(sheet: String, columns: [TableColumn])] = []
    for form in tables.joined() {
      guard let sheet = form.sheet?.name, sheet != FormColumn.guideSheet else { continue }
      let head = try TableHead(form) { names.match($0) != nil }
      let headings = Headings(head.header ?? [], names)
      // The user's letter for a column says nothing about another sheet.
      let columns = names.columns.filter { headings[$0].contains { headings.fits[$0] != .chosen } }
      if taken.contains(where: { $0.sheet?.name == sheet }) {
        read.append(columns)
      } else if columns.count > 1, !head.rows.isEmpty {
        left.append((sheet, columns))
      }
    }
    for (sheet, columns) in left {
      for other in read where other.count(where: columns.contains) * 2 > other.count {
        throw .unreadSheet(sheet, with: columns, unlike: other)
      }
    }
    return left.first { $0.columns.contains { $0.usage.measure != nil } }
      .map { .unreadSheet($0.sheet, with: $0.columns, unlike: read.first ?? []) }
  }
}

extension HeadedTable {
  /// Refuses a column that is not read, for tables in which any column may decide money.
  package func checkAllRead(except remarks: [String]) throws(DocumentFault) {
    for place in headings.unread where !remarks.contains(Heading(headings.texts[place]).key) {
      let (text, column) = (headings.texts[place], form.place(ofColumn: place))
      throw DocumentFault(
        code: "table.unread_column", place: column, value: text,
        description:
          "\(column) has the heading “\(DocumentFault.clipped(text))”, which is not read.",
        remedy: "Name it with --column, or give it the heading 备注 if it decides nothing.")
    }
    try checkAmountsRead(except: remarks)
  }

  /// Refuses a column that is not read, if its heading has one of these words.
  package func checkRead(headingsWith words: [String]) throws(DocumentFault) {
    for place in headings.unread
    where words.contains(where: Heading(headings.texts[place]).key.contains) {
      let column = form.place(ofColumn: place)
      let text = headings.texts[place]
      throw DocumentFault(
        code: "table.unread_column", place: column, value: text,
        description:
          "\(column) has the heading “\(DocumentFault.clipped(text))”, which is not read.",
        remedy: "If it has the figures that count, delete the column that they replace, and give "
          + "it that heading. Otherwise give it the heading 备注.")
    }
  }

  /// Refuses a text or sheet with a table that has fewer than two of these columns.
  /// - Parameter file: Names the file in the refusal.
  package static func checkNoneLeftOut(in source: ByteSource, columns: [TableColumn], file: String)
    throws(DocumentFault)
  {
    let names = ColumnNames(columns)
    for forms in try TableFile.read(source, today: nil)?.tables ?? [] {
      guard forms.first?.sheet?.name != FormColumn.guideSheet else { continue }
      var isRead = false
      var headings: [String] = []
      for form in forms {
        let known = try TableHead(form) { names.match($0) != nil }
        if known.header != nil { isRead = true }
        let head = try TableHead(form, isHeaded: true) { names.match($0) != nil }
        let header = head.header?.filter { !$0.isEmpty } ?? []
        if header.count > headings.count, !head.rows.isEmpty { headings = header }
      }
      guard !isRead, headings.count > 1 else { continue }
      let place = forms.first?.sheet.map { "\(file), \(SheetPlace.sheet($0.name))" } ?? file
      let list = DocumentFault.clipped(headings.joined(separator: ", "), to: 400)
      throw DocumentFault(
        code: "table.unread_sheet", place: place, value: list,
        description: "\(place) has a table that is not read, with the headings \(list).",
        remedy: "Give its columns the template's headings, or leave it out.")
    }
  }

  /// Refuses amounts in a sheet or a column that is not read, also under no heading.
  package func checkAmountsRead(except remarks: [String]) throws(DocumentFault) {
    if let unreadSheet { throw unreadSheet }
    // Headings such as 住院号 and 校验码 stand above numbers that name something.
    let unread = headings.unread.filter {
      let key = Heading(headings.texts[$0]).key
      return !remarks.contains(key) && !key.hasSuffix("号") && !key.hasSuffix("码")
    }
    let columns = unread + headings.unnamed(in: form)
    var rows = try rows()
    while !columns.isEmpty, let row = try rows.next()?.row {
      for column in columns {
        guard let text = row[column], text.mayBeAmount || row.flaws[column] == .formula else {
          continue
        }
        let name = unread.contains(column) ? headings.texts[column] : SheetPlace.letters(of: column)
        let place = row.place(of: column, named: DocumentFault.clipped(name))
        throw DocumentFault(
          code: "table.unread_column", place: place, value: text,
          description:
            "\(place) has the figure “\(DocumentFault.clipped(text))” in a column that is not "
            + "read.",
          remedy: "Enter it in the template's columns, as the sheet 填写说明 says, or give its column "
            + "the heading 备注 if it decides nothing.")
      }
    }
  }
}

extension Headings {
  /// The columns without a heading, in a table that has headings.
  func unnamed(in form: TableForm) -> [Int] {
    guard !form.headingRows.isEmpty else { return [] }
    return (0..<form.columns).filter { $0 >= texts.count || texts[$0].isEmpty }
  }
}

extension String {
  /// Whether it is a figure other than 0. Eight digits or more alone are a day or a telephone.
  fileprivate var mayBeAmount: Bool {
    let text = withoutWideLetters
    guard text.utf8.count < 8 || !text.utf8.allSatisfy(\.isDigit) else { return false }
    return Fen(yuan: text).map { $0 != .zero }
      ?? DecimalNumber(text.filter { !"万元%".contains($0) }).map { $0 != .zero } ?? false
  }
}

extension DocumentFault {
  fileprivate static func unreadSheet(
    _ sheet: String, with columns: [TableColumn], unlike other: [TableColumn]
  ) -> DocumentFault {
    let place = "\(SheetPlace.sheet(sheet))"
    let lacking = other.filter { !columns.contains($0) }.map(\.label).joined(separator: ", ")
    return DocumentFault(
      code: "table.unread_sheet", place: place, value: lacking,
      description: lacking.isEmpty
        ? "\(place) has the table's headings, but most of its rows lack their values."
        : "\(place) looks like a part of the table, but lacks the columns \(clipped(lacking)).",
      remedy: "Complete the sheet, or hide it if its rows do not count.")
  }
}
