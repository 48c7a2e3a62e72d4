public import Cryptography

/// The state after the block before, as execution reads it.
public protocol StateView: Sendable {
  /// The states of the assets with these index keys, in their order; `nil` where there is none yet.
  func assets(_ indexKeys: [Digest]) throws(StateFault) -> [AssetState?]
  /// The transaction that was executed under a member's idempotency key, if any was.
  func transaction(_ submission: Submission) throws(StateFault) -> Digest?
}

/// A block cannot be executed here, whatever it holds. The node must stop.
public enum StateFault: Error, Hashable, Sendable {
  /// The device failed or the data is damaged.
  case unavailable(reason: String)
  /// The chain has rules that this program lacks; `known` is the newest version that it has.
  case unknownRules(version: UInt64, known: UInt64)
}

extension StateFault: CustomStringConvertible {
  public var description: String {
    switch self {
    case .unavailable(let reason): reason
    case .unknownRules(let version, let known):
      "the chain has protocol version \(version) from here on, and this program knows those up "
        + "to version \(known): install a newer release and start the node again; its data "
        + "is whole"
    }
  }
}
