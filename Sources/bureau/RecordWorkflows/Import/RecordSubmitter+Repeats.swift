internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The contract knows a repetition by its commitments, which change with the sealer's key. So the
// client compares under each key that it has had.
extension RecordSubmitter {
  /// Marks the records that the ledger has already, and those that it has with other contents.
  func recognised(_ records: [NewRecord]) async throws -> [NewRecord] {
    // An update that is a step takes effect even if it says the same again.
    let skipsSame = updates && Kind.contract.method("update")?.transition == nil && !Kind.isPublic
    let positions = records.indices.filter { position in
      let record = records[position]
      let isSkippedIfSame = skipsSame && !record.contents.isEmpty && record.entry == nil
      return record.vouchesForContents || record.released != nil || isSkippedIfSame
    }
    guard !positions.isEmpty else { return records }
    let names = positions.flatMap {
      [name(of: records[$0])] + [records[$0].released?.name].compactMap(\.self)
    }
    let known = try await self.records(named: Set(names).sorted())
    guard !known.isEmpty else { return records }
    let indexes = index == nil ? [] : try await ledger.blindIndexes(for: identity)
    let settings = try await ledger.standing().settings
    let judged = try await positions.mapOnAllCores { position in
      try recognised(records[position], among: known, indexes, settings)
    }
    var all = records
    for (position, record) in zip(positions, judged) { all[position] = record }
    return all
  }

  /// Whether the ledger has what a record says, although the contract saw a conflict.
  func agrees(_ record: NewRecord) async throws -> Bool {
    guard record.standing != .contradicted,
      let known = try await ledger.record(Kind.asset(name(of: record))).record
    else { return false }
    if let entry = record.entry { return entry.isIn(known) }
    if Kind.agrees(record.call, with: known) { return true }
    guard try await hasFacts(of: record, known, ledger.standing().settings) else { return false }
    guard !record.hasDerivedContents else { return true }
    let indexes = index == nil ? [] : try await ledger.blindIndexes(for: identity)
    return has(record.contents, named: name(of: record), known, indexes)
  }

  private func records(named names: [String]) async throws -> [String: any Recorded] {
    var known: [String: any Recorded] = [:]
    // A name that no record can have is left to the contract's refusal.
    let assets = names.compactMap { AssetID(named: "\(Kind.asset($0))") }
    for case let value? in try await ledger.allValues(of: assets) {
      let record = BuiltinContracts.record(value.value, in: value.asset.namespace)
      if record?.isAnnulled == false { known[value.asset.key] = record }
    }
    return known
  }

  private func recognised(
    _ new: NewRecord, among stored: [String: any Recorded], _ indexes: [BlindIndex],
    _ settings: ChainSettings
  ) throws -> NewRecord {
    var record = new
    func isSame(_ known: any Recorded) -> Bool {
      let movesOwner = updates && ![identity.member, known.head.owner].contains(owner.id)
      return !movesOwner && hasFacts(of: new, known, settings)
    }
    let names = [name(of: new), new.released?.name].compactMap(\.self)
    for name in names {
      guard let known = stored[name], isSame(known), has(new.contents, named: name, known, indexes)
      else { continue }
      record.rename(name)
      record.standing = .held
      Kind.meets(&record, known)
      return record
    }
    if let released = new.released, let known = stored[released.name], isSame(known),
      known.head.contents.last?.schema != DocumentList.schema,
      let (contents, isWhole) = try? released.contents(),
      has(contents, named: released.name, known, indexes)
    {
      record.rename(released.name)
      guard isWhole || !updates else { return record }
      record.holdAsReleased(isWhole: isWhole)
      return record
    }
    guard let known = stored[name(of: new)] else {
      if let name = new.released?.name, stored[name] != nil {
        record.notes.append(
          "\(name) is another record: if it is this one under its earlier name, revoke it")
      }
      return record
    }
    if !updates { record.standing = .contradicted }
    Kind.meets(&record, known)
    return record
  }

  private func hasFacts(of record: NewRecord, _ known: any Recorded, _ settings: ChainSettings)
    -> Bool
  {
    var call = record.call
    Kind.fit(&call, to: settings)
    let hasSameFacts = [call, record.call].contains { $0.facts.encoded == known.facts.encoded }
    return hasSameFacts || (!updates && Kind.isLaterState(known, of: record.call))
  }

  /// Whether a stored record has these contents.
  private func has(
    _ contents: [PlainContent], named name: String, _ known: any Recorded, _ indexes: [BlindIndex]
  ) -> Bool {
    let sealed = known.head.contents
    let asset = Kind.asset(name)
    // A list has the digests of all other contents, and each holder of the index key can test it.
    if let list = contents.last, let last = sealed.last,
      indexes.contains(where: { $0.commitment(to: list, in: asset) == last.commitment.octets })
    {
      return true
    }
    return contents.count == sealed.count
      && zip(contents, sealed).allSatisfy { content, sealed in
        guard !Kind.isPublic else {
          return ledger.suite.hash(.attachment, content.bytes).bytes == sealed.attachment.octets
        }
        let blinding = SealedContent.blinding(
          of: content.bytes, among: [sealed], of: asset, by: identity, suite: ledger.suite)
        return content.schema == sealed.schema && blinding != nil
      }
  }
}

extension NewRecord {
  fileprivate mutating func rename(_ name: String) {
    guard name != call.draft.name else { return }
    notes = ["\(label) keeps its earlier name \(name)"]
    call.draft.name = name
    writtenName = nil
  }

  /// Marks the record as stored in an earlier release's form. Its further calls and notes describe
  /// the present form, so they are dropped.
  fileprivate mutating func holdAsReleased(isWhole: Bool) {
    standing = .held
    dropFurther()
    notHeld = []
    notes = ["\(label) was filed without a list of its documents"]
    guard !isWhole else { return }
    notes.append("\(label) lacks documents or fields of this file: --update adds them")
  }
}
