/// What an archive's files say of themselves: three of the four properties of DA/T 70 (四性检测).
/// - Source: docs/spec/30-archives.md, rule F3.
package struct ArchiveInspection: Sendable {
  /// Its raw value is the code that a check records. It names no file: names may tell of a person.
  package enum Problem: String, Sendable {
    case otherChecksum = "other-checksum"
    case missingDocument = "missing-document"
    case unreadableFile = "unreadable-file"
  }

  /// Each with the name of its document, or else the number of its file.
  package private(set) var problems: [(problem: Problem, place: String)] = []
  /// The documents whose checksum is of an algorithm that is not known.
  package private(set) var unchecked: [String] = []

  private static let parsedEndings: Set<String> = ["pdf", "ofd", "xml", "json"]

  /// It may run programs of the host for seconds, for a PDF.
  /// - Parameter originals: The archive's files, the main one first.
  /// - Throws: If a program that it needs is missing. That says nothing of the archive.
  package init(_ originals: [[UInt8]], digest: FileFolder.Digest) throws(DocumentFault) {
    guard let main = originals.first else {
      problems = [(.missingDocument, "1")]
      return
    }
    var (files, names) = (originals, [Int: ArchivedDocument]())
    if let (documents, embedded) = Self.documents(describedBy: main) {
      files += embedded
      names = match(documents, with: files, digest)
      if documents.isEmpty, files.count == 1 { problems.append((.missingDocument, "2")) }
    }
    for (place, file) in files.enumerated() where try !Self.parses(file, as: names[place]?.ending) {
      problems.append((.unreadableFile, names[place]?.name ?? "\(place + 1)"))
    }
  }

  /// The documents that a package, a catalogue or one entry of these names, and its own files.
  private static func documents(describedBy main: [UInt8]) -> ([ArchivedDocument], [[UInt8]])? {
    guard case .text = FileForm(main),
      let document = try? Document(SourceText(main).bytes, limits: FileLimits.document)
    else { return nil }
    guard FileForm.ending(of: main) == "xml" else { return entry(document).map { ($0, []) } }
    var reader = ContentReader(document, notes: Notes(today: nil))
    guard
      let files = (try? ArchivePackage(&reader))?.files ?? (try? ArchiveTransfer(&reader))?.files
    else { return nil }
    let embedded = document.key("编码数据").map { Array(document.nodes(of: $0)) } ?? []
    return (
      files.flatMap(\.documents),
      embedded.compactMap { EmbeddedFiles.base64(Array(document.text(of: $0).utf8)[...]) }
        .filter { !$0.isEmpty }
    )
  }

  /// The documents of an entry in JSON, as `ArchivedFile.entry` writes it; `nil` for other JSON.
  private static func entry(_ json: Document) -> [ArchivedDocument]? {
    let keys = Set(json.children(of: 0).map(json.name(of:)))
    let own = Set(ArchivedFile.fields.list.map(\.key))
    guard keys.isSubset(of: own), !keys.isDisjoint(with: ["code", "fonds", "number"]) else {
      return nil
    }
    return json.children(of: 0, named: "documents").filter { json.nodes[$0].hasElements }.map {
      node in
      let text = { (key: String) in json.children(of: node, named: key).first.map(json.text(of:)) }
      var document = ArchivedDocument()
      (document.title, document.name, document.format) = (
        text("title"), text("name"), text("format")
      )
      document.size = text("size").flatMap { Int($0) }
      document.digest = text("digest").flatMap(FileDigest.init(written:))
      return document
    }
  }

  /// Sealed files have no names. So a document is the file with its checksum, else one of its size
  /// and form. A file that is left over in its place has been changed.
  private mutating func match(
    _ documents: [ArchivedDocument], with files: [[UInt8]], _ digest: FileFolder.Digest
  ) -> [Int: ArchivedDocument] {
    var (names, unfound) = ([Int: ArchivedDocument](), [ArchivedDocument]())
    var (summed, plain) = ([String: [String: Int]](), [ArchivedDocument]())
    for document in documents {
      let algorithms = document.digest?.possibleAlgorithms.filter { digest($0, []) != nil } ?? []
      guard let digits = document.digest?.digits, !algorithms.isEmpty else {
        if document.digest != nil { unchecked.append(document.label) }
        plain.append(document)
        continue
      }
      for algorithm in algorithms where summed[algorithm] == nil {
        let sums = files.indices.dropFirst().map { (Self.hex(digest(algorithm, files[$0])), $0) }
        summed[algorithm] = Dictionary(sums) { first, _ in first }
      }
      guard let place = algorithms.compactMap({ summed[$0]?[digits] }).first else {
        unfound.append(document)
        continue
      }
      names[place] = document
    }
    var spare: [Int] { files.indices.dropFirst().filter { names[$0] == nil } }
    for document in plain {
      let fitting = spare.filter { document.size ?? files[$0].count == files[$0].count }
      let formed = fitting.first { FileForm.ending(of: files[$0]) == document.ending }
      guard let place = formed ?? fitting.first else {
        unfound.append(document)
        continue
      }
      names[place] = document
    }
    for document in unfound {
      problems.append((spare.isEmpty ? .missingDocument : .otherChecksum, document.label))
      if let place = spare.first { names[place] = document }
    }
    return names
  }

  private static func hex(_ bytes: [UInt8]?) -> String {
    (bytes ?? []).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }

  /// - Parameter ending: That of its name, if it has one. Other forms than the four pass unread.
  private static func parses(_ file: [UInt8], as ending: String?) throws(DocumentFault) -> Bool {
    let found = FileForm.ending(of: file)
    guard parsedEndings.contains(ending ?? found) else { return !file.isEmpty }
    guard ending ?? found == found else { return false }
    do throws(DocumentFault) {
      switch found {
      case "pdf": _ = try PDFFile(file)
      case "ofd":
        // Other ZIP files begin as OFD documents do.
        guard let package = try OFDPackage(file) else { return ending == nil }
        try package.parse()
      default: _ = try Document(SourceText(file).bytes, limits: FileLimits.document)
      }
      return true
    } catch {
      guard error.code != "document.program_missing" else { throw error }
      return error.code == "document.script_refused"
    }
  }
}

extension ArchivedDocument {
  fileprivate var label: String { name ?? title ?? "文档" }

  /// In lower case, from its name or else its format.
  fileprivate var ending: String? {
    let parts = name?.split(separator: ".") ?? []
    return (parts.count > 1 ? parts.last.map(String.init) : format)?.lowercased()
  }
}
