internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// One entry of a package or catalogue with the files that were found for it. Nothing of them is
/// read until its record is made.
struct ArchiveCase: Sendable {
  /// A document of the entry, and where its bytes are.
  struct Document: Sendable {
    enum Location: Sendable {
      case file(OriginalFile)
      case embedded([UInt8])
      case missing
    }

    let name: String
    let location: Location
    /// The statement of its size and checksum.
    var stated: ArchivedDocument?
  }

  /// The package or catalogue.
  let source: OriginalFile
  let entry: ArchivedFile
  let description: ArchiveDescription
  var documents: [Document] = []
  /// The names of the documents in its folder that its entry does not name.
  var surplus: [String] = []
  /// The files that releases up to 0.3.2 took for it, in their order.
  var releasedFiles: [OriginalFile] = []

  /// The bytes of its documents. An entry without any costs as much as a small one.
  var byteCount: Int {
    documents.reduce(4 << 10) { sum, document in
      switch document.location {
      case .file(let file): sum + min(file.bytesCount, 1 << 40)
      case .embedded(let bytes): sum + bytes.count
      case .missing: sum
      }
    }
  }

  /// Reads its documents. It may run programs of the host, if the import checks them.
  func record(_ reading: Archives.Reading, _ files: SharedFiles, algorithm: String) throws
    -> NewRecord
  {
    var record = try reading.record(of: entry, in: description)
    let name = record.label
    let missing = documents.filter { if case .missing = $0.location { true } else { false } }
    // A reader of one archive must not get the entries of the others.
    let isOwnFile = description.isPackage && description.entries.count == 1
    let isMain = isOwnFile && source.bytesCount <= SealedContent.bytesMax
    let main = try isMain ? files.source(of: source).document() : entry.entry.sortedJSON()
    var documents = documents
    if isOwnFile, !isMain {
      documents.append(Document(name: DocumentPath(source.name).name, location: .file(source)))
    }
    let contents = try ArchiveContents(
      main: main, documents: documents.map { ($0.name, $0.file(in: files)) }, algorithm: algorithm)
    for (document, file) in zip(documents.filter { $0.file(in: files) != nil }, contents.files) {
      if let stated = document.stated { try file.check(against: stated) }
    }
    record.take(contents, numbered: entry.fullCode ?? "")
    if !missing.isEmpty || documents.isEmpty {
      let names = missing.isEmpty ? "文档" : missing.map(\.name).listed
      record.flaws.append(
        "\(name) is filed without \(names): import the folder that has its documents, with --update"
      )
    }
    if !surplus.isEmpty {
      record.flaws.append("\(name) is filed with documents that its entry lacks: \(surplus.listed)")
    }
    if let code = entry.asReleased.fullCode {
      record.released = NewRecord.Released(name: reading.name(of: code)) {
        try released(from: files)
      }
    }
    try reading.check(&record, main: main, documents: contents.files)
    return record
  }

  /// The contents that releases up to 0.3.2 sealed for this entry, and whether they have all of it.
  private func released(from files: SharedFiles) throws -> ([PlainContent], isWhole: Bool) {
    let limit = Limits.attachmentsPerCall * SealedContent.bytesMax
    var held: [[UInt8]] = []
    for file in releasedFiles {
      guard file.bytesCount <= limit, held.joined().count <= limit else { return ([], false) }
      let bytes = try files.source(of: file).document()
      if !held.contains(bytes) { held.append(bytes) }
    }
    let isAlone = description.entries.count == 1
    let main =
      try isAlone ? files.source(of: source).document() : entry.asReleased.entry.sortedJSON()
    let found = documents.compactMap { if case .file(let file) = $0.location { file } else { nil } }
    let hasAll = held.count >= found.count && Set(releasedFiles).isSuperset(of: found)
    let isWhole = hasAll && (isAlone || entry.asReleased == entry)
    return (ArchiveContents.released(main: main, files: held), isWhole)
  }
}

extension ArchiveCase.Document {
  fileprivate func file(in files: SharedFiles) -> CaseFile? {
    switch location {
    case .file(let file): files.open(file, as: name)
    case .embedded(let bytes): CaseFile(name: name, bytes, digest: FileList.digest)
    case .missing: nil
    }
  }
}

extension SharedFiles {
  func open(_ file: OriginalFile, as name: String) -> CaseFile {
    CaseFile(name: name, size: file.bytesCount, source: source(of: file), digest: FileList.digest)
  }
}
