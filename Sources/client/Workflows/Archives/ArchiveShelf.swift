internal import Documents
internal import LedgerClient
internal import Synchronization

/// The folder of the archive system, in which a check finds the documents that the ledger lacks.
package final class ArchiveShelf: Sendable {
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
  /// - Parameter isSought: Whether a document is also looked for under other names.
  func find(_ documents: [(entry: DocumentList.Entry, isSought: Bool)], of code: String) throws
    -> [Finding]
  {
    let own = folder.files(inFolder: code)
    var taken: Set<Int> = []
    var findings: [Finding] = []
    var unfound: [(place: Int, isNamed: Bool)] = []
    func take(_ entry: DocumentList.Entry, among candidates: [Int]) throws -> OriginalFile? {
      guard
        let file = try candidates.first(where: { try !taken.contains($0) && self.is($0, entry) })
      else { return nil }
      taken.insert(file)
      return all[file]
    }
    for (place, document) in documents.enumerated() {
      let places = folder.places(
        of: DocumentPath(document.entry.name), among: own.isEmpty ? nil : own)
      let file = try take(document.entry, among: places.joined().map(\.file))
      findings.append(file.map(Finding.same) ?? .missing)
      if file == nil { unfound.append((place, places.count == 1)) }
    }
    for (place, isNamed) in unfound {
      let (entry, isSought) = documents[place]
      if isNamed {
        findings[place] = .altered
      } else if isSought, let file = try take(entry, among: bySize[entry.size ?? -1] ?? []) {
        findings[place] = .same(file)
      }
    }
    return findings
  }

  private func `is`(_ file: Int, _ entry: DocumentList.Entry) throws -> Bool {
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
