internal import BuiltinContracts
package import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// A hand-over (移交) of the archives that a statement names (F5).

extension ArchiveHandOver: StepArguments {}

extension StatementIssue {
  /// Turns the numbers in a hand-over's list, as people write them, into the ledger's items.
  package mutating func nameArchives(on ledger: RemoteLedger) async throws {
    guard facts.sort == .handOver else { return }
    let statementRegion = draft.name.prefix(6)
    facts.lines = try await ledger.each(of: facts.lines) { ledger, written in
      let parts = written.item.wholeMatch(of: #/([0-9]{6})[:.](.+)/#)
      let number = parts.map { String($0.2) } ?? written.item
      let asset = Archives.asset("\(parts?.1 ?? statementRegion):\(number)")
      var listed = RecordNumber.of(number)
      // A program may have filed what looks like an identity number as it is.
      if listed != number, Records.isNumber(number), try await ledger.shows(asset) {
        listed = number
      }
      var line = written
      line.item = parts.map { "\($0.1).\(listed)" } ?? listed
      return line
    }
  }
}

extension Session {
  /// The archives that a hand-over's list names, under the names that the ledger has.
  package func archives(listedIn statement: String) async throws -> [String] {
    let facts = try await ledger.existing(StatementState.self, Statements.asset(statement)).facts
    guard facts.sort == .handOver else {
      throw Objection.usage("\(statement) is no hand-over: name a statement of the sort handOver")
    }
    return facts.archives(in: statement)
  }

  /// Gives an archive a new owner, if the list names it and its present files have passed a check.
  /// - Parameter statement: The confirmed list.
  package func transfer(
    archive: String, to owner: String, statement: String, _ decision: Decision
  ) async throws -> Plan {
    let asset = Archives.asset(archive)
    let state = try await ledger.existing(ArchiveState.self, asset)
    if let check = state.checks.last, !check.hasPassed {
      throw Objection(
        "archive.check_failed: the newest check of \(archive) \(check.outcome). Correct it with "
          + "--update, and check it again")
    }
    let trail = try await ledger.trail(of: asset).fact
    let newest = trail?.events.last { ["put", "update", "check"].contains($0.operation) }
    guard newest?.operation == "check" else {
      throw Objection(
        "archive.unchecked: nobody has checked the present files of \(archive): run 'archive "
          + "check' first", cause: "archive.unchecked")
    }
    // Before version 5 the contract only counts. It refuses a statement that is not there.
    let list = try await visible([Statements.asset(statement)]).values.first
    if let facts = try list.map({ try StatementState(serializedBytes: $0.value).facts }),
      !facts.archives(in: statement).contains(archive)
    {
      throw LedgerClientFault.foreseen(
        "archive.not_accepted", "statement", "\(statement) does not name \(archive)")
    }
    // The owner's own check cannot answer what the receiver has found.
    let events = trail?.events ?? []
    if let checked = events.lastIndex(where: { $0.operation == "check" && $0.actor == owner }),
      events[checked...].contains(where: { $0.operation == "update" })
    {
      throw Objection(
        "archive.unchecked: \(archive) was updated after the receiver's check: run 'archive offer' "
          + "again, and let \(owner) check it", cause: "archive.unchecked")
    }
    // The new owner gets the keys that a reader would.
    let reader = try await ledger.prepareReader(owner, of: asset, by: identity).call
    var earlier: [ArchiveEarlierKey] = []
    if try await ledger.standing().settings.has(.archiveCustody),
      let history = trail.flatMap(ArchiveHistory.init)
    {
      earlier = try await earlierKeys(in: history, for: ledger.member(owner))
    }
    return try ArchiveMethods.transfer {
      decision.fill(&$0, archive, state.head)
      $0.statement = statement
      $0.owner = owner
      $0.keys = try RecordAddReader(strict: reader.arguments, limit: Limits.argumentBytes).keys
      $0.earlier = earlier
    }
  }
}
