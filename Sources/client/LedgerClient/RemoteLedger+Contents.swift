package import BuiltinContracts
package import Cryptography
public import LedgerModel
public import LightVerifier
internal import SwiftProtobuf
internal import Wire

extension RemoteLedger {
  /// Asks for a sealed content of a record and opens it with the member's own key.
  /// - Parameters:
  ///   - attachment: The content's digest; `nil` for the main one.
  ///   - use: What says on the ledger that the member opens the record, as `open` returns it.
  public func content(
    _ attachment: [UInt8]? = nil, of record: AssetID, under use: AssetID, by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) -> (value: ProvenValue, content: [UInt8]) {
    let (opened, _) = try await openFirst(
      attachment, of: record, under: use, by: identity, timeMs: timeMs)
    await confirm(opened, by: identity)
    return (opened.value, mainFile(in: opened, for: identity).original)
  }

  /// The same for the main content, with its standard form if the member can open one.
  /// - Parameters:
  ///   - suites: Of other chains as far as they are known, by `suiteKey`.
  ///   - confirms: `false` if the caller confirms the evidence of many records together.
  package func mainFile(
    of record: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64,
    suites: [[UInt8]: any CryptoSuite] = [:], confirms: Bool = true
  ) async throws(LedgerClientFault) -> MainFile {
    let (opened, use) = try await openFirst(
      nil, of: record, under: use, by: identity, timeMs: timeMs, suites: suites)
    if confirms { await confirm(opened, by: identity) }
    var file = mainFile(in: opened, for: identity)
    file.foreign = opened.foreign
    let further = try recordHead(opened.value).contents(readableBy: identity.member).dropFirst()
    if let form = further.last(where: { $0.content.schema == SealedContent.standardForm }) {
      file.standard = try await content(
        form.content.attachment.octets, of: record, under: use, by: identity, timeMs: timeMs
      ).content
    }
    return file
  }

  private func confirm(_ opened: OpenedRecord, by identity: Identity) async {
    guard let checked = CheckedEvidence(opened.value, opened.foreign) else { return }
    await confirm([checked], by: identity)
  }

  private func mainFile(in opened: OpenedRecord, for identity: Identity) -> MainFile {
    let head = Records.head(of: opened.value.value)
    let main = head?.contents(readableBy: identity.member).first?.content ?? head?.contents.first
    return MainFile(
      PlainContent(schema: main?.schema ?? 0, opened.files[0].bytes), of: opened.value)
  }

  /// The first content of a reading, and the use under which the reading goes on.
  private func openFirst(
    _ attachment: [UInt8]?, of record: AssetID, under use: AssetID, by identity: Identity,
    timeMs: UInt64, suites: [[UInt8]: any CryptoSuite] = [:]
  ) async throws(LedgerClientFault) -> (OpenedRecord, use: AssetID) {
    func read(_ use: AssetID) async throws(LedgerClientFault) -> (OpenedRecord, use: AssetID) {
      let opened = try await open(
        attachment, of: record, under: use, by: identity, timeMs: timeMs, suites: suites)
      return (opened, use)
    }
    do { return try await read(use) } catch {
      guard case .node(.refused(let report)) = error, report.code == "query.other_use",
        attachment == nil,
        let renewed = try await renew(use, of: record, by: identity, timeMs: timeMs)
      else { throw error }
      return try await read(renewed)
    }
  }

  /// One content, as it was sealed.
  private func open(
    _ attachment: [UInt8]?, of record: AssetID, under use: AssetID, by identity: Identity,
    timeMs: UInt64, suites: [[UInt8]: any CryptoSuite] = [:], earlier: ReadableContent? = nil
  ) async throws(LedgerClientFault) -> OpenedRecord {
    let response = try await sealed(
      SealedName(record: record, attachment: attachment, use: use), by: identity, timeMs: timeMs)
    let (value, packet, ciphertext) = (response.value, response.packet, response.ciphertext)
    let head = try recordHead(value)
    let own = head.contents(readableBy: identity.member)
    let all = own.isEmpty ? try await releasedContents(of: record, head, under: use) : own
    let readable = all.first { attachment == nil || $0.content.attachment.octets == attachment }
    guard let readable = earlier ?? readable else {
      throw .sealing(.noKey(member: identity.member))
    }
    let key = try dataKey(of: readable, for: identity)
    if readable.packet != nil {
      let (received, content) = try await packetContent(
        ciphertext, readable, in: packet, from: head.origin, suites[head.origin.suiteKey],
        key: key, by: identity)
      let foreign =
        received.hasDepositor
        ? try await proof(
          of: received, content, record: value, bundle: response.bundle, by: identity,
          timeMs: timeMs) : nil
      return OpenedRecord(
        value: value, bundle: response.bundle, file: .init(foreign?.file ?? content.plaintext),
        foreign: foreign)
    }
    do {
      let (content, blinding) = try SealedContent.open(
        ciphertext, readable.content, of: record, chainID: genesis.lineageID, key: key,
        reader: identity.member, grantor: readable.wrapper, suite: suite)
      return OpenedRecord(
        value: value, bundle: response.bundle, file: .init(content, blinding: blinding))
    } catch {
      throw .sealing(error)
    }
  }

