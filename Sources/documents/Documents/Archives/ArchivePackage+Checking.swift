extension ArchivePackage {
  /// Compares the files that lie beside the package with what it says of them.
  /// - Returns: Those that have the size and digest of the package.
  /// - Throws: For a file that has others.
  func check(_ folder: FileFolder, _ notes: inout Notes) throws(DocumentFault) -> [String] {
    var checked: [String] = []
    for document in files.flatMap(\.documents) {
      guard let name = document.name, let file = try folder.file(name) else { continue }
      if try file.check(against: document) {
        checked.append(name)
      } else if document.digest != nil {
        notes.add(place: "校验码", value: name, meaning: "not checked: its algorithm is not known")
      }
    }
    return checked
  }
}
