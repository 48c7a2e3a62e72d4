internal import BuiltinContracts
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// Seals a batch of records and submits it under one signature.
package struct RecordSubmitter<Kind: RecordDomain>: Sendable {
  let ledger: RemoteLedger
  let identity: Identity
  let owner: Member
  /// Says whom records concern; `nil` for a member without the chain's index key.
  let index: BlindIndex?
  /// Who records, at the member.
  let person: String
  /// Whether records that are there get a new version.
  let updates: Bool
  /// The time at which calls are only rehearsed, in milliseconds since 1970; `nil` to submit them.
  let rehearsalMs: UInt64?

  /// - Parameter owner: Of the records; without it the member who submits them.
  package init(
    _ ledger: RemoteLedger, as identity: Identity, owner: String?, person: String, updates: Bool,
    rehearsalMs: UInt64? = nil
  ) async throws(LedgerClientFault) {
    (self.ledger, self.identity, self.person) = (ledger, identity, person)
    (self.updates, self.rehearsalMs) = (updates, rehearsalMs)
    self.owner = try await ledger.member(owner ?? identity.member)
    index = try await ledger.newestIndex(for: identity)
  }

  /// - Returns: Why each record, and each of its further calls after it, is refused, or `nil`.
  func submit(_ records: [NewRecord]) async throws -> [Receipt.Refused?] {
    var (calls, attachments) = ([Transaction.Call](), [[UInt8]]())
    for (record, prepared) in zip(records, try await prepare(records)) {
      calls += [prepared.call] + record.further
      attachments += prepared.attachments
    }
    if let index { calls += try await Kind.companions(of: records, index, on: ledger) }
    return try await refusals(of: calls, attachments)
  }

  /// What the ledger calls a record.
  func name(of record: NewRecord) -> String {
    guard Kind.isNamedByTag else { return record.call.draft.name }
    return index.map(record.subjects)?.subjects.first?.tag.octets.hex ?? ""
  }

  /// For each record, whether the ledger says that it concerns somebody else. The contract calls a
  /// record a duplicate by its facts and contents alone.
  func concernOthers(_ records: [NewRecord?]) async throws -> [Bool] {
    let named = records.enumerated().compactMap { place, record in
      record.flatMap { $0.persons.isEmpty ? nil : (place: place, record: $0) }
    }
    var verdicts = records.map { _ in false }
    guard index != nil, !Kind.isNamedByTag, !named.isEmpty else { return verdicts }
    // A record keeps the tags of the index key of its time.
    let indexes = try await ledger.blindIndexes(for: identity)
    let values = try await ledger.allValues(of: named.map { Kind.asset(name(of: $0.record)) })
    for ((place, record), value) in zip(named, values) {
      let given = indexes.flatMap { record.subjects($0).subjects }
      verdicts[place] = (value?.subjects?.subjects ?? []).contains { known in
        given.contains { $0.part == known.part } && !given.contains(known)
      }
    }
    return verdicts
  }

  /// Seals the records, on all cores.
  private func prepare(_ records: [NewRecord]) async throws -> [PreparedCall] {
    let names = updates ? records.map { Kind.asset($0.call.draft.name) } : []
    let versions = try await ledger.allValues(of: names).map { value in
      value.flatMap { BuiltinContracts.record($0.value, in: $0.asset.namespace) }
        .flatMap { $0.isAnnulled ? nil : $0.head.version }
    }
    return try await Array(records.indices).mapOnAllCores { place in
      let (record, version) = (records[place], updates ? versions[place] : nil)
      var call = record.call
      (call.draft.operator, call.draft.version) = (person, version ?? 0)
      if let subjects = index.map(record.subjects), version == nil, !Kind.isPublic {
        if Kind.isNamedByTag {
          call.draft.name = name(of: record)
        } else {
          call.draft.subjects = subjects
        }
      }
      let method = version == nil ? Kind.beginning?.name ?? "" : "update"
      return try Kind.isPublic
        ? ledger.preparePublic(method, of: Kind.name, call, documents: record.contents)
        : ledger.prepare(
          method, of: Kind.name, call, sealing: record.contents, owner: owner, by: identity)
    }
  }

  /// Why each call is refused; `nil` for one that is carried out.
  private func refusals(
    of calls: [Transaction.Call], _ attachments: [[UInt8]]
  ) async throws -> [Receipt.Refused?] {
    guard let rehearsalMs else {
      return try await ledger.submit(calls, attachments: attachments, by: identity).map {
        if case .refused(let refused) = $0.outcome { refused } else { nil }
      }
    }
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: rehearsalMs)
    var refusals: [Receipt.Refused?] = []
    for call in calls { refusals.append(try await rehearsal.run(call)) }
    return refusals
  }
}