  /// All files of a record that the member can open under a use, the main one first.
  public func files(
    of record: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> [[UInt8]] {
    try await contents(of: record, under: use, by: identity, timeMs: timeMs).files.map(\.bytes)
  }

  /// The same files with what proves them to others.
  public func contents(
    of record: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> OpenedRecord {
    // A grantee gets the record's value only with a content.
    let (main, use) = try await openFirst(nil, of: record, under: use, by: identity, timeMs: timeMs)
    await confirm(main, by: identity)
    let head = try recordHead(main.value)
    let own = head.contents(readableBy: identity.member)
    var contents: [(RecordContent, OpenedRecord.File)] = []
    for one in own.isEmpty ? try await releasedContents(of: record, head, under: use) : own {
      let file =
        contents.isEmpty
        ? main.files[0]
        : try await open(
          one.content.attachment.octets, of: record, under: use, by: identity, timeMs: timeMs
        ).files[0]
      contents.append((one.content, file))
    }
    var opened = main
    opened.take(contents)
    return opened
  }

  /// The same for the contents of an earlier version, whose keys are in the record's trail.
  package func contents(
    _ earlier: [ReadableContent], of record: AssetID, under use: AssetID, by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) -> OpenedRecord {
    var parts: [OpenedRecord] = []
    for one in earlier {
      parts.append(
        try await open(
          one.content.attachment.octets, of: record, under: use, by: identity, timeMs: timeMs,
          earlier: one))
    }
    guard var opened = parts.first else { throw .sealing(.noKey(member: identity.member)) }
    opened.take(zip(earlier, parts).map { ($0.content, $1.files[0]) })
    return opened
  }

  /// Opens the key of a content that is wrapped to the member.
  package func dataKey(
    of content: ReadableContent, for identity: Identity
  ) throws(LedgerClientFault) -> SecretBytes {
    do {
      return try SealedContent.dataKey(
        content.key, of: identity, grantor: content.wrapper, suite: suite)
    } catch {
      guard case .cryptography(let fault) = error else { throw .sealing(error) }
      throw LedgerClientFault(ofKey: fault)
    }
  }

  /// The contents with the keys that their owner released for a use.
  private func releasedContents(
    of record: AssetID, _ head: RecordHead, under use: AssetID
  ) async throws(LedgerClientFault) -> [ReadableContent] {
    let state = try await message(AuthorisationUseState.self, of: use).message
    guard let (keys, wrapper) = state?.keys(of: "\(record)") else { return [] }
    return head.contents(with: keys, wrappedBy: wrapper)
  }

  func recordHead(_ value: ProvenValue) throws(LedgerClientFault) -> RecordHead {
    guard let head = Records.head(of: value.value) else {
      throw .notProven(.malformedPart("\(value.asset) is not a record"))
    }
    return head
  }

  /// The content of a record that another chain shared: it is sealed as its packet's content.
  private func packetContent(
    _ ciphertext: [UInt8], _ readable: ReadableContent, in packet: ProvenValue?,
    from origin: RecordOrigin, _ known: (any CryptoSuite)?, key: SecretBytes, by identity: Identity
  ) async throws(LedgerClientFault) -> (RelayReceivedPacket, PacketContent) {
    let (channel, sequence) = readable.packet ?? ("", 0)
    let asset = RelayContract.received(channel, sequence)
    guard let packet, packet.asset == asset,
      let received = try? RelayReceivedPacket(strict: packet.value, limit: Limits.valueBytes)
    else {
      throw .notProven(.otherAnswer(expected: "\(asset)", found: "nothing"))
    }
    let digest = suite.hash(.attachment, ciphertext)
    guard digest.bytes == readable.content.attachment.octets else {
      throw .sealing(.otherContent(expected: digest))
    }
    let content: PacketContent
    do {
      content = try PacketContent(
        opening: ciphertext, in: received.packet, .destination, key: key, suite: suite)
    } catch {
      throw .sealing(.wrongKey(member: identity.member, grantor: readable.wrapper))
    }
    let source = if let known { known } else { try await self.suite(of: origin) }
    guard content.isContent(of: received.packet, suite: source) else {
      throw .sealing(.otherCommitment)
    }
    return (received, content)
  }
}
