package import BuiltinContracts
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import Wire
package import Wording

// When a flow may send a packet again after the other chain or the hub has refused it.
extension Crossing {
  /// The way of a packet that a flow sends: it waits as long as its channel allows.
  package init(over channel: String, to recipient: String, for purpose: String) {
    self.init(over: channel, to: recipient)
    self.purpose = purpose
    timeoutSeconds = .max
    fitsChannel = true
  }

  /// Lets a hub pass the document on to the chains whose grounds cover a region code.
  package mutating func address(toRegion region: String) {
    policy = PassedDocument.regionPolicy + region
  }
}

extension Session {
  /// How long a refused packet is not sent again, in milliseconds.
  private static let refusalPauseMs: UInt64 = 600_000
  /// The pause for a packet that the hub could not pass on, which its destination has not seen.
  private static let hubPauseMs: UInt64 = 30_000

  /// Whether a packet failed at the hub, and not at its destination.
  package static func isHubFailure(_ code: String) -> Bool {
    code.hasPrefix("relay.") || code.hasSuffix(".no_route")
  }

  /// The newest packet that used a business key; `nil` if none did.
  package func lastPacket(of type: String, key: String) async throws -> RelaySentPacket? {
    guard let use = try await ledger.sentPacket(of: type, key: key) else { return nil }
    let asset = RelayContract.sent(use.channel, use.sequence)
    return try await ledger.message(RelaySentPacket.self, of: asset).message
  }

  /// Objects if the other chain refused a packet a short time ago: it would do so again.
  package func checkMayRepeat(_ sent: RelaySentPacket?) throws {
    guard let sent, refusal(of: sent) != nil else { return }
    throw Objection(sent.refusal)
  }

  /// The code with which the other chain refused a packet a short time ago.
  package func refusal(of sent: RelaySentPacket) -> String? {
    refusal(sent.outcome.failure, sent.outcome.result.octets, sentMs: sent.packet.sentMs)
  }

  /// - Returns: `nil` for a timeout, which is no refusal, and once the pause is over.
  package func refusal(_ failure: RelayFailure, _ result: [UInt8], sentMs: UInt64) -> String? {
    let code = String(decoding: result, as: UTF8.self)
    let pause = Self.isHubFailure(code) ? Self.hubPauseMs : Self.refusalPauseMs
    guard ![.none, .timedOut].contains(failure), clock.nowMs() < sentMs + pause else { return nil }
    return failure == .effect && !code.isEmpty
      ? code : "packet." + Schema.name(ofStatus: "\(failure)").lowercased()
  }
}

extension RelaySentPacket {
  /// Why the packet had no effect, and where to look.
  package var refusal: Words {
    let name = PacketName(channel: packet.channel, sequence: packet.sequence)
    let cause =
      outcome.failure == .effect
      ? String(decoding: outcome.result.octets, as: UTF8.self) : "\(outcome.failure)"
    return "the other chain refused packet \(name) (\(cause)): see 'yilian packet show \(name)'"
  }
}
