internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// Goes through the packages and catalogues of an import, and makes an archive of each entry.
///
/// The upper folders come first. A file that an entry takes is its document, and is never read as a
/// package or catalogue of its own.
struct ArchiveSurvey: RecordGathering {
  /// The cases that are read together, on all cores.
  private static let portion: (count: Int, bytes: Int) = (256, 16 << 20)
  private static let heldBytesMax: Int = 3 * SealedContent.bytesMax
  /// The folders in which the national forms keep the papers about the transfer itself.
  private static let otherFolders: Set<String> = ["其他文件", "其他"]

  private let reading: Archives.Reading
  private let names: FileList.Names
  private let all: [OriginalFile]
  private let algorithm: String
  private let files: SharedFiles = SharedFiles()
  private var bytesLeft: Int
  /// The files below each folder, at any depth.
  private var below: [String: [OriginalFile]] = [:]
  private var candidates: ArraySlice<OriginalFile>
  /// The names of the files that were taken. That of a ZIP archive stands for all inside it.
  private var claimed: Set<String> = []
  /// For each folder that is described, the archive or catalogue that a stray file is named with.
  private var described: [String: String] = [:]
  private var folder: CaseFolder?
  private var cases: ArraySlice<ArchiveCase> = []
  private var findings: [Gathered] = []
  /// The tables that could not be read. Each is refused, unless it turns out to be a document.
  private var unreadTables: [(file: OriginalFile, fault: DocumentFault)] = []
  /// The list of documents of each archive so far.
  private var lists: [String: String] = [:]
  private var hasEnded: Bool = false

  init(
    _ reading: Archives.Reading, _ own: [OriginalFile], in list: FileList, algorithm: String,
    bytesMax: Int
  ) {
    self.reading = reading
    self.algorithm = algorithm
    names = list.names
    all = own
    bytesLeft = bytesMax
    for file in list.files {
      for folder in file.folders { below[folder, default: []].append(file) }
    }
    candidates = own.descriptions[...]
  }

  var rest: [OriginalFile] { all.filter { !isClaimed($0) } }

  mutating func next() async throws -> [Gathered]? {
    guard !hasEnded else { return nil }
    let portion: [ArchiveCase]
    (self, portion) = await onThread { [self] in
      var survey = self
      let portion = survey.nextPortion()
      return (survey, portion)
    }
    let made = try await portion.mapOnAllCores { [reading, files, algorithm] one in
      try Gathered(one, reading) { try one.record(reading, files, algorithm: algorithm) }
    }
    let found = findings + made.map { once($0) }
    findings = []
    return found
  }

  private mutating func nextPortion() -> [ArchiveCase] {
    var portion: [ArchiveCase] = []
    var bytes = 0
    while portion.count < Self.portion.count, bytes < Self.portion.bytes {
      if let one = cases.popFirst() {
        portion.append(one)
        bytes += min(one.byteCount, Self.heldBytesMax)
      } else if let file = candidates.popFirst() {
        if !isClaimed(file) { read(file) }
      } else {
        end()
        break
      }
    }
    return portion
  }

  private mutating func read(_ file: OriginalFile) {
    var description: ArchiveDescription
    do {
      guard let found = try ArchiveDescription(file, in: files, choices: names.choices) else {
        return
      }
      description = found
    } catch {
      return unreadTables.append((file, error))
    }
    claimed.insert(file.name)
    findings += description.notes.map { .note(Words(note: $0), file: file.name) }
    let folder = folder(of: file, isPackage: description.isPackage)
    if !description.isPackage { explain(&description, beside: file, in: folder) }
    let isAlone = description.entries.count == 1 && described[folder.base] == nil
    described[folder.base] = isAlone ? description.entries[0].label : file.name
    let others = CaseFolder.Others(description.entries)
    let list = FileList(names)
    var admitted: [ArchiveCase] = []
    for entry in description.entries {
      claimed.formUnion(
        folder.files(of: entry.label, among: description.isPackage ? nil : others).map(\.name))
      do {
        var one = ArchiveCase(source: file, entry: try entry.file.get(), description: description)
        try folder.fill(&one, among: others) { list.neighbour($0, of: file) }
        for case .file(let document) in one.documents.map(\.location) {
          claimed.insert(document.name)
        }
        try admit(one)
        admitted.append(one)
      } catch {
        let name = reading.place.isEmpty ? entry.label : "\(reading.place):\(entry.label)"
        findings.append(.refused(FileFault(any: error), file: file.name, record: name))
      }
    }
    cases = admitted[...]
  }

