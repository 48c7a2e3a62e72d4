// A catalogue as scanning firms and offices make it: a table with one row for each archive, or for
// each of its files.
extension ArchiveDescription {
  /// - Returns: `nil` for a file that has no table with a 档号, or with its parts.
  package init?(table source: ByteSource) throws(DocumentFault) {
    guard let file = try TableFile.read(source, today: nil) else { return nil }
    try self.init(file)
  }

  init?(_ file: TableFile) throws(DocumentFault) {
    let found = try HeadedTable.all(in: file, CatalogueColumn.names, isLiteral: true) { columns in
      let labels = Set(columns.map(\.label))
      return labels.contains("档号") || labels.isSuperset(of: ["全宗号", "件号"])
    }
    guard !found.tables.isEmpty else { return nil }
    var entries: [Entry] = []
    var places: [String: Int] = [:]
    var notes = found.notes
    for table in found.tables {
      let columns = CatalogueColumn.all(of: table.headings.texts)
      var rows = try table.rows()
      while let row = try rows.next()?.row {
        let entry = Entry(row, columns)
        guard let place = places[entry.label] else {
          places[entry.label] = entries.count
          entries.append(entry)
          continue
        }
        entries[place] = entries[place].adding(entry, at: row.place)
      }
      notes += rows.notes
    }
    guard !entries.isEmpty else { throw .missing("档号", sought: ["a row below the headings"]) }
    self.init(catalogue: entries, notes: notes)
  }
}

extension FileReading {
  /// - Returns: `nil` for a table that is no catalogue of archives.
  init?(archives file: TableFile) throws(DocumentFault) {
    guard let description = try ArchiveDescription(file) else { return nil }
    var transfer = ArchiveTransfer()
    for entry in description.entries { transfer.files.append(try entry.file.get()) }
    self.init(
      content: .transfer(transfer), encodingName: file.text?.encodingName, notes: description.notes)
  }
}

/// One column of a catalogue, and what its cells say.
private struct CatalogueColumn {
  enum Meaning: Hashable {
    /// By its place in the table of fields.
    case field(Int)
    case files, size, checksum, person, rowNumber, other
  }

  /// Each begins with the usual heading.
  private static let headings: [(names: [String], meaning: Meaning?)] = [
    (["档号", "档案号", "档案编号"], nil), (["题名", "文件题名", "标题"], nil),
    (["日期", "成文日期", "形成日期", "文件日期", "归档日期"], nil), (["立档单位", "立档单位名称"], nil),
    (["人名", "姓名"], nil), (["全宗号"], nil), (["件号"], nil), (["保管期限"], nil), (["页数"], nil),
    (
      ["文件名", "电子档案名称", "计算机文件名", "电子文件名", "电子文件名称", "文件路径", "路径", "文件夹"],
      .files
    ),
    (["计算机文件大小"], .size), (["校验码", "md5", "sha1", "sha256", "sha512", "sm3"], .checksum),
    (["身份证号", "身份证号码", "证件号码", "社会保障号码"], .person), (["序号"], .rowNumber),
  ]
  static let names: ColumnNames = ColumnNames(headings.map { TableColumn($0.names) })

  let heading: String
  let meaning: Meaning

  /// If two columns have one meaning, the column with the more usual heading counts.
  static func all(of texts: [String]) -> [CatalogueColumn] {
    let found = texts.map(meaning(of:))
    var taken: Set<Meaning> = []
    var meanings = texts.map { _ in Meaning.other }
    for place in texts.indices.sorted(by: { (found[$0].rank, $0) < (found[$1].rank, $1) })
    where taken.insert(found[place].meaning).inserted {
      meanings[place] = found[place].meaning
    }
    return texts.indices.map { place in
      let heading = texts[place].isEmpty ? SheetPlace.letters(of: place) : texts[place]
      return CatalogueColumn(heading: heading, meaning: meanings[place])
    }
  }

  private static func meaning(of text: String) -> (meaning: Meaning, rank: Int) {
    let heading = Heading(text)
    let key = heading.chosen ?? heading.key
    let known = headings.first { $0.names.contains(key) }
    let field = ArchivedFile.fields.match(column: known?.names[0] ?? key).map { $0.field }
    return (
      known?.meaning ?? field.map(Meaning.field) ?? .other, known?.names.firstIndex(of: key) ?? 0
    )
  }
}

