internal import Documents
internal import Wording

/// The files below a package or catalogue, of which it gives each entry its own.
/// - Source: docs/spec/30-archives.md, "Finding the documents".
struct CaseFolder: Sendable {
  /// The numbers and names of a catalogue's entries. No search gives one entry another's document.
  struct Others: Sendable {
    fileprivate let codes: Set<String>
    /// The keys that several numbers have, such as those of `A·1` and `A.1`.
    fileprivate let sharedCodes: Set<String>
    fileprivate let sharedNames: Set<String>

    init(_ entries: [ArchiveDescription.Entry]) {
      let labels = Dictionary(grouping: Set(entries.map(\.label)), by: DocumentFolder.key(ofCode:))
      codes = Set(labels.keys)
      sharedCodes = Set(labels.filter { $1.count > 1 }.keys)
      let names = entries.compactMap { try? $0.file.get() }.flatMap { entry in
        Set(entry.documents.compactMap(\.name).map { DocumentPath($0).key })
      }
      sharedNames = Set(Dictionary(grouping: names, by: \.self).filter { $1.count > 1 }.keys)
    }
  }

  /// The folder's name, with a slash at its end.
  let base: String
  private let files: [OriginalFile]
  private let folder: DocumentFolder
  /// All files, also litter and the parts of office documents, by each folder that they are in.
  private var byFolderName: [Substring: [OriginalFile]] = [:]

  /// - Parameter volume: The ZIP archive that has the catalogue. Any other is one document.
  init(_ base: String, below all: [OriginalFile], volume: String?) {
    self.base = base
    var seen: Set<String> = []
    files = all.compactMap { file in
      guard file.isArchived, file.path != volume else { return file }
      return seen.insert(file.path).inserted ? file.container : nil
    }
    folder = DocumentFolder(files.map { $0.name(below: base) })
    for file in all {
      for name in Set(file.name(below: base).split(separator: "/").dropLast()) {
        byFolderName[name, default: []].append(file)
      }
    }
  }

  func file(at path: String) -> OriginalFile? {
    folder.files(at: DocumentPath(path)).first.map { files[$0.file] }
  }

  /// The files that are an entry's by its number.
  func files(of code: String, among others: Others?) -> [OriginalFile] {
    own(code, among: others).map { files[$0.file] }
  }

  /// Gives a case its documents.
  /// - Parameter neighbour: Finds a file that the import was not given itself.
  /// - Throws: For a name that fits several files.
  func fill(_ one: inout ArchiveCase, among others: Others, neighbour: (String) -> OriginalFile?)
    throws(RecordFault)
  {
    let code = one.entry.fullCode ?? ""
    var own = own(code, among: one.description.isPackage ? nil : others)
    own.removeAll { files[$0.file] == one.source }
    if one.entry.documents.allSatisfy({ $0.name == nil }), folder.files(inFolder: code).isEmpty {
      own += folder.pages(of: code).filter { !folder.belongs($0, to: others.codes) }
    }
    var taken: Set<Int> = []
    for (stated, number) in zip(one.entry.documents, 1...) {
      if let bytes = stated.embedded {
        let name = stated.name ?? "文档\(number).\(FileForm.savedEnding(of: bytes))"
        one.documents.append(.init(name: name, location: .embedded(bytes), stated: stated))
        continue
      }
      guard let name = stated.name else { continue }
      let path = DocumentPath(name)
      let matches = try find(path, own: own, among: one.description.isPackage ? nil : others)
      if matches.isEmpty {
        let location = neighbour(path.text).map(ArchiveCase.Document.Location.file) ?? .missing
        one.documents.append(.init(name: path.text, location: location, stated: stated))
      }
      for match in matches where taken.insert(match.file).inserted {
        let only = matches.count == 1 ? stated : nil
        one.documents.append(
          .init(name: match.name, location: .file(files[match.file]), stated: only))
      }
    }
    let listsDocuments = !one.documents.isEmpty
    for match in own where taken.insert(match.file).inserted {
      one.documents.append(.init(name: match.name, location: .file(files[match.file])))
      // The national forms keep an archive's metadata beside it, and do not list that.
      if listsDocuments, DocumentPath(match.name).ending != "xml" { one.surplus.append(match.name) }
    }
    let named = one.entry.asReleased.documents.compactMap(\.name).map(DocumentPath.init)
    one.releasedFiles = named.compactMap { path in
      folder.files(at: path).first { $0.name == path.text }.map { files[$0.file] }
        ?? neighbour(path.text)
    }
    one.releasedFiles += (one.entry.code.flatMap { byFolderName[$0[...]] } ?? [])
      .sorted { $0.name < $1.name }
  }

  /// The files in the folder of a number, and for a catalogue also those that are called after it.
  /// A page of another archive may be called so by chance.
  private func own(_ code: String, among others: Others?) -> [DocumentFolder.Match] {
    let inside = folder.files(inFolder: code)
    guard let others else { return inside }
    let own =
      inside.filter { !folder.lies($0, below: code, inAnyOf: others.codes) }
      + folder.files(named: code).filter { !folder.lies($0, inAnyOf: others.codes) }
    let isShared = others.sharedCodes.contains(DocumentFolder.key(ofCode: code))
    return isShared ? own.filter { folder.spells($0, code) } : own
  }

  /// - Parameter others: `nil` if only the entry's own folder is searched.
  private func find(_ path: DocumentPath, own: [DocumentFolder.Match], among others: Others?)
    throws(RecordFault) -> [DocumentFolder.Match]
  {
    let exact = folder.files(at: path)
    guard exact.isEmpty else { return exact }
    var places = folder.places(of: path, among: own)
    if places.isEmpty, let others, !others.sharedNames.contains(path.key) {
      places = folder.places(of: path).filter { place in
        !place.contains { folder.belongs($0, to: others.codes) }
      }
    }
    guard places.count > 1 else { return places.first ?? [] }
    let found = places.map { files[$0[0].file].name(below: base) }
    throw RecordFault(
      reason: "'\(path.text)' fits several files (\(found.listed)): write its path in the catalogue"
    )
  }
}

extension OriginalFile {
  /// The folders in its name, each with a slash at its end. The first is the empty name.
  var folders: [String] {
    let bytes = Array(name.utf8)
    let slashes = bytes.indices.filter { bytes[$0] == UInt8(ascii: "/") }
    return [""] + slashes.map { String(decoding: bytes[...$0], as: UTF8.self) }
  }

  func name(below folder: String) -> String {
    String(decoding: name.utf8.dropFirst(folder.utf8.count), as: UTF8.self)
  }
}
