internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// The handling of the persons that a new version names. The contract's `update` takes none.
enum UpdatedPersons: Sendable {
  /// The update names no person, or the record's own.
  case same
  /// The record has no person yet: the update is followed by `attribute`.
  case first
  case refused(Refusal.Code)

  /// The record concerns somebody else.
  static let other: Refusal.Code = Refusal.Code(
    "record.other_person",
    "the ledger has this record for another person: check the identity number")
  /// The member cannot compare persons.
  static let uncompared: Refusal.Code = Refusal.Code(
    "record.person_not_compared",
    "only an index-key holder can compare the person with the record's: let one make this update")
  /// The member cannot name the record's person, as it will not be able to read it.
  static let unlinked: Refusal.Code = Refusal.Code(
    "record.person_not_linked",
    "the record is not linked to this person: let its owner link it with 'attribute' first")
  static let codes: [Refusal.Code] = [other, uncompared, unlinked]
}

extension RecordSubmitter {
  /// Compares the persons of updates with those of their records.
  /// - Parameter known: For each record, the stored one that it updates; `nil` for a new record.
  func persons(
    of records: [NewRecord], updating known: [ProvenValue?]
  ) async throws -> [UpdatedPersons] {
    let isNamed = zip(records, known).contains { !$0.persons.isEmpty && $1 != nil }
    guard isNamed, !Kind.isNamedByTag, !Kind.isPublic else { return records.map { _ in .same } }
    // Version 1 of the rules takes updates whose persons nobody can compare.
    let isStrict = try await ledger.standing().settings.rulesVersion > 1
    // A record keeps the tags of the index key of its time.
    let indexes = index == nil ? [] : try await ledger.blindIndexes(for: identity)
    return zip(records, known).map { record, value in
      guard let value, !record.persons.isEmpty else { return .same }
      guard !indexes.isEmpty else { return isStrict ? .refused(UpdatedPersons.uncompared) : .same }
      let subjects = value.subjects?.subjects ?? []
      if record.concernsOthers(than: subjects, indexes) { return .refused(UpdatedPersons.other) }
      let parts = subjects.map(\.part)
      guard isStrict, !record.persons.allSatisfy({ parts.contains($0.part) }) else { return .same }
      return subjects.isEmpty && owner.id == identity.member
        ? .first : .refused(UpdatedPersons.unlinked)
    }
  }

  /// The index key of each record's subjects; `nil` if the member has none.
  func chooseIndexes(for records: [NewRecord]) async throws -> [BlindIndex?] {
    guard index?.generation ?? 0 > 0, !records.isEmpty else { return records.map { _ in index } }
    return try await ledger.chooseIndexes(
      for: records.map { UnlinkedRecord($0) }, among: ledger.blindIndexes(for: identity)
    ).map { $0 ?? index }
  }

  /// The calls that link records to the persons of their new versions.
  func attributions(of records: [NewRecord]) async throws -> [Transaction.Call] {
    try await zip(records, chooseIndexes(for: records)).map { record, index in
      var call = RecordAttribute()
      call.record = name(of: record)
      call.subjects = index.map(record.subjects) ?? RecordSubjects()
      return Transaction.Call(contract: Kind.name, method: "attribute", arguments: call.encoded)
    }
  }
}

extension NewRecord {
  /// Whether the record names another person than the stored subjects do, in the same part.
  func concernsOthers(than subjects: [RecordSubject], _ indexes: [BlindIndex]) -> Bool {
    let given = indexes.flatMap { self.subjects($0).subjects }
    return subjects.contains { known in
      given.contains { $0.part == known.part } && !given.contains(known)
    }
  }
}
