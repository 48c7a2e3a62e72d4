internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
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
    let known = try await updated(by: records)
    let persons = try await persons(of: records, updating: known)
    var verdicts = records.map { record in
      [Receipt.Refused?](repeating: nil, count: 1 + record.further.count)
    }
    for case (let place, .refused(let code)) in persons.enumerated() {
      verdicts[place][0] = Receipt.Refused(Refusal(code, field: "person", value: ""))
    }
    for place in records.indices where records[place].standing == .contradicted {
      verdicts[place][0] = foreseen("record.conflict", of: records[place])
    }
    let places = records.indices.filter { verdicts[$0][0] == nil }
    var rest = try await submit(places.map { records[$0] }, updating: places.map { known[$0] })[...]
    for place in places {
      let own =
        records[place].standing == .held ? [foreseen("record.duplicate", of: records[place])] : []
      let count = verdicts[place].count - own.count
      verdicts[place] = own + rest.prefix(count)
      rest = rest.dropFirst(count)
    }
    // Only a record that has these contents gets their person.
    let unlinked = places.filter { place in
      guard case .first = persons[place], rehearsalMs == nil else { return false }
      return verdicts[place][0]?.isDoneAlready ?? true
    }
    let links = try await refusals(of: attributions(of: unlinked.map { records[$0] }), [])
    for (place, refused) in zip(unlinked, links) where refused?.isDoneAlready == false {
      verdicts[place][0] = refused
    }
    return verdicts.flatMap(\.self)
  }

  private func submit(
    _ records: [NewRecord], updating known: [ProvenValue?]
  ) async throws -> [Receipt.Refused?] {
    var (calls, attachments) = ([Transaction.Call](), [[UInt8]]())
    let staff = try await ledger.lateOperator(records.allSatisfy(\.further.isEmpty) ? nil : person)
    let new = records.indices.filter { records[$0].standing != .held }
    var prepared = try await prepare(new.map { records[$0] }, updating: new.map { known[$0] })[...]
    for record in records {
      if record.standing != .held, let own = prepared.popFirst() {
        calls.append(own.call)
        attachments += own.attachments
      }
      calls += record.further.map { $0.naming(staff) }
    }
    let ownCount = calls.count
    if let index {
      let companions = try await Kind.companions(of: records, index, with: self)
      calls += companions.map(\.call)
      attachments += companions.flatMap(\.attachments)
    }
    guard rehearsalMs == nil, !calls.isEmpty else {
      return try await refusals(of: calls, attachments)
    }
    let receipts = try await ledger.submit(
      calls, attachments: attachments, ofRecords: records.count, by: identity)
    if let receipts { return receipts.prefix(ownCount).map(\.refusal) }
    var verdicts: [Receipt.Refused?] = []
    for (half, values) in zip(records.halves, known.halves) {
      verdicts += try await submit(half, updating: values)
    }
    return verdicts
  }

  private func foreseen(_ code: String, of record: NewRecord) -> Receipt.Refused? {
    BuiltinContracts.code(code).map {
      Receipt.Refused(Refusal($0, field: "draft.name", value: name(of: record)))
    }
  }

  /// For each, the record that it updates; `nil` if it is a new one.
  private func updated(by records: [NewRecord]) async throws -> [ProvenValue?] {
    guard updates else { return records.map { _ in nil } }
    return try await ledger.allValues(of: records.map { Kind.asset($0.call.draft.name) }).map {
      $0.flatMap { BuiltinContracts.record($0.value, in: $0.asset.namespace) }?.isAnnulled == false
        ? $0 : nil
    }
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
      verdicts[place] = record.concernsOthers(than: value?.subjects?.subjects ?? [], indexes)
    }
    return verdicts
  }

  /// Seals the records, on all cores.
  private func prepare(
    _ records: [NewRecord], updating known: [ProvenValue?]
  ) async throws -> [PreparedCall] {
    let versions = known.map { $0.flatMap { Records.head(of: $0.value) }?.version }
    let indexes = try await chooseIndexes(for: records)
    let settings = try await ledger.standing().settings
    return try await Array(records.indices).mapOnAllCores { place in
      let (record, version, index) = (records[place], versions[place], indexes[place])
      var call = record.call
      Kind.fit(&call, to: settings)
      (call.draft.operator, call.draft.version) = (person, record.version ?? version ?? 0)
      if let subjects = index.map(record.subjects), version == nil, !Kind.isPublic {
        if Kind.isNamedByTag {
          call.draft.name = name(of: record)
          if let index { call.draft.tag(name: record.persons.first?.name, with: index) }
        } else {
          call.draft.subjects = subjects
        }
      }
      let method = version == nil ? Kind.beginning?.name ?? "" : "update"
      return try Kind.isPublic
        ? ledger.preparePublic(method, of: Kind.name, call, documents: record.contents)
        : ledger.prepare(
          method, of: Kind.name, call, sealing: record.contents, owner: owner, by: identity,
          index: self.index)
    }
  }

  /// Why each call is refused; `nil` for one that is carried out.
  func refusals(
    of calls: [Transaction.Call], _ attachments: [[UInt8]]
  ) async throws -> [Receipt.Refused?] {
    guard !calls.isEmpty else { return [] }
    guard let rehearsalMs else {
      return try await ledger.submit(calls, attachments: attachments, by: identity).map(\.refusal)
    }
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: rehearsalMs)
    var refusals: [Receipt.Refused?] = []
    for call in calls { refusals.append(try await rehearsal.run(call)) }
    return refusals
  }
}

extension Receipt {
  fileprivate var refusal: Refused? {
    if case .refused(let refused) = outcome { refused } else { nil }
  }
}
