package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire
package import Wording

/// The versions of an archive, from its proven trail.
/// - Source: docs/spec/30-archives.md, rule F2.
package struct ArchiveHistory: Sendable {
  /// The facts and contents that a put or an update brought.
  package struct Version: Sendable {
    /// The record's version after that call. A hand-over and a revocation count on too.
    package let number: UInt32
    package let event: AssetEvent
    package let facts: ArchiveFacts
    package let contents: [RecordContent]
    fileprivate(set) var checks: [ArchiveCheck] = []
  }

  /// The versions, the oldest first. A copy from another chain has none.
  package private(set) var versions: [Version] = []
  /// By an event's sequence: the outcome of a check, and each change of an update.
  package private(set) var notes: [UInt64: [Words]] = [:]
  private let state: ArchiveState
  private let name: String
  /// Every key that was wrapped for a content, by the content's digest.
  private var keys: [[UInt8]: [(key: RecordWrappedKey, wrapper: String)]] = [:]

  /// - Returns: `nil` for the trail of anything else.
  package init?(_ trail: ProvenTrail) {
    guard trail.current.asset.namespace == Archives.name,
      let state = try? ArchiveState(serializedBytes: trail.current.value)
    else { return nil }
    self.state = state
    name = trail.current.asset.key
    for event in trail.events { add(event) }
  }

  private mutating func add(_ event: AssetEvent) {
    if event.draft != nil, let put = try? ArchivePut(serializedBytes: event.details) {
      let version = Version(
        number: event.beginsRecord ? state.head.after + 1 : put.draft.version + 1, event: event,
        facts: put.facts, contents: put.draft.contents)
      if event.beginsRecord { versions = [] }
      notes[event.sequence] = versions.last.map(version.changes(since:))
      versions.append(version)
      return keep(version.contents.map(\.ownerKey), from: event)
    }
    switch event.operation {
    case ArchiveMethods.check.name:
      guard var check = try? ArchiveCheckCall(serializedBytes: event.details).check else { return }
      notes[event.sequence] = [check.outcome]
      guard let last = versions.indices.last else { return }
      check.version = versions[last].number
      check.timeMs = event.timeMs
      versions[last].checks.removeAll { $0.stage == check.stage }
      versions[last].checks.append(check)
    case ArchiveMethods.transfer.name:
      guard let call = try? ArchiveHandOver(serializedBytes: event.details) else { return }
      keep(call.keys, from: event)
      for earlier in call.earlier {
        keys[earlier.attachment.octets, default: []].append((earlier.key, event.actor))
      }
    case "addReader":
      keep((try? RecordAddReader(serializedBytes: event.details).keys) ?? [], from: event)
    default: break
    }
  }

  private mutating func keep(_ wrapped: [RecordWrappedKey], from event: AssetEvent) {
    for (content, key) in zip(versions.last?.contents ?? [], wrapped) {
      keys[content.attachment.octets, default: []].append((key, event.actor))
    }
  }

  /// The facts and contents that the archive had at a version of the record.
  /// - Returns: `nil` if those are its present ones.
  package func earlier(_ number: UInt32) throws(Objection) -> Version? {
    let first = state.head.after + 1
    guard number >= first, number <= state.head.version else {
      throw .usage("\(name) has no version \(number): give \(first) to \(state.head.version)")
    }
    guard number < state.head.version else { return nil }
    guard let version = versions.last(where: { $0.number <= number }) else {
      throw Objection("\(name) is a copy: only its origin has the earlier versions")
    }
    return version.number == versions.last?.number ? nil : version
  }

  /// The archive with the facts and checks of an earlier version.
  package func state(at version: Version) -> ArchiveState {
    var earlier = state
    earlier.head.version = version.number
    earlier.head.contents = version.contents
    earlier.facts = version.facts
    earlier.checks = version.checks
    return earlier
  }

  /// - Returns: `nil` if nobody has given the member a key of each content.
  func contents(of version: Version, readableBy member: String) -> [ReadableContent]? {
    let readable = version.contents.compactMap { content in
      let known = keys[content.attachment.octets]?.last { $0.key.recipient == member }
      let head = RecordHead.with { $0.contents = [content] }
      return known.flatMap { head.contents(with: [$0.key], wrappedBy: $0.wrapper).first }
    }
    return readable.count == version.contents.count ? readable : nil
  }
}

extension ArchiveHistory.Version {
  fileprivate func changes(since old: Self) -> [Words] {
    var changes = old.facts.changes(to: facts)
    // A list has the digests of the other contents, and its commitment is the same for each sealer.
    func compared(in version: Self) -> ArraySlice<RecordContent> {
      version.contents.suffix(version.contents.last?.schema == DocumentList.schema ? 1 : .max)
    }
    let isSame = compared(in: old).map(\.commitment) == compared(in: self).map(\.commitment)
    changes.append(isSame ? "its sealed contents are the same" : "its sealed contents are replaced")
    let oldOwner = old.contents.first?.ownerKey.recipient ?? ""
    let owner = contents.first?.ownerKey.recipient ?? ""
    if !oldOwner.isEmpty, !owner.isEmpty, oldOwner != owner {
      changes.append("its owner is \(owner)")
    }
    return changes
  }
}

