internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

extension RecordSubmitter {
  /// Links the records that were just recorded without an identity number, and opens the missing
  /// accounts of the others. An enrolment archive gives its account the insured person's code.
  /// - Returns: A note for each record that is left without a person, or whose code is not taken.
  func findPersons(of records: [NewRecord]) async throws -> [Words] {
    let named = records.compactMap { record in clues(of: record).map { (record: record, clues: $0) }
    }
    guard index != nil, rehearsalMs == nil, !named.isEmpty else { return [] }
    let session = Session(ledger, as: identity, clock: .system)
    let indexes = try await ledger.blindIndexes(for: identity)
    let unnamed = named.filter { $0.record.persons.isEmpty }
    // A new version leaves a record with the person that it has.
    let values = try await ledger.allValues(of: unnamed.map { Kind.asset(name(of: $0.record)) })
    let unlinked = zip(unnamed, values).filter { $1?.subjects?.subjects.isEmpty ?? true }.map(\.0)
    let matches = try await session.persons(
      of: unlinked.map(\.clues), indexes,
      because: AuthorisationReason("\(Kind.name) import", by: person))
    var calls: [(name: String, call: PreparedCall)] = []
    var left: [(name: String, obstacle: Attribution.Obstacle)] = []
    for ((record, _), match) in zip(unlinked, matches) {
      let name = name(of: record)
      switch match {
      case .byNumber(let tag), .byInsuredCode(let tag):
        calls.append((name, session.prepare("attribute", Kind.asset(name), RecordSubjects(tag))))
      case .byPhone: left.append((name, .noNumber))
      case .none(let obstacle): left.append((name, obstacle))
      }
    }
    let accounts = try await session.accountOpenings(for: named.map(\.clues), indexes)
    for case (let call, let refused?) in zip(
      calls, try await session.refusals(of: calls.map(\.call) + accounts))
    {
      left.append((call.name, .failed("\(LedgerClientFault(refused))")))
    }
    let codes = zip(named, try await session.tagEnrolled(named.map(\.clues), indexes))
    return left.map { "\($0.name) is in no person's list: \($0.obstacle.words(for: Kind.name))" }
      + codes.compactMap { entry, fault -> Words? in
        fault.map {
          "the code in \(name(of: entry.record)) does not lead to its account: \("\($0)")"
        }
      }
  }

  /// The details of a record's person; `nil` for a record of another kind, or whose file says
  /// nothing of a person.
  private func clues(of record: NewRecord) -> PersonClues? {
    var clues = record.clues
    if let file = record.contents.first?.parts.first?.bytes, clues == nil {
      if let put = record.call as? SettlementPut {
        clues = try? PersonClues(settlement: file, put.facts)
      } else if record.call is ArchivePut {
        clues = PersonClues(archive: file, region: String(record.call.draft.name.prefix(6)))
      }
    }
    // The importer's word about the person comes before the file's.
    if let number = record.persons.first(where: { $0.part == .person })?.identifier {
      clues?.number = number
      clues?.insuredCode = nil
    } else if !record.persons.isEmpty {
      return nil
    }
    return clues?.number ?? clues?.insuredCode == nil ? nil : clues
  }
}
