package import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import Wire

// Packets between chains: their sealed contents.

extension RemoteLedger {
  /// Sealed contents of packets that the member may open, in the order asked: of the first so many
  /// that fit an answer, and at least of one.
  ///
  /// They are the node's word: the digest of each is in the packet's proven value. Where the chain
  /// asks for it, the opening is recorded first, unless that was done within the last day.
  /// - Parameters:
  ///   - received: Packets that came to this chain; else those sent from it.
  ///   - sequences: 1 to 1,024.
  public func packetContents(
    channel: String, received: Bool, sequences: [UInt64], by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> [(sequence: UInt64, ciphertext: [UInt8])] {
    do throws(LedgerClientFault) {
      return try await ask(channel, received, sequences, by: identity, timeMs: timeMs)
    } catch {
      guard case .node(.refused(let report)) = error, report.code == "query.not_opened" else {
        throw error
      }
    }
    let reason = AuthorisationReason(received ? "read" : "carry", by: identity.member)
    try await open(packets: sequences, of: channel, sent: !received, because: reason, by: identity)
    return try await ask(channel, received, sequences, by: identity, timeMs: timeMs)
  }

  /// Says on a chain of version 2 that the member opens packets, and why. Those that it cannot open
  /// are left out.
  package func open(
    packets sequences: [UInt64], of channel: String, sent: Bool,
    because reason: AuthorisationReason, by identity: Identity
  ) async throws(LedgerClientFault) {
    let calls = Set(sequences).sorted().map { sequence in
      var call = RelayOpen()
      call.channel = channel
      call.sequence = sequence
      call.sent = sent
      call.purpose = reason.purpose
      call.operator = reason.operator
      return prepare(RelayContract.name, "open", call).call
    }
    for case .refused(let refused) in try await submit(calls, by: identity).map(\.outcome)
    where refused.code != RelayContract.cannotOpen.name {
      throw LedgerClientFault(refused)
    }
  }

  private func ask(
    _ channel: String, _ received: Bool, _ sequences: [UInt64], by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) -> [(sequence: UInt64, ciphertext: [UInt8])] {
    var body = WirePacketsQueryBody()
    body.chainID = genesis.chainID.bytes.data
    body.member = identity.member
    body.channel = channel
    body.received = received
    body.sequences = sequences
    let answer: WirePacketContents = try await ask("/v1/packets", by: identity, timeMs: timeMs) {
      body.timeMs = $0
      return body
    }
    return answer.contents.map { ($0.sequence, $0.ciphertext.octets) }
  }
}
