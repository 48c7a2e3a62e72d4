public import BuiltinContracts
public import Cryptography
public import LedgerModel
public import LightVerifier
public import SwiftProtobuf
internal import Wire

// Records of any kind: what a member seals into them, and reads.

/// A call ready to be signed, with the content that travels beside it.
public struct PreparedCall: Sendable {
  public let call: Transaction.Call
  public let attachments: [[UInt8]]

  public init(call: Transaction.Call, attachments: [[UInt8]]) {
    (self.call, self.attachments) = (call, attachments)
  }
}

extension ProvenValue {
  /// Whom the record concerns; `nil` if the node did not say so to this asker.
  public var subjects: RecordSubjects? { closedPart?.named }

  /// The subjects with the particulars.
  package var closedPart: RecordClosed? { RecordClosed(stored: closed) }

  fileprivate func concerns(_ tags: [Digest]) -> Bool {
    subjects?.subjects.contains { tags.map(\.bytes).contains($0.tag.octets) } ?? false
  }
}

/// Records that are in the same lists, proven to be all.
public struct ListedRecords: Sendable {
  public internal(set) var records: [ProvenValue] = []
  /// Of those in force.
  public internal(set) var totals = RecordTotals()
  /// What proves the newest list; `nil` if no list was asked for.
  public internal(set) var header: BlockHeader?
}

/// A content as it is before it is sealed.
public struct PlainContent: Sendable {
  /// What it is: docs/spec/10-sealing.md has the numbers.
  public let schema: UInt32
  public let bytes: [UInt8]

  public init(schema: UInt32, _ bytes: [UInt8]) {
    (self.schema, self.bytes) = (schema, bytes)
  }
}

extension RecordTotals {
  fileprivate mutating func add(_ other: RecordTotals) {
    records += other.records
    fen = (0..<max(fen.count, other.fen.count)).map { place in
      let parts = [fen, other.fen].map { $0.indices.contains(place) ? $0[place] : 0 }
      return parts[0].addingReportingOverflow(parts[1]).partialValue
    }
  }
}

extension RemoteLedger {
  /// Prepares a call without content.
  public func prepare(
    _ contract: String, _ method: String, _ arguments: some Message
  ) -> PreparedCall {
    PreparedCall(
      call: Transaction.Call(contract: contract, method: method, arguments: arguments.encoded),
      attachments: [])
  }

  /// Submits one call.
  /// - Throws: Its refusal, unless the ledger has the same from before.
  public func submitOne(_ call: PreparedCall, by identity: Identity) async throws(LedgerClientFault)
  {
    let receipts = try await submit([call.call], attachments: call.attachments, by: identity)
    guard case .refused(let refused) = receipts.first?.outcome,
      BuiltinContracts.code(refused.code)?.isDoneAlready != true
    else { return }
    throw LedgerClientFault(refused)
  }

  /// A document of a public record, as its value names it.
  public func document(
    _ content: RecordContent, of record: AssetID
  ) async throws(LedgerClientFault) -> [UInt8] {
    guard let digest = Digest(content.attachment.octets) else {
      throw .notProven(.malformedPart("\(record) has no digest of its document"))
    }
    let bytes = try await asking { () async throws(ClientFault) in
      try await connection.document(digest, namespace: record.namespace, key: record.key)
    }
    guard suite.hash(.attachment, bytes) == digest else {
      throw .sealing(.otherContent(expected: digest))
    }
    return bytes
  }

  /// Prepares the call that publishes something, or a new version of it: its documents are for
  /// everybody, as they are.
  public func preparePublic(
    _ method: String, of contract: String, _ call: some Drafting, documents: [PlainContent]
  ) -> PreparedCall {
    var call = call
    let digests = documents.map { suite.hash(.attachment, $0.bytes) }
    call.draft.contents = zip(documents, digests).map { document, digest in
      RecordContent.with {
        $0.attachment = digest.bytes.data
        $0.schema = document.schema
      }
    }
    return PreparedCall(
      call: Transaction.Call(
        contract: contract, method: method, arguments: call.encoded, attachments: digests),
      attachments: documents.map(\.bytes))
  }

  /// Seals contents and prepares the call that records something, or a new version of it.
  /// - Parameters:
  ///   - call: With everything but its contents and their owner.
  ///   - owner: Who can open them, and lets others read.
  ///   - index: Blinds a list of documents, so that the sealer's colleagues can recognise it.
  public func prepare(
    _ method: String, of contract: String, _ call: some Drafting, sealing contents: [PlainContent],
    owner: Member, by identity: Identity, index: BlindIndex? = nil
  ) throws(LedgerClientFault) -> PreparedCall {
    var call = call
    let record = AssetID(namespace: contract, key: call.draft.name)
    var sealed: [SealedContent] = []
    call.draft.owner = owner.id
    for content in contents {
      do {
        let next = try SealedContent(
          sealing: content.bytes, schema: content.schema, of: record, chainID: genesis.lineageID,
          by: identity, suite: suite, blinding: index?.blinding(of: content, in: record))
        call.draft.contents.append(try next.wire(owner: owner, suite: suite))
        sealed.append(next)
      } catch {
        throw .cryptography(error)
      }
    }
    return PreparedCall(
      call: Transaction.Call(
        contract: contract, method: method, arguments: call.encoded,
        attachments: sealed.map(\.attachmentDigest)), attachments: sealed.map(\.attachment))
  }

  /// The record as the ledger has it now, or `nil` if it is proven not to be there.
  public func record(
    _ asset: AssetID
  ) async throws(LedgerClientFault) -> (record: (any Recorded)?, answer: ProvenAnswer<ProvenValue>)
  {
    let answer = try await value(of: asset)
    guard let value = answer.fact else { return (nil, answer) }
    return (try record(in: value), answer)
  }

