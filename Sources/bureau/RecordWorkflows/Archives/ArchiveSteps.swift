package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The check of an archive's four qualities (四性检测), during its import or later.

extension Archives.Reading {
  /// Checks the files of a line or a form that are about to be sealed.
  package func finish(_ record: inout NewRecord) throws {
    let files = record.contents.flatMap(\.parts).map(\.bytes)
    let documents = files.dropFirst().map { CaseFile(name: nil, $0, digest: FileList.digest) }
    try check(&record, main: files.first, documents: documents)
  }

  /// Records the outcome of a check with the files, if the import asks for that.
  func check(_ record: inout NewRecord, main: [UInt8]?, documents: [CaseFile]) throws {
    guard checked else { return }
    let name = record.call.draft.name
    let inspection = try ArchiveInspection(
      main: main, documents: documents, digest: FileList.digest)
    var check = ArchiveCheck(at: .filing, problems: viewed ? [ArchiveCheck.viewed] : [])
    record.furtherFlaws = inspection.problems.compactMap {
      check.apply($0, at: $1, of: record.label)
    }
    record.further +=
      ArchiveMethods.check {
        $0.record = name
        $0.check = check
      }.calls
    record.vouchesForContents = true
  }
}

extension Session {
  /// Opens an archive, checks it, and records the outcome (四性检测). The plan's warnings are the
  /// faults that its files have.
  /// - Parameter stated: The qualities that the person states. Only `secure` rests on that alone.
  /// - Parameter shelf: The folder with the documents that the ledger does not hold.
  package func check(
    archive name: String, _ stated: ArchiveCheck, on shelf: ArchiveShelf? = nil, by person: String?
  ) async throws -> Plan {
    let head = try await headToCheck(name)
    let use =
      head.contents.isEmpty ? nil : try await open([Archives.asset(name)], forCheckBy: person)
    return try await check(archive: name, stated, on: shelf, under: use)
  }

  func open(_ archives: [AssetID], forCheckBy person: String?) async throws -> AssetID {
    try await open(archives, for: "archive check", by: person)
  }

  /// Refuses a check that the contract would refuse, before anything is opened.
  func headToCheck(_ name: String) async throws -> RecordHead {
    let head = try await ledger.existingRecord(Archives.asset(name)).record.head
    let registers = try await ledger.standing().registers
    if !head.hasOrigin, let holder = registers.register(Archives.name, for: name)?.organisation,
      try await !registers.speaks(member().organisation, for: holder)
    {
      try await ledger.require(.archiveCustody)
    }
    guard head.contents.isEmpty || !head.contents(readableBy: identity.member).isEmpty else {
      throw LedgerClientFault.foreseen("record.not_reader", "member", identity.member)
    }
    return head
  }

  /// - Parameter use: `nil` for an archive without contents.
  func check(
    archive name: String, _ stated: ArchiveCheck, on shelf: ArchiveShelf?, under use: AssetID?
  )
    async throws -> Plan
  {
    var result = Examination(name: name, check: stated)
    do {
      var opened: OpenedRecord?
      if let use {
        opened = try await ledger.contents(
          of: Archives.asset(name), under: use, by: identity, timeMs: clock.nowMs())
      }
      result = try await onThread { [result, opened] in
        Result { try result.examining(opened, on: shelf) }
      }.get()
    } catch LedgerClientFault.sealing(.otherCommitment) {
      result.check = ArchiveCheck(
        at: stated.stage,
        lacking: ["authentic", "complete", "usable"] + (stated.secure ? [] : ["secure"]),
        problems: stated.problems + ["other-commitment"])
      result.faults = ["\(name) is not authentic: a content is not the one that was committed to"]
    }
    for note in result.notes { notify("note: \(note)") }
    var plan = ArchiveMethods.check {
      $0.record = name
      $0.check = result.check
    }
    plan.warnings = result.faults.map {
      StepWarning(cause: "archive.check_failed", text: $0, overridden: false)
    }
    return plan
  }
}

/// The check of one archive, from the ledger's files and those of the archive system.
private struct Examination: Sendable {
  /// The archive's name. Once its entry is opened, it has the number as that entry writes it.
  var name: String
  var check: ArchiveCheck
  var faults: [Words] = []
  var notes: [Words] = []

