package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import Wording

/// The outcome for each archive of a list. A refused archive stops no other.
package struct ArchiveReport: Encodable, Sendable {
  package enum Outcome: String, Encodable, Sendable {
    /// The check has passed, or the step is taken.
    case done
    /// The step was taken before.
    case known
    /// The check is recorded, and has found a fault.
    case failed
    /// Nothing is recorded.
    case refused
  }

  package struct Row: Encodable, Sendable {
    package let record: String
    package var outcome: Outcome
    package var reasons: [Words] = []
  }

  package var archives: [Row] = []

  package func count(_ outcome: Outcome) -> Int { archives.count { $0.outcome == outcome } }
}

extension Session {
  package typealias ListProgress = @Sendable (_ done: Int) -> Void

  /// The archives whose files are in memory together.
  private static let examinedAtOnce: Int = 8

  /// Checks each archive as `check(archive:)` does, under one use and one signature for many.
  package func check(
    archives: [String], _ stated: ArchiveCheck, on shelf: ArchiveShelf?, by person: String?,
    progress: ListProgress
  ) async throws -> ArchiveReport {
    var report = try await run(archives, progress: progress) { names in
      let heads = try await each(of: names) { session, name in
        try await Self.forOneArchive { try await session.headToCheck(name) }
      }
      let sealed = zip(names, heads).filter { (try? $1.get())?.contents.isEmpty == false }
      let use =
        sealed.isEmpty
        ? nil : try await open(sealed.map { Archives.asset($0.0) }, forCheckBy: person)
      var plans: [Result<Plan?, Objection>] = []
      for part in Array(zip(names, heads)).chunks(of: Self.examinedAtOnce) {
        plans += try await each(of: part) { session, archive in
          let (name, head) = archive
          return try await Self.forOneArchive {
            let neededUse = try head.get().contents.isEmpty ? nil : use
            return try await session.check(archive: name, stated, on: shelf, under: neededUse)
          }
        }
      }
      return plans
    }
    for index in report.archives.indices where report.archives[index].outcome == .done {
      if !stated.hasPassed { report.archives[index].outcome = .failed }
    }
    return report
  }

  /// Lets the receiver of a hand-over read its archives, so that it can check them before it
  /// confirms the list.
  package func offer(archives: [String], to reader: String, progress: ListProgress) async throws
    -> ArchiveReport
  {
    try await step(archives, progress: progress) { session, name, head in
      guard head.contents(readableBy: reader).isEmpty else { return nil }
      return try await session.addReader(reader, to: Archives.asset(name))
    }
  }

  package func transfer(
    archives: [String], to owner: String, statement: String, _ decision: Decision,
    progress: ListProgress
  ) async throws -> ArchiveReport {
    try await step(archives, progress: progress) { session, name, head in
      guard head.owner != owner else { return nil }
      return try await session.transfer(archive: name, to: owner, statement: statement, decision)
    }
  }

  /// - Parameter plan: Gives `nil` for an archive that needs no step.
  private func step(
    _ archives: [String], progress: ListProgress,
    plan: @escaping @Sendable (Session, String, RecordHead) async throws -> Plan?
  ) async throws -> ArchiveReport {
    try await run(archives, progress: progress) { names in
      try await each(of: names) { session, name in
        try await Self.forOneArchive {
          let head = try await session.ledger.existingRecord(Archives.asset(name)).record.head
          return try await plan(session, name, head)
        }
      }
    }
  }

  private func run(
    _ archives: [String], progress: ListProgress,
    plans make: ([String]) async throws -> [Result<Plan?, Objection>]
  ) async throws -> ArchiveReport {
    var report = ArchiveReport()
    for names in archives.chunks(of: AuthorisationContract.Limit.records) {
      let plans = try await make(names)
      var refusals = try await refusals(of: plans.compactMap { (try? $0.get()) ?? nil })[...]
      for (name, result) in zip(names, plans) {
        var row = ArchiveReport.Row(record: name, outcome: .known)
        switch result {
        case .success(nil): break
        case .failure(let objection):
          row.outcome = .refused
          row.reasons = [objection.reason]
        case .success(let plan?):
          row.outcome = plan.warnings.isEmpty ? .done : .failed
          row.reasons = plan.warnings.map(\.text)
          guard let refused = refusals.popFirst() ?? nil else { break }
          row.outcome = refused.isDoneAlready ? .known : .refused
          row.reasons = refused.isDoneAlready ? [] : [FileFault(refused).reason]
        }
        report.archives.append(row)
      }
      progress(report.archives.count)
    }
    return report
  }

  /// Submits plans of one call each under one signature, or rehearses them.
  private func refusals(of plans: [Plan]) async throws -> [Receipt.Refused?] {
    guard !plans.isEmpty else { return [] }
    guard dryRun == nil else { return try await each(of: plans) { try await $0.rehearse($1) } }
    return try await ledger.submit(plans.flatMap(\.calls), by: identity).map {
      if case .refused(let refused) = $0.outcome { refused } else { nil }
    }
  }

  /// - Throws: A fault that is the member's or the node's, and not that of one archive.
  private static func forOneArchive<Value>(_ work: () async throws -> Value) async throws
    -> Result<Value, Objection>
  {
    do { return .success(try await work()) } catch let objection as Objection {
      return .failure(objection)
    } catch let fault as DocumentFault {
      return .failure(Objection(FileFault(fault).reason))
    } catch let fault as LedgerClientFault {
      guard fault.refusalCode != LedgerClientFault.upgradeCode,
        fault.isOfOneRecord || fault.isNotPermitted
      else { throw fault }
      return .failure(Objection(Words(finished: "\(fault)")))
    }
  }
}