  /// `nil` for an annulled record.
  func record(in value: ProvenValue) throws(LedgerClientFault) -> (any Recorded)? {
    guard let record = BuiltinContracts.record(value.value, in: value.asset.namespace) else {
      throw .notProven(.malformedPart("\(value.asset) is not a record"))
    }
    return record.isAnnulled ? nil : record
  }

  /// Records of a kind that concern a person or unit, of one year, and the sums of those in force.
  /// - Parameter tags: Of the person or unit, one for each key that the blind index had: a list
  ///   keeps the tag that it began with.
  public func records(
    of kind: String, in year: UInt32, concerning tags: [Digest]
  ) async throws(LedgerClientFault) -> ListedRecords {
    var listed = try await records(
      of: kind, in: tags.map { Records.list(of: kind, tag: $0.bytes, year: year) })
    // Some were found to concern somebody else.
    listed.records = listed.records.filter { $0.concerns(tags) }
    return listed
  }

  /// The records of several kinds and years that concern a person or unit, each once.
  public func records(
    of kinds: [String], in years: ClosedRange<UInt32>, concerning tags: [Digest]
  ) async throws(LedgerClientFault) -> [ProvenValue] {
    let lists = kinds.map { kind in
      years.flatMap { year in tags.map { Records.list(of: kind, tag: $0.bytes, year: year) } }
        .filter { BuiltinContracts.assets(in: $0.namespace) != nil }
    }
    // Most years have no list, and one answer proves that of all.
    let present = Set(try await allValues(of: lists.flatMap(\.self)).compactMap { $0?.asset })
    let listed = zip(kinds, lists).map { (kind: $0, lists: $1.filter(present.contains)) }
    let found = try await each(of: listed.filter { !$0.lists.isEmpty }) {
      (ledger, one) async throws(LedgerClientFault) in
      try await ledger.records(of: one.kind, in: one.lists).records
    }
    var known: Set<AssetID> = []
    return found.joined().filter { $0.concerns(tags) && known.insert($0.asset).inserted }
  }

  /// Records of a kind that are in these lists, each once, and the sums of those in force.
  public func records(
    of kind: String, in lists: [AssetID]
  ) async throws(LedgerClientFault) -> ListedRecords {
    var listed = ListedRecords()
    var names: [AssetID] = []
    var values: [AssetID: ProvenValue] = [:]
    let answers = try await each(of: lists) { (ledger, list) async throws(LedgerClientFault) in
      try await ledger.listed(in: list)
    }
    for (answer, records) in answers {
      for record in records { values[record.asset] = record }
      listed.header = answer.header
      guard let trail = answer.fact else { continue }
      do {
        listed.totals.add(try RecordTotals(strict: trail.current.value, limit: Limits.valueBytes))
        for event in trail.events {
          let listed = try RecordListed(strict: event.details, limit: Limits.valueBytes)
          names.append(AssetID(namespace: kind, key: listed.record))
        }
      } catch {
        throw .notProven(.malformed(.wire(error)))
      }
    }
    // Each change of its sums lists a record again.
    var known: Set<AssetID> = []
    names = names.filter { known.insert($0).inserted }
    for case let record? in try await allValues(of: names.filter { values[$0] == nil }) {
      values[record.asset] = record
    }
    listed.records = names.compactMap { values[$0] }
    return listed
  }

  /// Prepares the call that lets a member read a record: the owner's keys, wrapped anew.
  public func prepareReader(
    _ member: String, of record: AssetID, by identity: Identity
  ) async throws(LedgerClientFault) -> PreparedCall {
    try await prepareReader(member, of: record, by: identity, isDryRun: false)
  }

  /// - Parameter isDryRun: Opens no evidence, so the call must not be submitted.
  package func prepareReader(
    _ member: String, of record: AssetID, by identity: Identity, isDryRun: Bool
  ) async throws(LedgerClientFault) -> PreparedCall {
    guard let value = try await value(of: record).fact else {
      throw .refused(Records.notFound, field: record.namespace, value: record.key)
    }
    var head = try recordHead(value)
    guard head.owner == identity.member else {
      throw .refused(Records.notOwner, field: "member", value: identity.member)
    }
    let reader = try await self.member(member)
    if !isDryRun { head = try await headsToRelease(of: [value], by: identity)[0].get() }
    var call = RecordAddReader()
    call.record = record.key
    call.member = member
    for readable in head.contents(readableBy: identity.member) {
      let key = try dataKey(of: readable, for: identity)
      do {
        call.keys.append(try SealedContent.wrap(key, to: reader, suite: suite))
      } catch {
        throw .cryptography(error)
      }
    }
    return prepare(record.namespace, "addReader", call)
  }

  /// Asks a question whose body only a member may sign.
  /// - Parameter body: The question at a time.
  func ask<Answer: Message>(
    _ path: String, by identity: Identity, timeMs: UInt64, _ body: (UInt64) -> some Message
  ) async throws(LedgerClientFault) -> Answer {
    var failure: CryptographyFault?
    let answer: Answer? = try await asking { () async throws(ClientFault) in
      let node = prover
      return try await node.signing(as: identity, atMs: timeMs) {
        (key, timeMs) async throws(ClientFault) -> Answer? in
        let bytes = body(timeMs).encoded
        var signed = WireSignedQuery()
        signed.body = bytes.data
        do throws(CryptographyFault) {
          signed.signature =
            try suite.sign(suite.hash(.query, bytes).bytes.span, with: key).bytes.data
        } catch {
          failure = error
          return nil
        }
        return try await node.ask(Answer.self, path, post: signed.encoded)
      }
    }
    guard let answer else { throw LedgerClientFault(ofKey: failure ?? .notAuthentic) }
    return answer
  }
}
