package import BuiltinContracts
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

extension ArchiveHandOver: StepArguments {}

extension ArchiveCheck {
  /// A check that has all of `Archives.qualities` but those that a person denies.
  package init(at stage: Stage, lacking: [String] = [], problems: [String] = []) {
    self.init()
    (self.stage, self.problems) = (stage, problems)
    (authentic, complete) = (!lacking.contains("authentic"), !lacking.contains("complete"))
    (usable, secure) = (!lacking.contains("usable"), !lacking.contains("secure"))
  }

  fileprivate var lacking: [String] {
    zip(Archives.qualities, [authentic, complete, usable, secure]).filter { !$1 }.map(\.0)
  }

  /// Takes away the qualities that an archive's files lack.
  /// - Returns: The reasons, which may name a file and so are not recorded.
  fileprivate mutating func apply(_ inspection: ArchiveInspection, of name: String) -> [Words] {
    inspection.problems.map { problem, place -> Words in
      if !problems.contains(problem.rawValue) { problems.append(problem.rawValue) }
      switch problem {
      case .otherChecksum:
        authentic = false
        return "\(name) is not authentic: no file has the checksum or size of '\(place)'"
      case .missingDocument:
        complete = false
        return "\(name) is not complete: it lacks the document '\(place)'"
      case .unreadableFile:
        usable = false
        return "\(name) is not usable: the file '\(place)' cannot be parsed"
      }
    }
  }
}

extension ArchiveInspection {
  fileprivate func notes(of name: String) -> [Words] {
    unchecked.map { "\(name): the checksum of '\($0)' is not compared: its algorithm is not known" }
  }
}

extension Archives.Reading {
  /// Checks the files that are about to be sealed, and records the outcome with them.
  package func finish(_ record: inout NewRecord) throws {
    guard checked else { return }
    let name = record.call.draft.name
    let files = record.contents.flatMap(\.unpacked).map(\.bytes)
    let inspection = try ArchiveInspection(files, digest: FileList.digest)
    var check = ArchiveCheck(at: .filing)
    record.notes += check.apply(inspection, of: name) + inspection.notes(of: name)
    record.further += ArchiveMethods.check { ($0.record, $0.check) = (name, check) }.calls
    record.vouchesForContents = true
  }
}

extension Session {
  /// Opens an archive, checks it, and records the outcome (四性检测). The plan's warnings are the
  /// faults that its files have.
  /// - Parameter stated: The person's word. Only `secure` rests on that alone.
  package func check(archive name: String, _ stated: ArchiveCheck, by person: String?) async throws
    -> Plan
  {
    var (check, faults) = (stated, [Words]())
    do {
      let files = try await files(ofArchive: name, by: person)
      let inspection = try await onThread {
        Result { try ArchiveInspection(files, digest: FileList.digest) }
      }.get()
      faults = check.apply(inspection, of: name)
      for note in inspection.notes(of: name) { notify("note: \(note)") }
    } catch LedgerClientFault.sealing(.otherCommitment) {
      (check.authentic, check.complete, check.usable) = (false, false, false)
      check.problems.append("other-commitment")
      faults = ["\(name) is not authentic: a content is not the one that was committed to"]
    }
    var plan = ArchiveMethods.check { ($0.record, $0.check) = (name, check) }
    plan.warnings = faults.map {
      StepWarning(cause: "archive.check_failed", text: $0, overridden: false)
    }
    return plan
  }

  private func files(ofArchive name: String, by person: String?) async throws -> [[UInt8]] {
    let asset = Archives.asset(name)
    guard try await !ledger.existingRecord(asset).record.head.contents.isEmpty else { return [] }
    let use = try await open([asset], for: "archive check", by: person)
    return try await ledger.files(of: asset, under: use, by: identity, timeMs: clock.nowMs())
  }

  /// Gives an archive a new owner (移交), if its present files have passed a check.
  /// - Parameter statement: The confirmed statement that counts it.
  package func transfer(
    archive: String, to owner: String, statement: String, _ decision: Decision
  ) async throws -> Plan {
    let asset = Archives.asset(archive)
    let state = try await ledger.existing(ArchiveState.self, asset)
    if let lacking = state.checks.last?.lacking, !lacking.isEmpty {
      throw Objection(
        "archive.check_failed: \(archive) failed its newest check in "
          + "\(lacking.joined(separator: ", ")): correct it with --update, and check it again")
    }
    let newest = try await ledger.events(of: asset, since: 0)
      .last { ["put", "update", "check"].contains($0.operation) }
    guard newest?.operation == "check" else {
      throw Objection(
        "archive.unchecked: nobody has checked the present files of \(archive): run 'archive "
          + "check' first", cause: "archive.unchecked")
    }
    // The new owner gets the keys that a reader would.
    let reader = try await ledger.prepareReader(owner, of: asset, by: identity).call
    return try ArchiveMethods.transfer {
      decision.fill(&$0, archive, state.head)
      $0.statement = statement
      $0.owner = owner
      $0.keys = try RecordAddReader(strict: reader.arguments, limit: Limits.argumentBytes).keys
    }
  }
}
