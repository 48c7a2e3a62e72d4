internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// The contents of an archive: its main file, the documents that fit, and the list of all of them.
/// - Source: docs/spec/30-archives.md, rule F6.
struct ArchiveContents {
  /// The most that a parcel adds to each of its parts.
  private static let partBytes: Int = 16
  /// The main file and the list take one content each.
  private static let documentContents: Int = Limits.attachmentsPerCall - 2

  let contents: [PlainContent]
  /// The documents that were found. Those that are sealed are in memory, so they cannot change.
  let files: [CaseFile]
  /// The names of the documents that only their digests prove.
  let notHeld: [String]

  /// - Parameter documents: In their order. One that is missing has no file.
  init(main: [UInt8], documents: [(name: String, file: CaseFile?)], algorithm: String) throws {
    var files = documents.compactMap(\.file)
    let bins = Self.bins(for: files.map(\.size), besideMain: main.count)
    var parts: [[PlainContent]] = [[PlainContent(schema: Archives.mainSchema, main)]]
    for (bin, indices) in bins.enumerated() where !indices.isEmpty {
      if bin > 0 { parts.append([]) }
      for index in indices {
        let bytes = try files[index].source.document()
        files[index] = CaseFile(name: files[index].name, bytes, digest: FileList.digest)
        parts[parts.count - 1].append(PlainContent(document: bytes))
      }
    }
    func digest(of file: CaseFile) throws -> String {
      try "\(algorithm):\(file.checksum(algorithm) ?? "")"
    }
    var remaining = files[...]
    let entries = try documents.map { name, given in
      let file = given == nil ? nil : remaining.popFirst()
      return DocumentList.Entry(name: name, size: file?.size, digest: try file.map(digest))
    }
    let mainFile = CaseFile(name: nil, main, digest: FileList.digest)
    let list = try DocumentList(main: digest(of: mainFile), documents: entries).sortedJSON()
    guard list.count <= SealedContent.bytesMax else {
      throw RecordFault(
        reason: "the list of its \(entries.count) documents exceeds 2 MiB: divide it")
    }
    contents =
      parts.map { $0.count == 1 ? $0[0] : PlainContent(packing: $0) }
      + [PlainContent(schema: DocumentList.schema, list)]
    self.files = files
    let held = Set(bins.joined())
    let heldDigests = Set(try held.map { try digest(of: files[$0]) })
    notHeld = try files.filter { try !heldDigests.contains(digest(of: $0)) }.compactMap(\.name)
  }

  /// The contents as releases up to 0.3.2 sealed them, without a list.
  static func released(main: [UInt8], files: [[UInt8]]) -> [PlainContent] {
    let documents = files.map(PlainContent.init(document:))
    let fit = documents.count < Limits.attachmentsPerCall
    return [PlainContent(schema: Archives.mainSchema, main)]
      + (fit ? documents : [PlainContent(packing: documents)])
  }

  /// The indices of the documents in each content. The first content is that of the main file,
  /// which takes only what fits nowhere else: most readers then open it alone.
  private static func bins(for sizes: [Int], besideMain mainBytes: Int) -> [[Int]] {
    var bins = [[Int]](repeating: [], count: 1 + documentContents)
    var used = [mainBytes + partBytes] + repeatElement(0, count: documentContents)
    let order = Array(1...documentContents) + [0]
    for (index, size) in sizes.enumerated() where size <= SealedContent.bytesMax {
      let mustShare = sizes.count > documentContents
      let bin = order.first { bin in
        used[bin] == 0 || (mustShare && used[bin] + size + partBytes <= SealedContent.bytesMax)
      }
      guard let bin else { continue }
      bins[bin].append(index)
      used[bin] += size + partBytes
    }
    return bins
  }
}

extension PlainContent {
  /// Schemas 31 to 33: OFD, PDF, and any other document.
  fileprivate init(document bytes: [UInt8]) {
    self.init(schema: ["ofd": 31, "pdf": 32][FileForm(bytes).nameExtension] ?? 33, bytes)
  }
}

extension NewRecord {
  /// Takes the contents, and says which documents the ledger will not hold.
  mutating func take(_ archive: ArchiveContents, numbered code: String) {
    contents = archive.contents
    notHeld = archive.notHeld
    let name = call.draft.name
    notes.insert("\(code) is \(name), with \(archive.files.count) documents", at: 0)
    guard !notHeld.isEmpty else { return }
    notes.insert(
      "the ledger has only the digests of \(notHeld.count) documents of \(label), so keep them in "
        + "the archive system: \(notHeld.listed)", at: 1)
  }
}

extension [String] {
  /// The first few names, for a message.
  package var listed: String {
    let limit = 12
    return (prefix(limit) + (count > limit ? ["…"] : [])).joined(separator: ", ")
  }
}
