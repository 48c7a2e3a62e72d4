internal import BuiltinContracts
internal import Clocks
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import LedgerClient
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

// The way from an event to its document.

extension ForeignChainGateway {
  /// An event whose block holds.
  struct Finding: Sendable {
    let event: Event
    var evidence: [UInt8]?
    /// `nil` if the event does not meet the condition of its rule, or need not be shared again.
    var document: Result<GatewayDocument?, ForeignFault> = .success(nil)
  }

  /// The records of one receipt share its storage, so they compare at once.
  struct EvidenceName: Hashable, Sendable {
    let bytes: [UInt8]
    let trustRoot: Data

    func hash(into hasher: inout Hasher) { hasher.combine(bytes.count) }
  }

  /// - Parameter key: Of its document, if that is not its place.
  /// - Throws: A fault of the nodes. That of the record is part of the finding.
  func examine(_ event: Event, as key: DocumentKey? = nil, under trust: Trust) async throws
    -> Finding
  {
    var finding = Finding(event: event)
    do {
      let evidence = try await chain.evidence(for: event, under: trust.root)
      finding.evidence = evidence
      finding.document = .success(
        try await document(key ?? DocumentKey(place: event.place), evidence, trust))
    } catch {
      let fault = (error as? ForeignFault)?.about(event.transaction)
      let isOfRecord = finding.evidence != nil && !(error is GatewayFault)
      guard isOfRecord || fault?.isOfRecord == true else {
        // Its block is read again, perhaps from an honest node by then.
        memory.withLock { $0.block = nil }
        throw fault ?? error
      }
      finding.document = .failure(
        fault ?? ForeignFault(.mapping, "\(error)").about(event.transaction))
    }
    return finding
  }

  private func document(_ key: DocumentKey, _ bytes: [UInt8], _ trust: Trust) async throws
    -> GatewayDocument?
  {
    let terms = trust.terms
    let root = trust.root
    let rule = (root.collect ?? [])[key.place.rule]
    try check(bytes, within: WholeEvidence.bytesMax)
    let name = EvidenceName(bytes: bytes, trustRoot: trust.digest)
    let whole = try await checked.value(for: name) { [clock] in
      try WholeEvidence(bytes, under: root, atMs: clock.nowMs())
    }
    let proven = try whole.events(of: rule.type, log: key.place.item)
    guard let own = proven.first(where: { $0.rule == rule }) else {
      throw ForeignFault(.otherCall, "the evidence is not for its rule")
    }
    let holdsSeveral = whole.holdsSeveral
    guard try own.isRecord, holdsSeveral || !key.isAgain else { return nil }
    var route = RelayPacket()
    route.sourceChain = terms.remoteChain
    route.destinationChain = terms.localChain
    var record = try ForeignRecord(own, under: root, along: route, suite: suite)
    if key.isAgain { record.share(again: 1) }
    let evidence =
      holdsSeveral ? try await excerpt(of: record, own, at: key.place, name, trust).content : bytes
    try check(evidence, within: TrustRoot.evidenceBytes)
    let packet = record.packet
    let form: EvidenceForm = holdsSeveral ? .excerpt : .own
    // A record has no deadline. The chain's gateway gives its packet one.
    let heading = GatewayDocument.Heading(
      messageType: rule.type, sender: terms.place, recipient: root.recipient,
      policy: RelayContract.isOfRecord(packet) ? form.rawValue : packet.policy,
      purpose: root.purpose, timeoutMs: .max, businessKey: packet.businessKey)
    return try GatewayDocument(
      id: DocumentID(origin: terms.place, key: "\(key)"), heading: heading,
      body: packet.body.octets, told: packet.told.octets,
      content: .init(schema: packet.schema, schemaVersion: 1, bytes: record.file)
    ).proven(by: evidence)
  }

  /// Keeps the evidence for the owner, and gives the record's own part of it.
  private func excerpt(
    of record: ForeignRecord, _ event: ProvenEvent, at place: EventPlace, _ name: EvidenceName,
    _ trust: Trust
  ) async throws -> ForeignExcerpt {
    guard trust.terms.messageTypes.contains(TrustRoot.keepingType) else {
      throw ForeignFault(
        .trustRoot,
        "its evidence holds other records, and only a channel with the type "
          + "\(TrustRoot.keepingType) keeps those apart: run 'channel open --trust-root' again")
    }
    var excerpt = ForeignExcerpt()
    excerpt.file = record.file.data
    excerpt.signature = (try event.rule.signature?.filled(from: event.fields).content ?? []).data
    excerpt.block = event.grade.block
    excerpt.time = UInt64(clamping: event.time)
    excerpt.log = UInt32(clamping: place.item)
    excerpt.trustRoot = trust.digest
    excerpt.packets = try await kept.value(for: name) { [home] in
      try await home.keep(name.bytes, for: trust.root.recipient)
    }
    return excerpt
  }

  private func check(_ evidence: [UInt8], within limit: Int) throws(ForeignFault) {
    guard evidence.count > limit else { return }
    throw ForeignFault(.mapping, "its evidence has \(evidence.count) bytes, and \(limit) fit")
  }
}

extension GatewayDocument {
  /// A hash of what its file says. It is empty for a state, whose packet says everything.
  var substance: [UInt8] {
    guard told.isEmpty, let content else { return [] }
    return ForeignRecord.substance(of: content.bytes, type: heading.messageType)
  }
}