extension ArchiveDescription.Entry {
  fileprivate init(_ row: TableRow, _ columns: [CatalogueColumn]) {
    do {
      let file = try ArchivedFile(row, columns).settled
      self.init(label: file.fullCode ?? row.place, file: .success(file))
    } catch {
      let field = ArchivedFile.fields.match("档号").map { CatalogueColumn.Meaning.field($0.field) }
      let code = columns.firstIndex { $0.meaning == field }.flatMap { row[$0] }
      self.init(label: code ?? row.place, file: .failure(error))
    }
  }

  /// A further row of the same 档号 adds documents, and must not describe another archive.
  fileprivate func adding(_ row: Self, at place: String) -> Self {
    guard case .success(var first) = file else { return self }
    guard case .success(let next) = row.file else { return row }
    let pairs = [
      ("题名", first.title, next.title), ("人名", first.person, next.person),
      ("身份证号", first.personNumber, next.personNumber),
      ("保管期限", first.retention?.outline.words, next.retention?.outline.words),
    ]
    for case (let field, let earlier?, let later?) in pairs where earlier != later {
      // An identity number is not repeated.
      let isShown = field != "身份证号"
      let fault = DocumentFault.contradictory(
        field, ("an earlier row of this 档号", isShown ? earlier : "…"),
        (place, isShown ? later : "…"))
      return Self(label: label, file: .failure(fault))
    }
    first.documents += next.documents
    let known = Set(first.outline.entries.map(\.value) + first.further.map { .text($0.value) })
    let stated = next.outline.entries.filter { !known.contains($0.value) }.compactMap { entry in
      entry.value.words.map { UnreadText(place: entry.label, value: $0) }
    }
    for text in stated + next.further where !known.contains(.text(text.value)) {
      let name = "\(text.place)[\(first.further.count + 1)]"
      first.further.append(UnreadText(place: name, value: text.value))
    }
    return Self(label: label, file: .success(first))
  }
}

extension ArchivedFile {
  fileprivate init(_ row: TableRow, _ columns: [CatalogueColumn]) throws(DocumentFault) {
    self.init()
    var size: Int?
    var digest: FileDigest?
    for (index, column) in columns.enumerated() {
      guard let text = try row.value(at: index, named: column.heading, maySum: false) else {
        continue
      }
      let place = row.place(of: index, named: column.heading)
      switch column.meaning {
      case .field(let field): try set(Self.fields.list[field], to: text, at: place)
      case .files: documents = ArchivedDocument.all(named: text)
      case .size:
        size = Int(written: text)
        if size == nil { throw Int.fault(place: place, value: text) }
      case .checksum:
        digest = FileDigest(written: text)
        if digest == nil { throw FileDigest.fault(place: place, value: text) }
      case .person:
        guard let number = CodeText.read(text) else { throw .unlikeCode(text, at: place) }
        personNumber = number
        further.append(UnreadText(place: column.heading, value: number))
      case .other: further.append(UnreadText(place: column.heading, value: text))
      case .rowNumber: break
      }
    }
    guard size != nil || digest != nil else { return }
    guard documents.count < 2 else {
      throw .unknownValue(
        "\(documents.count) files", at: row.place, accepted: "one file in a row with a checksum")
    }
    if documents.isEmpty { documents = [ArchivedDocument()] }
    documents[0].size = size
    documents[0].digest = digest
  }

  private mutating func set(_ field: Field<Self>, to text: String, at place: String)
    throws(DocumentFault)
  {
    guard case .value(let form) = field.form else {
      return further.append(UnreadText(place: field.label, value: text))
    }
    if field.key == "code", CodeText.isShortened(text) { throw .unlikeCode(text, at: place) }
    let written = form.day == nil ? text : SerialDate.text(ofUnformatted: text) ?? text
    let isPages = field.key == "pages" && text.hasSuffix("页")
    guard form.set(isPages ? String(text.dropLast()) : written, &self) else {
      throw form.fault(place, text)
    }
  }
}
