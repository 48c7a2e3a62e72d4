/// The entries of a package or a catalogue. A fault in one entry spoils no other.
package struct ArchiveDescription: Sendable {
  package struct Entry: Sendable {
    /// Its 档号 if that can be read, else its place in the file.
    package let label: String
    package let file: Result<ArchivedFile, DocumentFault>
  }

  /// A package is one archive's own file, where a catalogue only lists archives.
  package let isPackage: Bool
  package let entries: [Entry]
  /// The day and the organisation for entries that state none.
  package private(set) var created: CalendarDate?
  package private(set) var creator: String?
  /// How many archives the catalogue or its explanation counts.
  package private(set) var count: Int?
  /// The sheets and rows of a table that are left out.
  package private(set) var notes: [Note] = []

  /// The name of the explanation that lies beside a catalogue, in capitals.
  package static let explanationName: String = ArchiveTransfer.explanationName

  init(catalogue entries: [Entry], notes: [Note]) {
    isPackage = false
    self.notes = notes
    self.entries = entries
  }

  /// Reads a package or a catalogue in XML.
  /// - Returns: `nil` for a file of another kind, and for one that is no XML.
  package init?(xml bytes: [UInt8]) throws(DocumentFault) {
    guard let document = try? Document(SourceText(bytes).bytes, limits: FileLimits.document) else {
      return nil
    }
    var reader = ContentReader(document)
    let nodes: [Int]
    isPackage = document.name(of: 0) == ArchivePackage.root
    if isPackage {
      var package = ArchivePackage()
      try reader.fill(&package, from: 0, readsParts: false)
      created = package.created?.date
      creator = package.creator
      let named = ["文件实体", "文件实体块"].compactMap(document.key).map { Array(document.nodes(of: $0)) }
      nodes = named.first { !$0.isEmpty } ?? []
    } else if let list = ArchiveTransfer.list(in: document) {
      var transfer = ArchiveTransfer()
      try reader.fill(&transfer, from: list, readsParts: false)
      creator = transfer.sender
      count = transfer.count
      nodes = ["文件", "案卷"].flatMap { document.children(of: list, named: $0) }
    } else {
      return nil
    }
    entries = nodes.filter { document.nodes[$0].hasElements }.map { Entry(&reader, at: $0) }
    guard !entries.isEmpty else {
      throw .missing("文件", sought: ["\(document.name(of: 0))/\(isPackage ? "文件实体" : "文件")"])
    }
  }

  /// A package or catalogue that came inside another file, such as a message.
  package init?(_ content: FileContent) {
    let files: [ArchivedFile]
    switch content {
    case .archive(let package):
      isPackage = true
      files = package.files
      created = package.created?.date
      creator = package.creator
    case .transfer(let transfer) where !transfer.files.isEmpty:
      isPackage = false
      files = transfer.files
      creator = transfer.sender
    default: return nil
    }
    entries = files.map { Entry(label: $0.fullCode ?? "文件", file: .success($0.settled)) }
  }

  /// Adds what the explanation (说明文件) says.
  package mutating func explain(_ file: [UInt8]) throws(DocumentFault) {
    var transfer = ArchiveTransfer()
    _ = try transfer.explain(SourceText(file).bytes)
    creator = transfer.sender ?? creator
    count = transfer.count ?? count
  }
}

extension ArchiveDescription.Entry {
  /// The elements in which an entry names its files, without a 文档 around them.
  private static let fileElements: Set<String> = ["电子档案名称", "计算机文件名", "电子文件名称"]

  fileprivate init(_ reader: inout ContentReader, at node: Int) {
    let document = reader.document
    do {
      var file = try reader.read(ArchivedFile.self, at: node).settled
      for (element, text) in reader.unread(in: node) {
        if Self.fileElements.contains(document.name(of: element)) {
          file.documents += ArchivedDocument.all(named: text)
        } else {
          file.further.append(
            UnreadText(place: document.path(of: element, below: node), value: text))
        }
      }
      self.init(label: file.fullCode ?? reader.path(of: node), file: .success(file))
    } catch {
      let code = (node..<document.end(of: node)).first { document.name(of: $0) == "档号" }
      let label = code.map(document.text(of:)) ?? ""
      self.init(label: label.isEmpty ? reader.path(of: node) : label, file: .failure(error))
    }
  }
}

extension ArchivedDocument {
  /// The documents that one cell or element names. A comma divides only names that have endings.
  static func all(named text: String) -> [ArchivedDocument] {
    let names = text.split { $0.isNewline || ";；|".contains($0) }.flatMap { part in
      let pieces = part.split { ",，、".contains($0) }
      return pieces.allSatisfy { !DocumentPath(String($0)).ending.isEmpty } ? pieces : [part]
    }
    return names.map { String($0).withoutSpaceAround }.filter { !$0.isEmpty }.map { name in
      var document = ArchivedDocument()
      document.name = name
      document.isOnlyNamed = true
      return document
    }
  }

  /// The bytes that a package carries for it.
  package var embedded: [UInt8]? {
    data.flatMap { EmbeddedFiles.base64(Array($0.utf8)[...]) }.flatMap { $0.isEmpty ? nil : $0 }
  }
}
