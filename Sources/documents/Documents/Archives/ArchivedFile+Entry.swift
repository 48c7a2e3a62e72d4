// The number of an archive, and its entry as the JSON object that is sealed.
extension ArchivedFile {
  private static let furtherKey: String = "further"
  /// The keys that a scan's entry has besides those of the fields.
  private static let scanKeys: Set<String> = ["备注", "证件号码"]

  /// The number of the file as a whole (档号), also where only its parts are written.
  package var fullCode: String? {
    if let code { return code }
    let term = retention.map { $0.years == 0 ? "Y" : "D\($0.years)" }
    let parts = [fonds, catalogue, year.map { "\($0)" }, term, category ?? office, volume, piece]
      .compactMap(\.self)
    return parts.count > 2 ? parts.joined(separator: "-") : number
  }

  /// The catalogue's entry for this file alone, with the texts that no field took.
  public var entry: Outline {
    let texts = further.map {
      Outline.Entry(key: $0.place, label: $0.place, value: .text($0.value))
    }
    var entry = outline
    entry.add(Self.furtherKey, "其他信息", texts.isEmpty ? nil : .group(Outline(texts)))
    return entry
  }

  /// The file as releases up to 0.3.2 read it. Their archives have this name and this entry.
  package var asReleased: ArchivedFile {
    var file = self
    file.catalogue = nil
    file.remark = nil
    file.position = nil
    file.further = []
    file.documents.removeAll(where: \.isOnlyNamed)
    return file
  }

  /// The same, where its place in the catalogue stands for a missing number of the piece.
  var settled: ArchivedFile {
    guard piece == nil || piece == position else { return self }
    var file = self
    file.piece = position
    file.position = nil
    return file
  }

  /// The archives that a main file describes; `nil` for a file that is no package, catalogue or
  /// entry.
  package static func all(describedBy main: [UInt8]) -> [ArchivedFile]? {
    guard case .text = FileForm(main) else { return nil }
    guard FileForm.ending(of: main) == "xml" else { return ArchivedFile(entry: main).map { [$0] } }
    return (try? ArchiveDescription(xml: main))?.entries.compactMap { try? $0.file.get() }
  }

  /// The documents that a package carries inside; none for any other file.
  package static func carried(by file: CaseFile) throws(DocumentFault) -> [[UInt8]] {
    guard ["xml", "eep"].contains(DocumentPath(file.name ?? "").ending),
      file.size <= FileLimits.document.bytes
    else { return [] }
    return try (all(describedBy: file.source.document()) ?? []).flatMap(\.documents).compactMap(
      \.embedded)
  }

  /// Reads what `entry` wrote; `nil` for other JSON.
  package init?(entry json: [UInt8]) {
    guard FileForm.ending(of: json) == "json",
      let document = try? Document(SourceText(json).bytes, limits: FileLimits.document)
    else { return nil }
    let keys = Set(document.children(of: 0).map(document.name(of:)))
    let own = Self.scanKeys.union(Self.fields.list.map(\.key) + [Self.furtherKey])
    guard keys.isSubset(of: own), !keys.isDisjoint(with: ["code", "fonds", "number"]) else {
      return nil
    }
    self = Self.values(in: document, at: 0)
    documents = document.children(of: 0, named: "documents")
      .filter { document.nodes[$0].hasElements }
      .map { ArchivedDocument.values(in: document, at: $0) }
    let rest = document.children(of: 0, named: Self.furtherKey).flatMap(document.children(of:))
    further = (document.children(of: 0, named: "证件号码") + rest).map {
      UnreadText(place: document.name(of: $0), value: document.text(of: $0))
    }
  }
}

extension Tabular {
  /// The values that an outline has written under their keys, or else under their labels.
  fileprivate static func values(in json: Document, at node: Int) -> Self {
    var content = Self()
    for field in fields.list {
      let nodes = [field.key, field.label].flatMap { json.children(of: node, named: $0) }
      guard case .value(let form) = field.form, let first = nodes.first else { continue }
      _ = form.set(json.text(of: first), &content)
    }
    return content
  }
}
