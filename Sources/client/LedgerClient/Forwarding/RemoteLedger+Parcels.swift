public import BuiltinContracts
internal import Cryptography
internal import Documents
public import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// The contents of a forwarded record: packed at its origin, unpacked by its recipient (J14, J16).

extension PlainContent {
  /// Several contents as one.
  public init(packing contents: [PlainContent]) {
    let parts = contents.map { content in
      RecordParcel.Part.with { ($0.schema, $0.content) = (content.schema, content.bytes.data) }
    }
    self.init(schema: Records.parcelSchema, RecordParcel.with { $0.parts = parts }.encoded)
  }

  /// The contents of a parcel; any other content alone.
  public var unpacked: [PlainContent] {
    guard schema == Records.parcelSchema,
      let parcel = try? RecordParcel(strict: bytes, limit: Limits.attachmentBytes)
    else { return [self] }
    return parcel.parts.map { PlainContent(schema: $0.schema, $0.content.octets) }
  }

  /// The files in it. A forwarded parcel may have parcels of documents inside.
  package var parts: [PlainContent] { unpacked.flatMap(\.unpacked) }
}

extension RemoteLedger {
  /// All contents of a record as the content of a packet, which gets their schema.
  /// - Parameter use: As `open` returns it; `nil` for a public record.
  public func pack(
    _ asset: AssetID, into packet: inout RelayPacket, under use: AssetID?, by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) -> [UInt8] {
    var contents: [PlainContent] = []
    let record =
      if let value = use.flatMap({ fetchedValue(of: asset, under: $0) }) {
        try self.record(in: value)
      } else { try await self.record(asset).record }
    let head = record?.head
    for content in head?.contents ?? [] {
      let bytes =
        if let use {
          try await self.content(
            content.attachment.octets, of: asset, under: use, by: identity, timeMs: timeMs
          ).content
        } else { try await document(content, of: asset) }
      contents.append(PlainContent(schema: content.schema, bytes))
    }
    // A hub passes on the parcel that it got.
    if head?.packet != nil { contents = contents.flatMap(\.unpacked) }
    // One sealed file travels as it is: its recipient reads it without adopting it.
    let isAlone =
      use != nil && contents.count == 1 && ![0, Records.parcelSchema].contains(contents[0].schema)
    let whole = isAlone ? contents[0] : PlainContent(packing: contents.fitting)
    guard whole.bytes.count <= SealedContent.bytesMax else {
      throw .refused(
        code: "contract.too_large", field: "contents", value: "\(whole.bytes.count) bytes",
        remedy: "a packet has room for 2 MiB: make several records of these files")
    }
    (packet.schema, packet.schemaVersion) = (whole.schema, 1)
    return whole.bytes
  }

  /// Opens what came with a forwarded record, and prepares the call that makes it this chain's.
  /// - Parameters:
  ///   - draft: Owner, subjects and operator, as far as they are named.
  ///   - use: As `open` returns it; `nil` for a public record.
  public func prepareAdoption(
    of asset: AssetID, _ head: RecordHead, as draft: RecordDraft = RecordDraft(),
    under use: AssetID?, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> PreparedCall {
    guard let (channel, sequence) = head.packet,
      let kind = RecordRoute.namespaces.first(where: { $0.value == asset.namespace })?.key
    else { throw .refused(Records.notArrived, field: "record", value: asset.key) }
    var call = RecordAdopt.with { ($0.draft, $0.channel, $0.sequence) = (draft, channel, sequence) }
    call.draft.name = asset.key
    if let use {
      // By its digest: the parts below are those of this head's content, and of no later one.
      let main = head.contents(readableBy: identity.member).first?.content.attachment.octets
      let bytes = try await content(main, of: asset, under: use, by: identity, timeMs: timeMs)
        .content
      return try prepare(
        "adopt", of: kind, call,
        sealing: PlainContent(schema: head.contents.first?.schema ?? 0, bytes).parts(of: head),
        owner: await member(draft.owner.isEmpty ? identity.member : draft.owner), by: identity)
    }
    let source = try await suite(of: head.origin)
    guard
      let bytes = try await content(
        ofPacket: sequence, received: channel, source: source, by: identity, timeMs: timeMs)
    else { throw .refused(Records.notOwner, field: "member", value: identity.member) }
    let documents = try PlainContent(schema: Records.parcelSchema, bytes).parts(of: head)
    try await check(documents.map(\.bytes), areOf: head.origin)
    return preparePublic("adopt", of: kind, call, documents: documents)
  }

  /// The documents of a public record. Those of another chain's are proven to be the origin's,
  /// whoever adopted them.
  public func documents(
    of asset: AssetID, _ head: RecordHead
  ) async throws(LedgerClientFault) -> [[UInt8]] {
    var documents: [[UInt8]] = []
    for content in head.contents { documents.append(try await document(content, of: asset)) }
    if head.origin.adopted { try await check(documents, areOf: head.origin) }
    return documents
  }

  /// The suite of the chain whose packet brought a copy.
  func suite(of origin: RecordOrigin) async throws(LedgerClientFault) -> any CryptoSuite {
    guard let id = Digest(origin.source), let chain = try await trustedChain(id).record,
      let suite = SuiteID(name: chain.suite)
    else {
      // The gateway of an external system commits in this chain's suite.
      if try await terms(origin.channel).terms?.leadsToPlace == true { return self.suite }
      throw .notProven(.otherAnswer(expected: origin.source.hex, found: "nothing"))
    }
    return suite.suite
  }

  /// The digests are in the origin's suite, which a chain behind a hub need not know.
  private func check(
    _ documents: [[UInt8]], areOf origin: RecordOrigin
  ) async throws(LedgerClientFault) {
    let suites =
      origin.through.isEmpty ? [try await suite(of: origin)] : SuiteID.allCases.map(\.suite)
    let digests = origin.contents.map(\.octets)
    guard
      suites.contains(where: { suite in
        documents.map { suite.hash(.attachment, $0).bytes } == digests
      })
    else { throw .sealing(.otherCommitment) }
  }
}

extension PlainContent {
  /// As many contents as the record has at its origin.
  fileprivate func parts(of head: RecordHead) throws(LedgerClientFault) -> [PlainContent] {
    let parts = unpacked
    guard parts.count == head.origin.contents.count else { throw .sealing(.otherCommitment) }
    return parts
  }
}

extension [PlainContent] {
  /// The contents of a record with a list of documents, without the documents that exceed a packet.
  /// The list proves those, and says to the recipient that they stay at the origin.
  fileprivate var fitting: [PlainContent] {
    guard count > 1, let list = last, list.schema == DocumentList.schema,
      PlainContent(packing: self).bytes.count > SealedContent.bytesMax
    else { return self }
    // The most that a parcel adds to each part.
    let partBytes = 16
    var kept = dropLast().map { _ in [PlainContent]() }
    var room = SealedContent.bytesMax - list.bytes.count - count * partBytes
    for (place, content) in dropLast().enumerated() {
      for part in content.unpacked where kept[0].isEmpty || part.bytes.count + partBytes <= room {
        kept[place].append(part)
        room -= part.bytes.count + partBytes
      }
    }
    return kept.map { $0.count == 1 ? $0[0] : PlainContent(packing: $0) } + [list]
  }
}
