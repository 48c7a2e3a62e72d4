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
  /// The ground on which an excerpt is believed.
  enum Support: Sendable {
    case whole(WholeEvidence)
    /// Proven values, which may show the owner's confirmation.
    case values([ProvenValue])
  }

  private static let format: UInt32 = 1

  public let grade: ForeignGrade
  package let packet: RelayPacket
  package let file: [UInt8]
  /// Whether the packet's content is an excerpt.
  let isExcerpt: Bool
  /// Whether the packet's content is evidence with other records, as earlier gateways made it.
  let holdsOthers: Bool
  /// The evidence behind an excerpt, if this reader may see it.
  private(set) var whole: WholeEvidence?
  var parts: ForeignSavedProof

  /// - Parameters:
  ///   - content: The packet's, whose commitment is checked.
  ///   - trustRoot: The bytes whose hash the packet's record names.
  init(
    _ received: RelayReceivedPacket, _ content: PacketContent, _ support: Support,
    trustRoot: [UInt8], _ root: TrustRoot, bundle: WireProofBundle, suite: any CryptoSuite
  ) throws(ForeignFault) {
    packet = received.packet
    let excerpt = ForeignExcerpt(content: content.plaintext)
    let record: ForeignRecord
    switch (excerpt, support) {
    case (nil, _):
      let evidence = try WholeEvidence(content.plaintext, under: root, atMs: packet.sentMs)
      record = try ForeignRecord(verifying: packet, by: evidence, under: root, suite: suite)
      holdsOthers = evidence.holdsSeveral
    case (let excerpt?, .whole(let evidence)):
      record = try ForeignRecord(
        verifying: packet, excerpt, by: evidence, under: root, suite: suite)
      whole = evidence
      holdsOthers = false
    case (let excerpt?, .values(let values)):
      record = try ForeignRecord(
        verifying: packet, excerpt, confirmedBy: values.confirmer(of: packet), under: root,
        suite: suite)
      holdsOthers = false
    }
    isExcerpt = excerpt != nil
    grade = record.grade
    file = record.file
    parts = ForeignSavedProof()
    parts.format = Self.format
    parts.bundle = bundle.withoutClosedParts(suite).encoded.data
    parts.trustRoot = trustRoot.data
    parts.blinding = content.blinding.data
    parts.evidence = content.plaintext.data
  }

  /// Checks a saved proof.
  /// - Returns: `nil` if the bytes are no such file.
  package init?(saved: [UInt8], genesis: Genesis) throws(LedgerClientFault) {
    let limit = Limits.bundleBytes + WholeEvidence.bytesMax
    guard let parts = try? ForeignSavedProof(strict: saved, limit: limit),
      parts.format == Self.format, let bundle = Self.bundle(parts.bundle.octets)
    else { return nil }
    var values = try Self.values(in: bundle, genesis)
    guard let value = values.last,
      let received = try? RelayReceivedPacket(strict: value.value, limit: Limits.valueBytes),
      value.asset == RelayContract.received(received.packet.channel, received.packet.sequence),
      received.outcome.failure == .none
    else { throw .notProven(.otherAnswer(expected: "a received packet", found: "something else")) }
    if !parts.confirmation.isEmpty {
      guard let confirmation = Self.bundle(parts.confirmation.octets) else { return nil }
      values += try Self.values(in: confirmation, genesis)
    }
    let content = PacketContent(parts.evidence.octets, blinding: parts.blinding.octets)
    let bytes = parts.trustRoot.octets
    let suite = genesis.suite
    guard content.blinding.count == Digest.byteCount,
      content.isContent(of: received.packet, suite: suite),
      suite.hash(bytes.span).bytes == received.depositor.trustRoot.octets
    else { throw .sealing(.otherCommitment) }
    do throws(ForeignFault) {
      let root = try TrustRoot(decoding: bytes)
      let support: Support =
        parts.whole.isEmpty
        ? .values(values)
        : .whole(try WholeEvidence(parts.whole.octets, under: root, atMs: received.packet.sentMs))
      try self.init(
        received, content, support, trustRoot: bytes, root, bundle: bundle, suite: suite)
    } catch {
      throw LedgerClientFault(error, in: received)
    }
  }

  private static func bundle(_ bytes: [UInt8]) -> WireProofBundle? {
    try? WireProofBundle(strict: bytes, limit: Limits.bundleBytes, counts: .bundle)
  }

  private static func values(in bundle: WireProofBundle, _ genesis: Genesis)
    throws(LedgerClientFault) -> [ProvenValue]
  {
    let facts: [ProvenFact]
    do { facts = try LightVerifier(genesis: genesis).verify(bundle).facts } catch {
      throw .notProven(error)
    }
    return facts.compactMap { if case .value(let value) = $0 { value } else { nil } }
  }
}

extension LedgerClientFault {
  init(_ fault: ForeignFault, in received: RelayReceivedPacket) {
    let packet = received.packet
    self = .refused(
      code: fault.code,
      field: "packet \(packet.channel):\(packet.sequence) of gateway \(received.depositor.gateway)",
      value: fault.detail,
      remedy: (fault.blamesGateway ? ForeignFault(.otherFacts, "") : fault).remedy)
  }
}

extension ForeignFault {
  /// Whether a reader who meets it has found the gateway's packet wrong.
  var blamesGateway: Bool { ![.ownerFirst, .otherRecords].contains(cause) }
}