  func examining(_ opened: OpenedRecord?, on shelf: ArchiveShelf?) throws -> Examination {
    var result = self
    let files = opened?.files ?? []
    var documents = files.dropFirst().map { CaseFile(name: nil, $0.bytes, digest: FileList.digest) }
    let code =
      files.first.flatMap { ArchivedFile.all(describedBy: $0.bytes) }?.first?.fullCode ?? ""
    let written = "\(name.prefix(7))\(code)"
    if RecordNumber.hashedName(of: written) == name { result.name = written }
    var reported: Set<String> = []
    if let listed = opened?.documents {
      (documents, reported) = try result.gather(listed, files, of: code, on: shelf)
    }
    let inspection = try ArchiveInspection(
      main: files.first?.bytes, documents: documents, digest: FileList.digest)
    for (problem, place) in inspection.problems {
      // A document that is not at hand has been reported once.
      let isAbsence = [.missingDocument, .missingPages].contains(problem)
      if !isAbsence || reported.isEmpty { result.add(problem, at: place) }
    }
    return result
  }

  private mutating func add(_ problem: ArchiveInspection.Problem, at place: String) {
    if let fault = check.apply(problem, at: place, of: name) { faults.append(fault) }
  }

  /// - Returns: The true documents that are at hand, and the names of the others.
  private mutating func gather(
    _ listed: [OpenedRecord.Document], _ files: [OpenedRecord.File], of code: String,
    on shelf: ArchiveShelf?
  ) throws -> ([CaseFile], absent: Set<String>) {
    let algorithm = listed.compactMap(\.entry.fileDigest?.algorithm).first ?? ""
    let digest = try FileList.digest(algorithm, ByteSource(files[0].bytes)) ?? ""
    let main = DocumentList.Entry(
      name: "", size: files[0].bytes.count, digest: "\(algorithm):\(digest)")
    let findings = try shelf?.find(listed.map { ($0.entry, $0.file == nil) }, of: code, main: main)
    try requireShelf(for: listed, findings, at: shelf?.path)
    var documents: [CaseFile] = []
    var absent: Set<String> = []
    var onlyHeld: [String] = []
    // A package that is too large for the ledger may carry documents that are so too.
    var carried: [[UInt8]] = []
    for case (let document, .same(let file)) in zip(listed, findings ?? [])
    where document.file == nil {
      carried +=
        try shelf.map { try ArchivedFile.carried(by: $0.open(file, as: document.entry.name)) } ?? []
    }
    for (index, document) in listed.enumerated() {
      let documentName = document.entry.name
      switch (document.file, findings?[index] ?? .missing) {
      case (let file?, let finding):
        documents.append(CaseFile(name: documentName, files[file].bytes, digest: FileList.digest))
        if case .altered = finding { add(.otherChecksum, at: documentName) }
        if case .missing = finding { onlyHeld.append(documentName) }
      case (nil, .same(let file)):
        documents += [shelf?.open(file, as: documentName)].compactMap(\.self)
      case (nil, .altered) where document.entry.digest != nil:
        absent.insert(documentName)
        add(.otherChecksum, at: documentName)
      case (nil, _):
        let inside = carried.map { CaseFile(name: documentName, $0, digest: FileList.digest) }
        if let stated = document.entry.fileDigest,
          let file = try inside.first(where: { try $0.has(stated) == true })
        {
          documents.append(file)
          continue
        }
        absent.insert(documentName)
        add(.missingDocument, at: documentName)
      }
    }
    if let shelf, !onlyHeld.isEmpty {
      notes.append(
        "\(shelf.path) lacks \(onlyHeld.listed) of \(name), so only the ledger's copies are checked"
      )
    }
    return (documents, absent)
  }

  /// A forgotten or mistyped folder must not be recorded as a loss.
  private func requireShelf(
    for listed: [OpenedRecord.Document], _ findings: [ArchiveShelf.Finding]?, at path: String?
  ) throws {
    let elsewhere = listed.filter { $0.file == nil && $0.entry.digest != nil }.map(\.entry.name)
    guard !elsewhere.isEmpty else { return }
    guard let findings, let path else {
      throw Objection(
        "archive.folder_needed: the ledger has only the digests of \(elsewhere.listed) of \(name), "
          + "so nothing is recorded: run 'yilian archive check' with --folder",
        cause: "archive.folder_needed")
    }
    let isAbsent = findings.allSatisfy { if case .missing = $0 { true } else { false } }
    guard isAbsent, check.complete else { return }
    throw Objection(
      "archive.folder_needed: \(path) has no document of \(name), such as \(elsewhere.listed), so "
        + "nothing is recorded: name another folder, or record the loss with --not complete",
      cause: "archive.folder_needed")
  }
}
