public import Cryptography

/// What the links report, for each peer in the order in which it happened.
public enum LinkEvent: Sendable {
  /// A link to this peer stands; what is sent from now on goes over it.
  case up(PeerKey)
  /// The link ended. What was sent over it may not have arrived.
  case down(PeerKey, reason: String)
  /// The peer said something.
  case message(PeerKey, LinkMessage)
  /// So many further bytes have come of a bulk message that takes its time.
  case arriving(PeerKey, kind: UInt8, byteCount: Int)
  /// The message with this ticket waits for the peer no longer: the system has it, or it was left
  /// out.
  case left(PeerKey, ticket: Digest)
}
