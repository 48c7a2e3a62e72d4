internal import Documents
internal import LedgerClient
internal import Synchronization

/// The folder of the archive system, in which a check finds the documents that the ledger lacks.
package final class ArchiveShelf: Sendable {
  /// The result of the search for one document.
  enum Finding {
    case same(OriginalFile)
    /// A file has the document's name, and other bytes.
    case altered
    case missing
  }

  let path: String
  private let all: [OriginalFile]
  private let folder: DocumentFolder
  private let bySize: [Int: [Int]]
  private let files: SharedFiles = SharedFiles()
  /// The digests that were computed, so that no file is read twice for them.
  private let digests: Mutex<[String: String]> = Mutex([:])

  package init(_ path: String) throws {
    let list = try FileList([path])
    let all = list.wholeFiles + list.files.filter { $0.isArchived && $0.isInZIPByName }
    self.path = path
    self.all = all
    folder = DocumentFolder(all.map(\.name))
    bySize = Dictionary(grouping: all.indices) { all[$0].bytesCount }
  }

  func open(_ file: OriginalFile, as name: String) -> CaseFile { files.open(file, as: name) }

  /// Finds each document by its digest: first under its name, then among all files of its size.
  ///
  /// Most cases call their pages alike. So a file with a document's name and other bytes is that
  /// document only if it has the archive's number in its path, or lies beside a true file of it.
  /// - Parameters:
  ///   - documents: Each says whether it is also looked for under other names.
  ///   - main: The archive's main file, which may lie among them as a package.
  func find(
    _ documents: [(entry: DocumentList.Entry, isSought: Bool)], of code: String,
    main: DocumentList.Entry
  )
    throws -> [Finding]
  {
    let archiveFiles =
      folder.files(inFolder: code) + folder.files(named: code) + folder.pages(of: code)
    var taken: Set<Int> = []
    func take(_ entry: DocumentList.Entry, among candidates: [Int]) throws -> Int? {
      let file = try candidates.first { try !taken.contains($0) && self.file($0, matches: entry) }
      if let file { taken.insert(file) }
      return file
    }
    let named = documents.map { entry, _ in
      let path = DocumentPath(entry.name)
      let places = folder.places(of: path, among: archiveFiles)
      return (places.isEmpty ? folder.places(of: path) : places).joined().map(\.file)
    }
    let same = try zip(documents, named).map { try take($0.entry, among: $1) }
    guard same.contains(nil) else { return same.compactMap { $0.map { .same(all[$0]) } } }
    let package = try take(main, among: bySize[main.size ?? -1] ?? [])
    let archiveFolders = Set((same + [package]).compactMap { $0.map { all[$0].folders.last } })
    let ownFiles = Set(archiveFiles.map(\.file))
    return try documents.indices.map { index in
      let (entry, isSought) = documents[index]
      if let file = same[index] { return .same(all[file]) }
      let isAltered = named[index].contains { file in
        ownFiles.contains(file) || archiveFolders.contains(all[file].folders.last)
      }
      if isAltered { return .altered }
      let renamed = try isSought ? take(entry, among: bySize[entry.size ?? -1] ?? []) : nil
      return renamed.map { .same(all[$0]) } ?? .missing
    }
  }

  /// Whether a file has the size and the digest that a list of documents states.
  private func file(_ file: Int, matches entry: DocumentList.Entry) throws -> Bool {
    guard all[file].bytesCount == entry.size, let stated = entry.fileDigest,
      let algorithm = stated.algorithm
    else { return false }
    let key = "\(algorithm) \(file)"
    if let known = digests.withLock({ $0[key] }) { return known == stated.digits }
    let digits = try FileList.digest(algorithm, files.source(of: all[file])) ?? ""
    digests.withLock { $0[key] = digits }
    return digits == stated.digits
  }
}

extension OriginalFile {
  /// An office document is a ZIP archive too, but nobody means the files inside it.
  var isInZIPByName: Bool { DocumentPath(path).ending == "zip" }
}

extension FileList {
  /// The files as they lie on the disk, each ZIP archive as one.
  var wholeFiles: [OriginalFile] {
    var seen: Set<String> = []
    return files.filter { seen.insert($0.path).inserted }.map(\.container)
  }
}
