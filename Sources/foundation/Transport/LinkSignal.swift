internal import Cryptography

/// What other threads and connections ask of a connection's handler.
enum LinkSignal: Sendable {
  /// Messages wait to be sent.
  case drain
  /// The message with this ticket was not queued.
  case leftOut(Digest)
  /// Enough was released to read on.
  case resume
  /// Tell the peer that another process uses its key.
  case warn
  /// End the connection.
  case close(LinkClosure)
}
