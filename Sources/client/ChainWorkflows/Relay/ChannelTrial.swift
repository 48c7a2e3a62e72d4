internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
package import Wire
package import Wording

// Checks that a channel works, and for how long its other chain is still trusted.
extension Session {
  /// Sends a notice and waits for its acknowledgement. That passes only if both chains' terms,
  /// trust and routers agree.
  /// - Returns: What went wrong; `nil` if the other chain has taken it.
  package func tryChannel(_ channel: String, to recipient: String, seconds: UInt64) async throws
    -> Words?
  {
    var crossing = Crossing(over: channel, to: recipient)
    crossing.purpose = "network check"
    crossing.timeoutSeconds = 600
    let (name, _) = try await send(
      notice(
        Array("network check".utf8), matter: "notice", key: "check-\(randomBytes(8).hex)",
        over: crossing))
    let packet: RelaySentPacket? = try await clock.poll(seconds: seconds, every: .milliseconds(250))
    {
      let asset = RelayContract.sent(channel, name.sequence)
      let sent = try await ledger.message(RelaySentPacket.self, of: asset).message
      return sent?.state == .sent ? nil : sent
    }
    guard let packet else { return "packet \(name) has no answer after \(seconds) s" }
    return packet.state == .acknowledged ? nil : "packet \(name) had no effect"
  }

  /// The days for which the chain at a channel's other end is still trusted.
  package func daysOfTrust(over terms: WireChannelRecord) async throws -> UInt64 {
    guard let id = Digest(terms.remoteChain.octets),
      let trust = try await ledger.trustedChain(id).record
    else { return 0 }
    let asset = RelayContract.client(id.bytes, revision: trust.revision)
    let newestMs = try await ledger.message(RelayClient.self, of: asset).message?.timeMs
    let endMs = (newestMs ?? trust.timeMs) + trust.trustingMs
    return (endMs - min(endMs, clock.nowMs())) / ChainTrust.dayMs
  }
}