  /// Refuses a case without a number or its documents, or one that exceeds the limit of bytes.
  /// A package is a document itself, but a catalogue's entry is nothing without its documents.
  private mutating func admit(_ one: ArchiveCase) throws(RecordFault) {
    guard one.entry.fullCode != nil else {
      throw RecordFault(reason: "the file does not say \("档号")")
    }
    let missing = one.documents.filter { if case .missing = $0.location { true } else { false } }
    guard one.description.isPackage || !one.documents.isEmpty else {
      throw RecordFault(
        reason: "none of its documents is found: put them into a folder that is called after its "
          + "\("档号"), or name them in \("电子档案名称")")
    }
    guard one.description.isPackage || missing.isEmpty else {
      throw RecordFault(
        reason: "its documents \(missing.map(\.name).listed) are not found: put them into a folder "
          + "that is called after its \("档号"), or correct their names")
    }
    guard one.byteCount <= bytesLeft else {
      throw RecordFault(reason: "one request has too many documents: use 'yilian archive import'")
    }
    bytesLeft -= one.byteCount
  }

  private mutating func folder(of file: OriginalFile, isPackage: Bool) -> CaseFolder {
    var folders = file.folders
    // Some transfers keep their catalogue in a folder 目录文件, beside that of the documents.
    if !isPackage, DocumentPath(folders[folders.count - 1]).name.hasPrefix("目录") {
      folders.removeLast()
    }
    let base = folders[folders.count - 1]
    if let folder, folder.base == base { return folder }
    var files = below[base] ?? []
    if !isPackage, !file.isArchived, files == [file] {
      // Only the catalogue was named.
      let prefix = base.isEmpty ? "./" : base
      files = (try? OriginalFiles.list(at: String(prefix.dropLast()))) ?? files
      return CaseFolder(prefix, below: files, volume: nil)
    }
    let made = CaseFolder(base, below: files, volume: file.isArchived ? file.path : nil)
    folder = made
    return made
  }

  private mutating func explain(
    _ description: inout ArchiveDescription, beside file: OriginalFile, in folder: CaseFolder
  ) {
    let name = ArchiveDescription.explanationName
    if let explanation = folder.file(at: name) {
      claimed.insert(explanation.name)
      do { try description.explain(files.source(of: explanation).document()) } catch {
        findings.append(.refused(FileFault(error), file: explanation.name, record: nil))
      }
    }
    guard let count = description.count, count != description.entries.count else { return }
    findings.append(
      .flaw("\(file.name) has \(description.entries.count) entries, but \("档案数量") says \(count)"))
  }

  /// Names what is left over in the described folders.
  private mutating func end() {
    hasEnded = true
    for (file, fault) in unreadTables where !isClaimed(file) {
      claimed.insert(file.name)
      findings.append(.refused(FileFault(fault), file: file.name, record: nil))
    }
    var strays: [String: [String]] = [:]
    for file in all where !isClaimed(file) {
      let name = file.isArchived && reading.isEnclosure(file.path) ? file.path : file.name
      let path = DocumentPath(name)
      if path.isLitter { claimed.insert(name) }
      guard !path.isLitter, let base = file.folders.last(where: { described[$0] != nil }),
        reading.isEnclosure(name), path.ending != "json"
      else { continue }
      claimed.insert(name)
      let relativePath = String(decoding: name.utf8.dropFirst(base.utf8.count), as: UTF8.self)
      guard Self.otherFolders.isDisjoint(with: DocumentPath(relativePath).parts.dropLast()) else {
        continue
      }
      strays[described[base] ?? "", default: []].append(relativePath)
    }
    for (owner, names) in strays.sorted(by: { $0.key < $1.key }) {
      for name in names {
        findings.append(.flaw("\(owner): \(name) is not filed, because no entry names it"))
      }
    }
  }

  private func isClaimed(_ file: OriginalFile) -> Bool {
    claimed.contains(file.name) || file.isArchived && claimed.contains(file.path)
  }

  /// Refuses a second entry with the same number and other documents, which would overwrite the
  /// first. An equal entry loses its check, which would vouch for the first.
  private mutating func once(_ found: Gathered) -> Gathered {
    guard case .record(var record, let file) = found else { return found }
    let name = record.call.draft.name
    let digest = RecordNumber.of(String(decoding: record.contents.last?.bytes ?? [], as: UTF8.self))
    guard let first = lists[name] else {
      lists[name] = digest
      return found
    }
    guard first == digest else {
      let reason: Words = "an earlier entry has the same \("档号"): keep one, or correct its number"
      return .refused(FileFault(reason: reason), file: file, record: record.label)
    }
    record.dropFurther()
    return .record(record, file: file)
  }
}

extension Gathered {
  fileprivate init(_ one: ArchiveCase, _ reading: Archives.Reading, _ make: () throws -> NewRecord)
    throws
  {
    do { self = .record(try make(), file: one.source.name) } catch {
      let code = one.entry.fullCode.map { reading.place.isEmpty ? $0 : "\(reading.place):\($0)" }
      self = .refused(FileFault(any: error), file: one.source.name, record: code)
    }
  }
}

extension FileFault {
  fileprivate init(any error: any Error) {
    switch error {
    case let fault as DocumentFault: self.init(fault)
    case let fault as RecordFault: self.init(reason: fault.reason)
    default: self.init(reason: Words(finished: "\(error)"))
    }
  }
}
