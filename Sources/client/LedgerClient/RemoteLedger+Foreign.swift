internal import BuiltinContracts
internal import Cryptography
internal import ForeignChains
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

extension RemoteLedger {
  typealias KnownRoot = (bytes: [UInt8], root: TrustRoot)

  /// Trust roots by their hashes: each reading would otherwise ask for one and parse it.
  private static let trustRoots: Mutex<[Data: KnownRoot]> = Mutex([:])
  private static let trustRootsMax: Int = 32

  /// The evidence that owners have opened last. A transaction's records are mostly read together.
  private static let kept: Memo<KeptName, Result<WholeEvidence, ForeignFault>> = Memo(capacity: 4)
  /// Enough for `WholeEvidence.bytesMax`.
  private static let keptPartsMax: Int = 64

  private struct KeptName: Hashable, Sendable {
    let chain: Digest
    let member: String
    let channel: String
    let sequences: [UInt64]
    let trustRoot: Data
  }

  /// Checks the evidence that is the content of a foreign chain's packet. If it fails, that is
  /// recorded against the gateway.
  /// - Parameters:
  ///   - record: The value of the record that the packet brought.
  ///   - bundle: Its last fact is the packet's record.
  func proof(
    of received: RelayReceivedPacket, _ content: PacketContent, record: ProvenValue?,
    bundle: WireProofBundle, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> ForeignProof {
    let packet = received.packet
    let (bytes, root) = try await trustRoot(of: received)
    var support: Result<ForeignProof.Support, ForeignFault> = .success(.values([]))
    var confirmation = WireProofBundle()
    if let excerpt = ForeignExcerpt(content: content.plaintext) {
      if packet.recipient == identity.member {
        support = try await evidence(behind: excerpt, of: received, root, identity, timeMs)
          .map { .whole($0) }
      } else {
        let owner = try await value(of: Member.asset(packet.recipient))
        support = .success(.values([record, owner.fact].compactMap(\.self)))
        confirmation = owner.bundle
      }
    }
    do throws(ForeignFault) {
      var proof = try ForeignProof(
        received, content, support.get(), trustRoot: bytes, root, bundle: bundle, suite: suite)
      if proof.grade.basis == .owner { proof.parts.confirmation = confirmation.encoded.data }
      return proof
    } catch {
      guard error.blamesGateway else { throw LedgerClientFault(error, in: received) }
      var call = RelayDispute()
      call.channel = packet.channel
      call.sequence = packet.sequence
      call.cause = error.code
      // The refusal stands also if another reader was first, or no node takes the call.
      _ = try? await submit([prepare(RelayContract.name, "dispute", call).call], by: identity)
      throw LedgerClientFault(error, in: received)
    }
  }

  /// Opens and checks the evidence that an excerpt names, once for all of its records.
  /// - Throws: A fault of this client or its nodes. One of the gateway is the result.
  private func evidence(
    behind excerpt: ForeignExcerpt, of received: RelayReceivedPacket, _ root: TrustRoot,
    _ identity: Identity, _ timeMs: UInt64
  ) async throws(LedgerClientFault) -> Result<WholeEvidence, ForeignFault> {
    guard 1...Self.keptPartsMax ~= excerpt.packets.count else {
      return .failure(ForeignFault(.malformed, "it names \(excerpt.packets.count) packets"))
    }
    let name = KeptName(
      chain: genesis.chainID, member: identity.member, channel: received.packet.channel,
      sequences: excerpt.packets, trustRoot: received.depositor.trustRoot)
    do {
      return try await Self.kept.value(for: name) {
        var bytes: [UInt8] = []
        var keptMs: UInt64 = 0
        for sequence in name.sequences {
          guard
            let part = try await opened(
              packet: sequence, received: name.channel, source: suite, by: identity, timeMs: timeMs)
          else { return .failure(ForeignFault(.withheld, "packet \(sequence) has no evidence")) }
          bytes += part.content.plaintext
          keptMs = part.received.packet.sentMs
        }
        return Result { () throws(ForeignFault) in
          try WholeEvidence(bytes, under: root, atMs: keptMs)
        }
      }
    } catch {
      throw error as? LedgerClientFault ?? .node(connection.fault(error))
    }
  }

  /// The trust root that was in force when a packet was deposited.
  func trustRoot(of received: RelayReceivedPacket) async throws(LedgerClientFault)
    -> KnownRoot
  {
    let digest = received.depositor.trustRoot
    if let known = Self.trustRoots.withLock({ $0[digest] }) { return known }
    let events = try await trail(of: Channel.asset(received.packet.channel)).fact?.events ?? []
    let bytes = events.lazy.compactMap { try? WireAppliedChange(serializedBytes: $0.details) }
      .map(\.change.setChannel.trustRoot.octets)
      .first { suite.hash($0.span).bytes == digest.octets }
    guard let bytes, let root = try? TrustRoot(decoding: bytes) else {
      throw LedgerClientFault(ForeignFault(.trustRoot, "it cannot be read"), in: received)
    }
    Self.trustRoots.withLock { known in
      if known.count >= Self.trustRootsMax { known.removeAll() }
      known[digest] = (bytes, root)
    }
    return (bytes, root)
  }
}
