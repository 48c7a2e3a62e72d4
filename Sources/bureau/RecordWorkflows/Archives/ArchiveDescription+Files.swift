internal import Documents

// Finds the files of an import that can describe archives.

/// The order in which an import reads the files that may describe archives.
private struct ReadingOrder: Comparable {
  let depth: Int
  let isTable: Bool
  let position: Int

  static func < (left: ReadingOrder, right: ReadingOrder) -> Bool {
    if left.depth != right.depth { return left.depth < right.depth }
    if left.isTable != right.isTable { return right.isTable }
    return left.position < right.position
  }
}

extension [OriginalFile] {
  /// The files that may be packages or catalogues: the upper folders first, and in each XML before
  /// tables, as a table beside a package is mostly one of its documents.
  var descriptions: [OriginalFile] {
    let ranked = enumerated().compactMap {
      position, file -> (rank: ReadingOrder, file: OriginalFile)? in
      let path = DocumentPath(file.name)
      guard !path.isLitter, path.name.uppercased() != ArchiveDescription.explanationName else {
        return nil
      }
      let isTable = ArchiveDescription.tableEndings.contains(path.ending)
      guard isTable || ArchiveDescription.textEndings.contains(path.ending) else { return nil }
      return (ReadingOrder(depth: path.parts.count, isTable: isTable, position: position), file)
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.file)
  }
}

extension ArchiveDescription {
  fileprivate static let tableEndings: Set<String> = ["csv", "tsv", "xlsx", "xls", "et"]
  fileprivate static let textEndings: Set<String> = ["xml", "eep", "gz", "txt", "dat", ""]

  /// - Returns: `nil` for a file of another kind.
  init?(_ file: OriginalFile, in files: SharedFiles, choices: TableChoices) throws(DocumentFault) {
    var source = files.source(of: file)
    source.choices = choices
    let isTable = Self.tableEndings.contains(DocumentPath(file.name).ending)
    guard !isTable else {
      try self.init(table: source)
      return
    }
    guard let head = try? source.head() else { return nil }
    switch FileForm(head) {
    case .pdf, .picture, .other: return nil
    case .text where FileForm.ending(of: head) == "xml":
      if let bytes = try? source.document(), let found = try Self(xml: bytes) {
        self = found
        return
      }
    case .unknown, .zip:
      if let found = try? Self(table: source) {
        self = found
        return
      }
      if case .zip = FileForm(head) { return nil }
    case .text, .gzip: break
    }
    guard let content = try? FileReader().read(source).content else { return nil }
    self.init(content)
  }
}

extension FileList {
  /// Whether one of its uppermost files is a catalogue of archives.
  package var hasArchiveCatalogue: Bool {
    let shared = SharedFiles()
    return files.descriptions.prefix(4).contains {
      (try? ArchiveDescription($0, in: shared, choices: names.choices))?.isPackage == false
    }
  }
}
