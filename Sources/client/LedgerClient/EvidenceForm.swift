package import BuiltinContracts

/// The gateway's word, in a packet's policy, on the evidence that is its sealed content. A record's
/// packet without such a word may hold other records.
/// - Source: docs/spec/38-foreign-chains.md, "Evidence of several records".
package enum EvidenceForm: String, Sendable {
  /// Evidence of this record alone.
  case own = "evidence/own"
  /// This record's excerpt.
  case excerpt = "evidence/excerpt"
  /// A part of the evidence that excerpts name.
  case kept = "evidence/kept"

  package init?(of packet: RelayPacket) { self.init(rawValue: packet.policy) }
}