extension ArchiveFacts {
  func changes(to newer: ArchiveFacts) -> [Words] {
    let before = texts
    let after = newer.texts
    var labels = after.map(\.label)
    labels += before.map(\.label).filter { !labels.contains($0) }
    return labels.compactMap { label -> Words? in
      let old = before.first { $0.label == label }?.text ?? "–"
      let new = after.first { $0.label == label }?.text ?? "–"
      return old == new ? nil : Words(finished: "\(label) \(old) → \(new)")
    }
  }

  fileprivate var texts: [(label: String, text: String)] {
    func texts(of outline: Outline) -> [(label: String, text: String)] {
      outline.entries.flatMap { entry in
        if case .group(let group) = entry.value { return texts(of: group) }
        return [(entry.label, entry.value.words ?? "")]
      }
    }
    return texts(of: (try? Outline(self, .people)) ?? Outline())
  }
}

extension RemoteLedger {
  package func history(ofArchive name: String) async throws -> ArchiveHistory {
    guard let history = try await trail(of: Archives.asset(name)).fact.flatMap(ArchiveHistory.init)
    else { throw LedgerClientFault.foreseen("record.not_found", Archives.name, name) }
    return history
  }
}

extension Session {
  /// Opens an archive under a use.
  /// - Parameter earlier: One of the history's versions; `nil` for the present one.
  package func contents(
    of asset: AssetID, at earlier: ArchiveHistory.Version?, in history: ArchiveHistory?,
    under use: AssetID
  ) async throws -> OpenedRecord {
    guard let version = earlier, let history else {
      return try await ledger.contents(of: asset, under: use, by: identity, timeMs: clock.nowMs())
    }
    guard !version.contents.isEmpty else {
      throw Objection("version \(version.number) of \(asset.key) has no sealed contents")
    }
    guard let readable = history.contents(of: version, readableBy: identity.member) else {
      let owner = version.contents[0].ownerKey.recipient
      throw Objection(
        "\(identity.member) has no key of version \(version.number) of \(asset.key): \(owner) "
          + "opens it, as the archive's owner or reader")
    }
    return try await ledger.contents(
      readable, of: asset, under: use, by: identity, timeMs: clock.nowMs())
  }

  /// How the sealed contents of a version differ from those of the version before it.
  /// - Returns: `nil` for the first version, and if the member cannot open the one before.
  package func changes(
    of opened: OpenedRecord, at earlier: ArchiveHistory.Version?, in history: ArchiveHistory,
    under use: AssetID
  ) async throws -> [Words]? {
    guard let version = earlier ?? history.versions.last,
      let former = history.versions.last(where: { $0.number < version.number }),
      !former.contents.isEmpty, history.contents(of: former, readableBy: identity.member) != nil
    else { return nil }
    let old = try await contents(of: opened.value.asset, at: former, in: history, under: use)
    var changes = former.facts.changes(to: version.facts)
    if old.files.first?.bytes != opened.files.first?.bytes {
      changes.append("its description is changed")
    }
    guard let before = old.documentRows, let after = opened.documentRows else {
      let isSame = old.files.dropFirst().map(\.bytes) == opened.files.dropFirst().map(\.bytes)
      return changes + (isSame ? [] : ["its documents are changed"])
    }
    let digests = Dictionary(before.map { ($0.name, $0.digest) }) { first, _ in first }
    let names = Set(after.map(\.name))
    changes += before.filter { !names.contains($0.name) }.map { "'\($0.name)' is removed" }
    for document in after where digests[document.name] != .some(document.digest) {
      let isNew = (digests[document.name] ?? nil) == nil
      changes.append(isNew ? "'\(document.name)' is added" : "'\(document.name)' is replaced")
    }
    return changes
  }

  /// The values with which anybody compares files with each version that the member can open.
  package func disclosures(of opened: OpenedRecord, under use: AssetID) async throws -> [Disclosure]
  {
    var all = opened.disclosures.fewest
    let asset = opened.value.asset
    guard asset.namespace == Archives.name, let head = Records.head(of: opened.value.value),
      head.version > head.after + 1, !head.contents(readableBy: identity.member).isEmpty
    else { return all }
    let history = try await ledger.history(ofArchive: asset.key)
    for version in history.versions.dropLast() {
      guard var readable = history.contents(of: version, readableBy: identity.member),
        let last = readable.last
      else { continue }
      if last.content.schema == DocumentList.schema { readable = [last] }
      all += try await ledger.contents(
        readable, of: asset, under: use, by: identity, timeMs: clock.nowMs()
      ).disclosures.fewest
    }
    return all
  }

  /// The keys with which a new owner opens the earlier versions that this member can open.
  func earlierKeys(in history: ArchiveHistory, for owner: Member) throws -> [ArchiveEarlierKey] {
    // The keys must fit into one call.
    let versionsMax = 64
    return try history.versions.dropLast().suffix(versionsMax).flatMap { version in
      try (history.contents(of: version, readableBy: identity.member) ?? []).map { content in
        let key = try ledger.dataKey(of: content, for: identity)
        return try ArchiveEarlierKey.with {
          $0.attachment = content.content.attachment
          $0.key = try SealedContent.wrap(key, to: owner, suite: ledger.suite)
        }
      }
    }
  }
}

extension [Disclosure] {
  /// The fewest disclosures that cover a version: a list of documents stands for all contents.
  fileprivate var fewest: [Disclosure] { last?.list == nil ? self : suffix(1) }
}

extension ProvenTrail {
  /// By an event's sequence: the outcome of an archive's check, and each change of its update.
  package var notes: [UInt64: [Words]] { ArchiveHistory(self)?.notes ?? [:] }
}
