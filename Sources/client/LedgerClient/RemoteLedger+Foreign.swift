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
  private typealias KnownRoot = (bytes: [UInt8], root: TrustRoot)

  /// Trust roots by their hashes: each reading would otherwise ask for one and parse it.
  private static let trustRoots: Mutex<[Data: KnownRoot]> = Mutex([:])
  private static let trustRootsMax: Int = 32

  /// Checks the evidence that is the content of a foreign chain's packet. If it fails, that is
  /// recorded against the gateway.
  /// - Parameter bundle: Its last fact is the packet's record.
  func proof(
    of received: RelayReceivedPacket, _ content: PacketContent, bundle: WireProofBundle,
    by identity: Identity
  ) async throws(LedgerClientFault) -> ForeignProof {
    let (bytes, root) = try await trustRoot(of: received)
    do throws(ForeignFault) {
      return try ForeignProof(
        received, content, trustRoot: bytes, root, bundle: bundle, suite: suite)
    } catch {
      var call = RelayDispute()
      (call.channel, call.sequence) = (received.packet.channel, received.packet.sequence)
      call.cause = error.code
      // The refusal stands also if another reader was first, or no node takes the call.
      _ = try? await submit([prepare(RelayContract.name, "dispute", call).call], by: identity)
      throw LedgerClientFault(error, in: received)
    }
  }

  /// The trust root that was in force when a packet was deposited.
  private func trustRoot(of received: RelayReceivedPacket) async throws(LedgerClientFault)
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
