extension ArchivePackage {
  /// Compares the files that lie beside the package with what it says of them.
  /// - Returns: Those that have the size and digest of the package.
  /// - Throws: For a file that has others.
  func check(_ folder: FileFolder, _ notes: inout Notes) throws(DocumentFault) -> [String] {
    var checked: [String] = []
    for document in files.flatMap(\.documents) {
      guard let name = document.name, let bytes = try folder.read(name) else { continue }
      if let size = document.size, size != bytes.count {
        throw .contradictory(
          "计算机文件大小", ("the package", "\(size)"), (name, "\(bytes.count)"))
      }
      guard let digest = document.digest else { continue }
      let found = digest.possibleAlgorithms.compactMap { folder.digest($0, bytes) }
        .map { $0.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined() }
      guard let first = found.first else {
        notes.add(place: "校验码", value: name, meaning: "not checked: its algorithm is not known")
        continue
      }
      guard found.contains(digest.digits) else {
        throw .contradictory("校验码", ("the package", digest.digits), (name, first))
      }
      checked.append(name)
    }
    return checked
  }
}

extension FileDigest {
  /// The named one, or those whose digests have this length.
  var possibleAlgorithms: [String] {
    algorithm.map { [$0] } ?? (digits.utf8.count == 64 ? ["SHA256", "SM3"] : [])
  }
}

extension ArchivedFile {
  /// What the catalogue says of this file alone.
  public var entry: Outline { outline }

  /// The documents that the entry names and that lie beside the package, and all in the folder that
  /// is called after its number.
  public func enclosures(in folder: FileFolder) throws(DocumentFault) -> [[UInt8]] {
    let own = code.map { code in
      folder.paths.filter { $0.split(separator: "/").dropLast().contains(code[...]) }.sorted()
    }
    var files: [[UInt8]] = []
    for path in documents.compactMap(\.name) + (own ?? []) {
      if let bytes = try folder.read(path), !files.contains(bytes) { files.append(bytes) }
    }
    return files
  }
}
