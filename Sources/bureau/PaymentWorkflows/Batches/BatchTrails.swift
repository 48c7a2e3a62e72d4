internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Foundation
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// A batch's trail travels with its proof, so the other chain's member need not trust the sender.

/// The content of a `payment.result` under the key `trail:BATCH`.
private struct TrailParcel: Codable {
  /// The document whose hash is the id of the batch's chain.
  let genesis: Data
  let proof: Data
}

/// The trail of another chain's batch, verified from that chain's genesis.
package struct ForwardedTrail: Sendable {
  package let trail: ProvenTrail
  package let header: BlockHeader
  package let genesis: Genesis
  package let proof: [UInt8]
}

extension Session {
  /// Sends a batch's trail as it is now. The payee table stays on this chain.
  package func forward(trailOf batch: String, over crossing: Crossing) async throws -> Plan {
    _ = try await ledger.existing(FundState.self, Funds.asset(batch))
    let answer = try await ledger.trail(of: Funds.asset(batch))
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let content = try encoder.encode(
      TrailParcel(genesis: Data(ledger.genesis.document), proof: Data(answer.bundle.encoded)))
    guard content.count <= SealedContent.bytesMax else {
      throw Objection.usage(
        "the trail of \(batch) is too large for a packet: hand over 'fund trail --bundle'")
    }
    return try await document(
      Array(content), "payment.result", key: Funds.trailKey(batch), over: crossing)
  }

  /// Opens and verifies the trail that arrived for the member.
  package func forwardedTrail(of batch: String) async throws -> ForwardedTrail {
    guard let arrived = try await ledger.arrivedTrail(of: batch) else {
      throw Objection("no trail of \(batch) has arrived")
    }
    let packet = PacketName(channel: arrived.channel, sequence: arrived.sequence)
    let content = try await ledger.document(in: packet, for: identity, timeMs: clock.nowMs())
    let successor = try await ledger.trustedChain(Digest(arrived.origin.octets) ?? .zero).record?
      .successor
    guard let parcel = try? JSONDecoder().decode(TrailParcel.self, from: Data(content.content)),
      let genesis = try? Genesis(document: Array(parcel.genesis)),
      [arrived.origin.octets, successor?.octets].contains(genesis.chainID.bytes),
      let bundle = try? WireProofBundle(
        strict: Array(parcel.proof), limit: Limits.proofFileBytes, counts: .bundle),
      let verified = try? LightVerifier(genesis: genesis).verify(bundle),
      case .trail(let trail) = verified.facts.first, trail.current.asset == Funds.asset(batch)
    else { throw Objection("NOT PROVEN: packet \(packet) is no trail of \(batch) on its chain") }
    return ForwardedTrail(
      trail: trail, header: verified.header, genesis: genesis, proof: Array(parcel.proof))
  }
}

extension RemoteLedger {
  /// The member to whom another chain forwarded a batch's trail; `nil` if none has.
  package func recipient(ofTrail batch: String) async throws -> String? {
    try await arrivedTrail(of: batch)?.recipient
  }

  fileprivate func arrivedTrail(of batch: String) async throws -> RelayReceivedDocument? {
    let asset = AssetID(
      namespace: "document.received", key: "payment.result:\(Funds.trailKey(batch))")
    return try await message(RelayReceivedDocument.self, of: asset).message
  }
}

extension Funds {
  /// A batch's name may fill a document's key alone.
  fileprivate static func trailKey(_ batch: String) -> String {
    let key = "trail:\(batch)"
    return key.utf8.count <= RelayContract.Limit.documentKeyBytes ? key : batch
  }
}

extension AssetEvent {
  /// The bank's results that the event of a payment or a batch records, in the words of forms:
  /// `拨付失败`, or `拨付成功 2, 拨付失败 1`. It is `nil` for other events.
  package var bankOutcome: String? {
    let limit = Limits.valueBytes
    let words: KeyValuePairs<FundPaymentState.Status, String> = [
      .paid: "拨付成功", .failed: "拨付失败", .bounced: "退票",
    ]
    switch (asset.namespace, operation) {
    case (Payments.name, "report"), (Payments.name, "correct"):
      let status = try? FundResult(strict: details, limit: limit).status
      return words.first { $0.key == status }?.value
    case (Funds.name, "report"):
      let results = (try? FundReport(strict: details, limit: limit).results) ?? []
      return words.compactMap { status, word in
        let count = results.count { $0.status == status }
        return count > 0 ? "\(word) \(count)" : nil
      }.joined(separator: ", ")
    default: return nil
    }
  }
}
