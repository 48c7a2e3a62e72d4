package import BuiltinContracts
internal import Cryptography
public import ForeignChains
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// The evidence of a foreign chain's packet, which this client has checked itself.
/// - Source: docs/spec/38-foreign-chains.md, "Readers".
public struct ForeignProof: Sendable {
  private static let format: UInt32 = 1

  public let grade: ForeignGrade
  package let packet: RelayPacket
  package let file: [UInt8]
  private var parts: ForeignSavedProof

  /// - Parameters:
  ///   - content: The packet's, whose commitment is checked.
  ///   - trustRoot: The bytes whose hash the packet's record names.
  init(
    _ received: RelayReceivedPacket, _ content: PacketContent, trustRoot: [UInt8],
    _ root: TrustRoot,
    bundle: WireProofBundle, suite: any CryptoSuite
  ) throws(ForeignFault) {
    packet = received.packet
    let record = try ForeignRecord(
      verifying: packet, by: content.plaintext, under: root, atMs: packet.sentMs, suite: suite)
    (grade, file) = (record.grade, record.file)
    parts = ForeignSavedProof()
    (parts.format, parts.bundle, parts.trustRoot) = (
      Self.format, bundle.encoded.data, trustRoot.data
    )
    (parts.blinding, parts.evidence) = (content.blinding.data, content.plaintext.data)
  }

  /// A file that `yilian packet verify` checks offline. It holds the foreign record in the clear.
  public var saved: [UInt8] { parts.encoded }

  /// Checks a saved proof.
  /// - Returns: `nil` if the bytes are no such file.
  package init?(saved: [UInt8], genesis: Genesis) throws(LedgerClientFault) {
    guard let parts = try? ForeignSavedProof(strict: saved, limit: Limits.bundleBytes),
      parts.format == Self.format,
      let bundle = try? WireProofBundle(
        strict: parts.bundle.octets, limit: Limits.bundleBytes, counts: .bundle)
    else { return nil }
    let facts: [ProvenFact]
    do { facts = try LightVerifier(genesis: genesis).verify(bundle).facts } catch {
      throw .notProven(error)
    }
    guard case .value(let value)? = facts.last,
      let received = try? RelayReceivedPacket(strict: value.value, limit: Limits.valueBytes),
      value.asset == RelayContract.received(received.packet.channel, received.packet.sequence),
      received.outcome.failure == .none
    else { throw .notProven(.otherAnswer(expected: "a received packet", found: "something else")) }
    let content = PacketContent(parts.evidence.octets, blinding: parts.blinding.octets)
    let (root, suite) = (parts.trustRoot.octets, genesis.suite)
    guard content.blinding.count == Digest.byteCount,
      content.isContent(of: received.packet, suite: suite),
      suite.hash(root.span).bytes == received.depositor.trustRoot.octets
    else { throw .sealing(.otherCommitment) }
    do throws(ForeignFault) {
      try self.init(
        received, content, trustRoot: root, TrustRoot(decoding: root), bundle: bundle, suite: suite)
    } catch {
      throw LedgerClientFault(error, in: received)
    }
  }
}

extension LedgerClientFault {
  init(_ fault: ForeignFault, in received: RelayReceivedPacket) {
    let packet = received.packet
    self = .refused(
      code: fault.code,
      field: "packet \(packet.channel):\(packet.sequence) of gateway \(received.depositor.gateway)",
      value: fault.detail, remedy: ForeignFault(.otherFacts, "").remedy)
  }
}
