package import BuiltinContracts
package import Cryptography
package import LedgerClient
internal import LedgerModel
package import Wire
internal import Wording

// Reading of a channel's terms, and of the packets that went over it.
extension RemoteLedger {
  /// Opens the notice or document that a packet brought for a member.
  /// - Parameter reason: Recorded on a chain of version 2.
  package func document(
    in packet: PacketName, for identity: Identity, timeMs: UInt64,
    because reason: AuthorisationReason? = nil
  ) async throws -> (type: String, content: [UInt8], foreign: ForeignProof?) {
    let received = try await message(
      RelayReceivedPacket.self, of: RelayContract.received(packet.channel, packet.sequence)
    ).message?.packet
    if let received, received.recipient == identity.member, !RelayContract.isOfRecord(received),
      try await standing().settings.rulesVersion > 1
    {
      try await open(
        packets: [packet.sequence], of: packet.channel, sent: false,
        because: reason ?? AuthorisationReason(received.messageType, by: identity.member),
        by: identity)
    }
    guard let received, !RelayContract.isOfRecord(received),
      let opened = try await open(
        packet: packet.sequence, received: packet.channel, source: sourceSuite(of: received),
        by: identity, timeMs: timeMs)
    else {
      throw Objection(
        "packet \(packet) brought no document for \(identity.member): records open with 'show'")
    }
    return (received.messageType, opened.file, opened.foreign)
  }

  /// The suite of a packet's source. An external system without a chain uses this chain's suite.
  package func sourceSuite(of packet: RelayPacket) async throws -> any CryptoSuite {
    let chain = try await trustedChain(Digest(packet.sourceChain.octets) ?? .zero).record
    return chain.flatMap { SuiteID(name: $0.suite) }?.suite ?? suite
  }

  /// The terms of a channel, which must be there.
  package func existingTerms(_ channel: String) async throws -> WireChannelRecord {
    let (terms, answer) = try await terms(channel)
    guard let terms else {
      throw Objection(
        "there is no channel \(channel): its absence is proven at \(answer.header.stateInWords)")
    }
    return terms
  }

  /// The search for unsettled packets looks back this far at most: the widest window.
  private static let lookBack = UInt64(Channel.window.upperBound)

  /// Packets that are not settled, the newest first: all, or as many as are among the newest.
  package func unsettled(
    on channel: String, sent: UInt64, count: UInt32
  ) async throws -> [RelaySentPacket] {
    var unsettled: [RelaySentPacket] = []
    var newest = sent
    while unsettled.count < Int(count), newest > 0, sent - newest < Self.lookBack {
      let assets = (0..<min(newest, UInt64(count))).map {
        RelayContract.sent(channel, newest - $0)
      }
      unsettled += try await messages(RelaySentPacket.self, of: assets).compactMap { packet in
        packet.flatMap { $0.state == .sent ? $0 : nil }
      }
      newest -= UInt64(assets.count)
    }
    return unsettled
  }
}
