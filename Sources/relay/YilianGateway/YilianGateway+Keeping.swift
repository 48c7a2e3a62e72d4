internal import BuiltinContracts
internal import Cryptography
internal import ForeignChains
internal import Foundation
package import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// docs/spec/38-foreign-chains.md, "Evidence of several records".

extension YilianGateway: DepositingChain {
  /// With its transaction, a part passes a proxy that takes 1 MiB.
  private static let partBytes: Int = 768 * 1_024
  private static let packetsAtOnce: UInt64 = 256

  package func keep(_ evidence: [UInt8], for recipient: String) async throws(GatewayFault)
    -> [UInt64]
  {
    let name = try await blocking { [packets] in packets.name(ofEvidence: evidence, for: recipient)
    }
    var sequences: [UInt64] = []
    for start in stride(from: 0, to: evidence.count, by: Self.partBytes) {
      let part = Array(evidence[start...].prefix(Self.partBytes))
      sequences.append(try await keep(part, as: "\(name):\(sequences.count)", for: recipient))
    }
    return sequences
  }

  private func keep(_ part: [UInt8], as key: String, for recipient: String)
    async throws(GatewayFault) -> UInt64
  {
    let terms = try await terms()
    let document: GatewayDocument
    do throws(ModelFault) {
      document = try GatewayDocument(
        id: DocumentID(origin: terms.place, key: key),
        heading: GatewayDocument.Heading(
          messageType: TrustRoot.keepingType, sender: terms.place, recipient: recipient,
          policy: EvidenceForm.kept.rawValue, purpose: "evidence", timeoutMs: .max,
          businessKey: key),
        body: RelayNotice.with { $0.matter = "evidence" }.encoded,
        content: GatewayDocument.Content(schema: 1, schemaVersion: 1, bytes: [])
      ).proven(by: part)
    } catch {
      throw .violation(reason: "\(error)")
    }
    var received = try await self.received(document.id)
    if received == nil {
      let member = try await self.recipient(recipient)
      let timeoutMs = nowMs() + terms.maxTimeoutMs / 2
      let deposit = try await blocking { [packets] in
        try packets.deposit(document, over: terms, to: member, timeoutMs: timeoutMs)
      }
      try await submit([deposit])
      received = try await self.received(document.id)
    }
    guard let received, received.outcome.failure == .none else {
      throw .violation(reason: "\(document.id) was deposited and is not kept")
    }
    return received.packet.sequence
  }

  package func rival(of id: DocumentID) async throws(GatewayFault) -> RivalDocument? {
    guard let refused = try await received(id) else { return nil }
    return try await rival(of: refused.packet)
  }

  func rival(of packet: RelayPacket) async throws(GatewayFault) -> RivalDocument? {
    let first = try await nodes.ask { (ledger) async throws(LedgerClientFault) in
      try await ledger.firstUser(ofKeyIn: packet)
    }
    return first.map {
      RivalDocument(
        key: $0.key, agrees: $0.packet.body == packet.body && $0.packet.told == packet.told)
    }
  }

  package func storedInvoices(after sequence: UInt64) async throws(GatewayFault) -> (
    keys: [String], last: UInt64
  )? {
    let known = try await nodes.values(of: [RelayContract.channel(channel)])
    let newest = try known.message(0, RelayChannelState.self)?.received ?? 0
    guard sequence < newest else { return nil }
    let last = min(newest, sequence + Self.packetsAtOnce)
    let stored = try await nodes.ask { (ledger) async throws(LedgerClientFault) in
      try await ledger.depositsWithWholeEvidence(on: channel, among: sequence + 1..<last + 1)
    }
    return (stored.filter { $0.packet.messageType == ForeignRecord.invoiceType }.map(\.key), last)
  }

  private func received(_ id: DocumentID) async throws(GatewayFault) -> RelayReceivedPacket? {
    let hash = RelayContract.documentHash(channel, id.origin, id.key, suite: nodes.suite)
    let deposited = try await nodes.values(of: [RelayContract.deposited(hash.bytes)])
    guard let document = try deposited.message(0, RelayDepositedDocument.self) else { return nil }
    return try await nodes.values(of: [RelayContract.received(channel, document.sequence)])
      .message(0, RelayReceivedPacket.self)
  }
}
