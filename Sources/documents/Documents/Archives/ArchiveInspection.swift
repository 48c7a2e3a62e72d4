/// What an archive's files say of themselves: three of the four properties of DA/T 70 (四性检测).
/// - Source: docs/spec/30-archives.md, rule F3.
package struct ArchiveInspection: Sendable {
  /// Its raw value is the code that a check records. It names no file: names may tell of a person.
  package enum Problem: String, Sendable {
    case otherChecksum = "other-checksum"
    case unknownChecksum = "unknown-checksum"
    case missingDocument = "missing-document"
    case missingPages = "missing-pages"
    case unreadableFile = "unreadable-file"
    case unexaminedFile = "unexamined-file"
  }

  /// Each with the name of its document, or else the number of its file. For missing pages it has
  /// the counted and the stated number, as `3/5`.
  package private(set) var problems: [(problem: Problem, place: String)] = []

  private typealias Stated = [Int: ArchivedDocument]

  /// It runs a program of the host for each PDF file and picture.
  /// - Parameter main: `nil` for an archive without contents.
  /// - Throws: If a file cannot be read, or a program is missing. That says nothing of the archive.
  package init(main: [UInt8]?, documents: [CaseFile], digest: @escaping FileFolder.Digest)
    throws(DocumentFault)
  {
    guard let main else {
      problems = [(.missingDocument, "1")]
      return
    }
    guard let entries = ArchivedFile.all(describedBy: main) else {
      try examine([CaseFile(name: nil, main, digest: digest)] + documents, stated: [:], from: 1)
      return
    }
    let stated = entries.flatMap(\.documents)
    var files = documents
    // A list has the documents that its package carries.
    if documents.allSatisfy({ $0.name == nil }) {
      files += stated.compactMap(\.embedded).map { CaseFile(name: nil, $0, digest: digest) }
    }
    if stated.isEmpty, files.isEmpty { problems.append((.missingDocument, "2")) }
    let conditions = try examine(files, stated: match(stated, with: files), from: 2)
    let statedPages = entries.compactMap(\.pages).reduce(0) { $0 + min($1, .max / entries.count) }
    if !files.isEmpty, let pages = DocumentCondition.pages(of: conditions), pages < statedPages {
      problems.append((.missingPages, "\(pages)/\(statedPages)"))
    }
  }

  /// Finds each document by its name. Sealed files without names are found by their checksum, else
  /// by size and form; one that is left over in a document's place has been changed.
  private mutating func match(_ documents: [ArchivedDocument], with files: [CaseFile])
    throws(DocumentFault) -> Stated
  {
    var byName: [String: [Int]] = [:]
    for (place, file) in files.enumerated() {
      for key in file.name.map({ DocumentPath($0).keys }) ?? [] {
        byName[key, default: []].append(place)
      }
    }
    var stated = Stated()
    var rest: [ArchivedDocument] = []
    for document in documents {
      guard let name = document.name, let named = byName[DocumentPath(name).key] else {
        rest.append(document)
        continue
      }
      for place in named { stated[place] = document }
      if try find(document, among: named, of: files) == nil {
        problems.append((.otherChecksum, document.label))
      }
    }
    var spare = files.indices.filter { stated[$0] == nil }
    func open(to document: ArchivedDocument) -> [Int] {
      spare.filter { document.name == nil || files[$0].name == nil }
    }
    var unfound: [ArchivedDocument] = []
    for document in rest.filter({ $0.digest != nil }) + rest.filter({ $0.digest == nil }) {
      // Releases up to 0.3.2 kept one of two equal files.
      let twins = document.digest == nil ? [] : stated.keys.filter { files[$0].name == nil }
      guard let place = try find(document, among: open(to: document) + twins, of: files) else {
        unfound.append(document)
        continue
      }
      stated[place] = document
      spare.removeAll { $0 == place }
    }
    for document in unfound {
      let changed = open(to: document).first
      problems.append((changed == nil ? .missingDocument : .otherChecksum, document.label))
      if let changed { stated[changed] = document }
      spare.removeAll { $0 == changed }
    }
    return stated
  }

  /// The file that has a document's size and checksum.
  private mutating func find(
    _ document: ArchivedDocument, among places: [Int], of files: [CaseFile]
  )
    throws(DocumentFault) -> Int?
  {
    var fitting: [Int] = []
    for place in places where document.size ?? files[place].size == files[place].size {
      guard let digest = document.digest, let isSame = try files[place].has(digest) else {
        fitting.append(place)
        continue
      }
      if isSame { return place }
    }
    if document.digest != nil, !fitting.isEmpty {
      problems.append((.unknownChecksum, document.label))
    }
    let formed = fitting.first { place in
      (try? files[place].source.head()).map(FileForm.ending(of:)) == document.ending
    }
    return formed ?? fitting.first
  }

  /// - Parameter first: The number of the first file.
  @discardableResult
  private mutating func examine(_ files: [CaseFile], stated: Stated, from first: Int)
    throws(DocumentFault) -> [DocumentCondition]
  {
    var conditions: [DocumentCondition] = []
    for (place, file) in files.enumerated() {
      let ending = file.name.map { DocumentPath($0).ending } ?? stated[place]?.ending ?? ""
      let condition = try DocumentCondition(of: file, ending: ending)
      let name = file.name ?? stated[place]?.name ?? "\(first + place)"
      if condition == .damaged { problems.append((.unreadableFile, name)) }
      if condition == .unexamined { problems.append((.unexaminedFile, name)) }
      conditions.append(condition)
    }
    return conditions
  }
}

extension ArchivedDocument {
  /// In lower case, from its name or else its format.
  fileprivate var ending: String? {
    let own = DocumentPath(name ?? "").ending
    return own.isEmpty ? format?.lowercased() : own
  }
}
