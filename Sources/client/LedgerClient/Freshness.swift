internal import LedgerModel

/// How old the header of an answer may be. A node that is cut off, or lies by silence, proves what
/// was true once.
public struct Freshness: Sendable {
  /// Most milliseconds between a header's time and now.
  public let maxAgeMs: UInt64
  private let nowMs: @Sendable () -> UInt64
  /// Whether the node's clock counts where it has refused this machine's. Only for a program that
  /// raises an alert then, and that compares its nodes.
  package var takesNodeTime: Bool = false

  /// - Parameters:
  ///   - maxAgeMs: Above the chain's heartbeat, or an idle chain seems old.
  ///   - nowMs: Milliseconds since 1970.
  public init(maxAgeMs: UInt64, nowMs: @escaping @Sendable () -> UInt64) {
    self.maxAgeMs = maxAgeMs
    self.nowMs = nowMs
  }

  func check(_ header: BlockHeader, of node: NodeConnection) throws(LedgerClientFault) {
    let now = takesNodeTime ? node.nodeTime(at: nowMs()) : nowMs()
    let ageMs = now - min(now, header.timeMs)
    guard ageMs <= maxAgeMs else {
      throw .outdated(height: header.height, ageMs: ageMs, maxAgeMs: maxAgeMs)
    }
  }
}
