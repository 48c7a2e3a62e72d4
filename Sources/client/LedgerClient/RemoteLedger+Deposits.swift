package import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// A packet that had effect, with the key of the external system's document that it was.
package struct DepositedPacket: Sendable {
  package let packet: RelayPacket
  package let key: String
}

extension RemoteLedger {
  /// Those of some received packets that brought a record, and whose evidence may hold others.
  package func depositsWithWholeEvidence(on channel: String, among sequences: Range<UInt64>)
    async throws(LedgerClientFault) -> [DepositedPacket]
  {
    let assets = sequences.map { RelayContract.received(channel, $0) }
    let whole = try await messages(RelayReceivedPacket.self, of: assets).compactMap(\.self)
      .filter { $0.hasDepositor && $0.outcome.failure == .none }.map(\.packet)
      .filter { RelayContract.isOfRecord($0) && EvidenceForm(of: $0) == nil }
    return try await deposits(on: channel, whole.map(\.sequence))
  }

  /// The packet that has used the business key of one that came later.
  package func firstUser(ofKeyIn packet: RelayPacket) async throws(LedgerClientFault)
    -> DepositedPacket?
  {
    let use = try await message(RelayBusinessKeyUse.self, of: RelayContract.receivedKey(packet))
    guard let use = use.message, !use.released else { return nil }
    return try await deposits(on: use.channel, [use.sequence]).first
  }

  /// Only a packet's first event names its document.
  private func deposits(on channel: String, _ sequences: [UInt64]) async throws(LedgerClientFault)
    -> [DepositedPacket]
  {
    let trails = try await each(of: sequences) { (ledger, number) async throws(LedgerClientFault) in
      try await ledger.trail(of: RelayContract.received(channel, number)).fact
    }
    return trails.compactMap { trail in
      guard let trail, let event = trail.events.first, event.operation == "deposit",
        let document = try? RelayDepositedDocument(serializedBytes: event.details),
        let received = try? RelayReceivedPacket(serializedBytes: trail.current.value)
      else { return nil }
      return DepositedPacket(packet: received.packet, key: document.key)
    }
  }
}
