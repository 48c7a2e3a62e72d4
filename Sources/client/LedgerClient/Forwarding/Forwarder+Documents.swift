package import BuiltinContracts
internal import Cryptography
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
package import Wire

// Lanes for the documents that a hub passes on.

extension Forwarder {
  /// One lane for each kind of document that a ground of the channel names.
  var documentLanes: [Lane] {
    guard registers.isHub else { return [] }
    return PassedDocument.allCases.compactMap { kind in
      let grounds = way.terms.grounds.filter { $0.kind == kind.rawValue }
      guard !grounds.isEmpty else { return nil }
      let name = [way.terms.id, identity.member, kind.rawValue]
      return Lane(
        name: (name + grounds.flatMap { [$0.region, $0.recipient] }).joined(separator: " "),
        concerns: { $0.operation == "receive" && Self.key(of: $0.asset, kind) != nil },
        handle: { changes in
          let keys = changes.map { Self.key(of: $0.assets[0], kind) ?? "" }
          guard try await mayPass(keys, kind, after: changes) else {
            return changes.map { _ in .done }
          }
          return try await deliver(dispatches(of: keys, kind))
        })
    }
  }

  /// A voucher's region may become known only with its settlement.
  private static func key(of asset: AssetID, _ kind: PassedDocument) -> String? {
    kind.settlement(asset.key) == asset ? asset.key : kind.key(of: asset)
  }

  private func mayPass(_ keys: [String], _ kind: PassedDocument, after changes: [LogChange])
    async throws -> Bool
  {
    let assets = keys.map(kind.asset) + keys.compactMap(kind.settlement)
    return try await mayConcern(changes, judging: assets) { values in
      keys.indices.contains { place in
        guard let value = values[place] else { return false }
        guard
          let document = try? RelayReceivedDocument(strict: value.value, limit: Limits.valueBytes)
        else { return true }
        let settlement = values.dropFirst(keys.count + place).first??.value
        let state = settlement.flatMap {
          try? SettlementState(strict: $0, limit: Limits.valueBytes)
        }
        return !kind.grounds(
          for: document, key: keys[place], settlement: state, in: way.terms, registers
        ).isEmpty
      }
    }
  }

  private func dispatches(of keys: [String], _ kind: PassedDocument) async throws -> [Dispatch?] {
    let documents = try await ledger.messages(RelayReceivedDocument.self, of: keys.map(kind.asset))
    return try await ledger.each(of: Array(zip(keys, documents))) { ledger, one -> Dispatch? in
      let (key, document) = one
      guard let document, document.recipient == identity.member,
        let ground = try await ledger.grounds(
          forPassing: document, key: key, kind, in: way.terms, registers
        ).first
      else { return nil }
      var body = RelayDocument()
      body.key = key
      body.version = document.version
      body.answers = document.answers
      var packet = packet(kind.messageType, body, to: ground.recipient, for: ground.purpose)
      packet.policy = PassedDocument.policy
      return Dispatch(packet: packet, document: document)
    }
  }

  /// Says on the ledger that the member opens the packets of documents.
  func open(documents: [RelayReceivedDocument]) async throws {
    for (channel, documents) in Dictionary(grouping: documents, by: \.channel) {
      try await ledger.open(
        packets: documents.map(\.sequence), of: channel, sent: false,
        because: AuthorisationReason(PassedDocument.policy, by: way.terms.id), by: identity)
    }
  }

  /// The content of an opened document, for a packet that gets its schema.
  func content(
    of document: RelayReceivedDocument, for packet: inout RelayPacket
  ) async throws(LedgerClientFault) -> [UInt8] {
    let asset = RelayContract.received(document.channel, document.sequence)
    let source = try await ledger.suite(
      of: RecordOrigin.with { ($0.chain, $0.channel) = (document.origin, document.channel) })
    guard let first = try await ledger.message(RelayReceivedPacket.self, of: asset).message?.packet,
      let content = try await ledger.content(
        ofPacket: document.sequence, received: document.channel, source: source, by: identity,
        timeMs: nowMs())
    else { throw .refused(Records.notReader, field: "member", value: identity.member) }
    packet.schema = first.schema
    packet.schemaVersion = first.schemaVersion
    return content
  }
}

extension RemoteLedger {
  /// The grounds on which a hub passes a document on over a channel.
  package func grounds(
    forPassing document: RelayReceivedDocument, key: String, _ kind: PassedDocument,
    in terms: WireChannelRecord, _ registers: Registers
  ) async throws(LedgerClientFault) -> [WireGround] {
    var settlement: SettlementState?
    if let asset = kind.settlement(key) {
      settlement = try await message(SettlementState.self, of: asset).message
    }
    return kind.grounds(for: document, key: key, settlement: settlement, in: terms, registers)
  }
}
