internal import BuiltinContracts
internal import Clocks
internal import LedgerClient
package import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

// Forwarding of a record to another chain, and the name under which it arrives.
extension Session {
  /// Sends a record to another chain, as it is now.
  /// - Returns: `nil` if no message carries such a record.
  package func forward(_ asset: AssetID, over crossing: Crossing) async throws -> Plan? {
    // The other chain must learn of an annulled record too.
    let (value, _) = try await ledger.existingValue(asset)
    let terms = try await ledger.terms(crossing.channel).terms
    guard let record = BuiltinContracts.record(value, in: asset.namespace),
      let route = RecordRoute(record, named: asset.key, over: terms?.messageTypes ?? [])
    else { return nil }
    var body = RecordForwarded()
    body.record = asset.key
    body.version = record.head.version
    var packet = try await address(RelayPacket(route.messageType, body), crossing)
    guard route.isInForce, !record.head.contents.isEmpty else { return try await plan(packet) }
    if let terms, !asset.isPublic {
      try await ledger.checkGround(of: packet, kind: asset.namespace, region: route.place, terms)
    }
    repeat {
      body.copy += 1
      packet.body = body.encoded.data
    } while try await ledger.isSent(packet)
    let use = try await ledger.openUnlessPublic(
      [asset], for: packet.purpose, at: packet.channel, by: identity)
    let content = try await ledger.pack(
      asset, into: &packet, under: use, by: identity, timeMs: clock.nowMs())
    return try await plan(packet, content: content)
  }

  /// The record that a packet brought, if the name is a packet's; otherwise the name itself.
  package func recordName(_ name: String) async throws -> String {
    guard let packet = PacketName(name),
      try await ledger.terms(packet.channel).terms != nil
    else { return name }
    let received = try await ledger.message(
      RelayReceivedPacket.self, of: RelayContract.received(packet.channel, packet.sequence))
    guard let body = received.message?.packet.body.octets,
      let forwarded = try? RecordForwarded(strict: body, limit: Limits.valueBytes)
    else { throw Objection("packet \(packet) brought no record: see 'yilian packet list'") }
    return forwarded.record
  }
}
