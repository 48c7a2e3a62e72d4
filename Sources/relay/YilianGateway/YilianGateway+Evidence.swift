internal import BuiltinContracts
internal import Cryptography
internal import ForeignChains
internal import Foundation
public import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import Wire

// Documents of a foreign chain: docs/spec/38-foreign-chains.md, "Deposits".

extension YilianGateway {
  /// The channel's terms as they are now.
  package func terms() async throws(GatewayFault) -> WireChannelRecord {
    let known = try await nodes.values(of: [Channel.asset(channel)])
    guard let terms = try known.message(0, WireChannelRecord.self) else {
      throw .refusal("relay.unknown_channel")
    }
    return terms
  }

  public func deliver(all documents: [GatewayDocument]) async throws(GatewayFault)
    -> [GatewayOutcome]
  {
    guard let first = documents.first else { return [] }
    let terms = try await terms()
    guard !terms.trustRoot.isEmpty else { return [try await deliver(first)] }
    return try await deposit(documents, over: terms)
  }

  /// Deposits under one signature the first so many documents whose evidence holds.
  /// - Returns: At least one outcome.
  func deposit(_ all: [GatewayDocument], over terms: WireChannelRecord) async throws(GatewayFault)
    -> [GatewayOutcome]
  {
    let known = try await outcomes(of: all, over: terms)
    let settled = known.prefix { $0 != nil }.compactMap(\.self)
    guard settled.isEmpty else { return settled }
    let new = Array(all.prefix(known.prefix { $0 == nil }.count))
    let documents = try await keepingReversals(new, over: terms)
    guard !documents.isEmpty else { return [Self.keptReversed] }
    let member = try await recipient(documents[0].heading.recipient)
    let calls = try await blocking { [self] in try deposits(of: documents, over: terms, to: member)
    }
    // Its source sets it aside, and collects it again.
    guard !calls.isEmpty else { return [.refused(.staleEvidence)] }
    try await submit(calls)
    let outcomes = try await outcomes(of: Array(documents.prefix(calls.count)), over: terms)
    guard outcomes.first != .some(nil) else {
      throw .violation(reason: "\(documents[0].id) was deposited and is not there")
    }
    return outcomes.prefix { $0 != nil }.compactMap(\.self)
  }

  /// Without a recipient, the chain would record each document as failed, for good.
  func recipient(_ name: String) async throws(GatewayFault) -> WireMemberRecord {
    let member = try await nodes.values(of: [Member.asset(name)]).message(0, WireMemberRecord.self)
    guard let member else { throw .refusal("relay.unknown_recipient") }
    return member
  }

  func submit(_ deposits: [(call: Transaction.Call, attachments: [[UInt8]])])
    async throws(GatewayFault)
  {
    let receipts = try await nodes.submit(
      all: deposits.map(\.call), attachments: deposits.flatMap(\.attachments))
    for case .refused(let refused) in receipts.map(\.outcome)
    where refused.code != Refusal.Code.rolledBack.name {
      // Another router was first, or the recipient's key was replaced meanwhile.
      let passing = ["relay.already_received", "relay.other_document", "relay.sealed_content"]
      throw passing.contains(refused.code) ? .busy(retryAfter: nil) : .refusal(refused.code)
    }
  }

  /// The trust root may have changed while a document waited, so its evidence is checked again.
  private func deposits(
    of documents: [GatewayDocument], over terms: WireChannelRecord, to recipient: WireMemberRecord
  ) throws -> [(call: Transaction.Call, attachments: [[UInt8]])] {
    let (root, now) = (try TrustRoot(decoding: terms.trustRoot.octets), nowMs())
    var calls: [(call: Transaction.Call, attachments: [[UInt8]])] = []
    for document in documents {
      guard holds(document, over: terms, root, atMs: now) else { break }
      calls.append(
        try packets.deposit(
          document, over: terms, to: recipient, timeoutMs: now + terms.maxTimeoutMs / 2))
    }
    return calls
  }

  /// An earlier router may have left a document with other records' evidence in the outbox.
  private func holds(
    _ document: GatewayDocument, over terms: WireChannelRecord, _ root: TrustRoot, atMs now: UInt64
  ) -> Bool {
    if let excerpt = ForeignExcerpt(content: document.evidence) {
      return excerpt.trustRoot == terms.depositor(nodes.suite).trustRoot
    }
    guard let evidence = try? WholeEvidence(document.evidence, under: root, atMs: now),
      !evidence.holdsSeveral
    else { return false }
    let packet = packets.packet(of: document, over: terms)
    return (try? ForeignRecord(verifying: packet, by: evidence, under: root, suite: nodes.suite))
      != nil
  }

  /// What became of the first so many documents, and at least of one; `nil` if it is not here.
  private func outcomes(of documents: [GatewayDocument], over terms: WireChannelRecord)
    async throws(GatewayFault) -> [GatewayOutcome?]
  {
    let deposited = try await nodes.values(
      of: documents.map {
        let hash = RelayContract.documentHash(channel, $0.id.origin, $0.id.key, suite: nodes.suite)
        return RelayContract.deposited(hash.bytes)
      })
    var sequences: [UInt64?] = []
    for index in deposited.values.indices {
      sequences.append(try deposited.message(index, RelayDepositedDocument.self)?.sequence)
    }
    let assets = sequences.compactMap { $0.map { RelayContract.received(channel, $0) } }
    guard !assets.isEmpty else { return sequences.map { _ in nil } }
    let received = try await nodes.values(of: assets)
    var (outcomes, next) = ([GatewayOutcome?](), 0)
    for (document, sequence) in zip(documents, sequences) {
      guard sequence != nil else {
        outcomes.append(nil)
        continue
      }
      guard let record = try received.message(next, RelayReceivedPacket.self) else { break }
      outcomes.append(try await outcome(of: document, as: record))
      next += 1
    }
    guard !outcomes.isEmpty else { throw .violation(reason: "a deposited packet is missing") }
    return outcomes
  }

  private func outcome(of document: GatewayDocument, as record: RelayReceivedPacket)
    async throws(GatewayFault) -> GatewayOutcome
  {
    // A query answers with the newest state: two events may give one, and one event a later one.
    let isState = !document.told.isEmpty
    guard record.packet.messageType == document.heading.messageType,
      isState || record.packet.body.octets == document.body
    else { return .refused(.conflict) }
    if isState, record.outcome.failure == .businessKey,
      try await rival(of: record.packet)?.agrees != false
    {
      return .done
    }
    return try GatewayOutcome(record.outcome)
  }
}
