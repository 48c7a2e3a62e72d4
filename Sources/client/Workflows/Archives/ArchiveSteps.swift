package import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire

extension ArchiveHandOver: StepArguments {}

extension Session {
  /// Records the outcome of checking an archive (四性检测).
  /// - Parameter lacking: Those of `Archives.qualities` that it does not have.
  package func check(
    archive: String, at stage: ArchiveCheck.Stage, lacking: [String], problems: [String]
  ) -> Plan {
    ArchiveMethods.check {
      $0.record = archive
      $0.check.stage = stage
      $0.check.authentic = !lacking.contains("authentic")
      $0.check.complete = !lacking.contains("complete")
      $0.check.usable = !lacking.contains("usable")
      $0.check.secure = !lacking.contains("secure")
      $0.check.problems = problems
    }
  }

  /// Gives an archive a new owner (移交).
  /// - Parameter statement: The confirmed statement that counts it.
  package func transfer(
    archive: String, to owner: String, statement: String, _ decision: Decision
  ) async throws -> Plan {
    let asset = Archives.asset(archive)
    let head = try await ledger.existingRecord(asset).record.head
    // The new owner gets the keys that a reader would.
    let reader = try await ledger.prepareReader(owner, of: asset, by: identity).call
    return try ArchiveMethods.transfer {
      decision.fill(&$0, archive, head)
      $0.statement = statement
      $0.owner = owner
      $0.keys = try RecordAddReader(strict: reader.arguments, limit: Limits.argumentBytes).keys
    }
  }
}
