package import Documents
package import LedgerClient
internal import Wording

// The documents of an opened record, as each front end shows and saves them.
extension OpenedRecord {
  package struct DocumentRow: Encodable, Sendable {
    package enum Place: String, Encodable, Sendable {
      case ledger
      /// The ledger has its digest, and the archive system has the file.
      case elsewhere
      /// It was missing when the record was filed.
      case missing
    }

    package let name: String
    package let size: Int?
    package let digest: String?
    package let place: Place
    /// The document's index among the record's files, if the ledger holds it.
    package let file: Int?
  }

  /// One row for each document; `nil` for a record without a list of documents.
  package var documentRows: [DocumentRow]? {
    documents?.map { document in
      let entry = document.entry
      let absent: DocumentRow.Place = entry.digest == nil ? .missing : .elsewhere
      return DocumentRow(
        name: entry.name, size: entry.size, digest: entry.digest,
        place: document.file == nil ? absent : .ledger, file: document.file)
    }
  }

  /// The rows of the documents as outlines, for a layout file.
  package var documentOutlines: [Outline] {
    let places: [DocumentRow.Place: String] = [
      .ledger: "账本", .elsewhere: "档案系统（账本只有摘要）", .missing: "归档时缺失",
    ]
    return (documentRows ?? []).map { row in
      let texts = [
        ("name", row.name), ("size", row.size.map { "\($0)" }), ("digest", row.digest),
        ("place", places[row.place]),
      ]
      return Outline(texts.map { Outline.Entry(key: $0, label: $0, value: .text($1 ?? "")) })
    }
  }

  /// Each file with a path below a folder. A document has its own name; other files have numbers.
  package var savedFiles: [(path: String, bytes: [UInt8])] {
    let numbered = files.indices.filter { files[$0].name == nil }.map { index in
      let bytes = files[index].bytes
      let ending =
        documents == nil
        ? FileForm.numberedEnding(of: bytes)
        : FileForm.openedEnding(of: bytes, else: FileForm.savedEnding)
      return (path: "\(index + 1).\(ending)", bytes: bytes)
    }
    var paths = Set(numbered.map(\.path))
    var folders: Set<String> = []
    let named = zip(documents ?? [], 1...).compactMap { document, number in
      document.file.map { file in
        var path = DocumentPath(saving: document.entry.name)
        // No document may take the place of another file, or of a folder.
        while paths.contains(path.text) || folders.contains(path.text)
          || path.folders.contains(where: paths.contains)
        {
          path = DocumentPath("\(number)-\(path.name)")
        }
        paths.insert(path.text)
        folders.formUnion(path.folders)
        return (path: path.text, bytes: files[file].bytes)
      }
    }
    return numbered + named
  }
}

extension FileForm {
  /// The ending of a file that is saved under its number.
  package static func numberedEnding(of bytes: [UInt8]) -> String {
    let form = FileForm(bytes)
    guard case .picture = form else { return openedEnding(of: bytes) { _ in form.nameExtension } }
    return savedEnding(of: bytes)
  }
}

extension DocumentPath {
  /// A sealer may write any name. This one stays below the folder, and fits a file system.
  fileprivate init(saving name: String) {
    let partsMax = 8
    let bytesMax = 200
    let parts = DocumentPath(name).parts.suffix(partsMax).map { part in
      var plain = String(part.map { $0.unicodeScalars.contains { $0.value < 0x20 } ? "_" : $0 })
      while plain.utf8.count > bytesMax { plain.removeFirst() }
      return plain.isEmpty || plain.utf8.first == UInt8(ascii: ".") ? "_\(plain)" : plain
    }
    self.init(parts: parts.isEmpty ? ["_"] : parts)
  }

  fileprivate var folders: [String] {
    parts.indices.dropFirst().map { parts[..<$0].joined(separator: "/") }
  }
}
