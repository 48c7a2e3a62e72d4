internal import HTTPServer
internal import NodeCore

/// Why a node cannot get a transaction ordered now, though it answers: its clients go elsewhere.
enum Obstacle: String {
  case notRegistered = "node.not_registered"
  case catchingUp = "node.catching_up"
  case cutOff = "node.cut_off"
  case chainStands = "node.chain_stands"

  /// Heartbeats that may be missing before the chain is said to stand, and time on top of them.
  private static let heartbeatsMissing: UInt64 = 3
  private static let standingMs: UInt64 = 30_000
  /// How long validators may be gone: links come back within seconds.
  private static let cutOffMs: UInt64 = 10_000
  /// No write of a working disk takes this long.
  static let hangMs: UInt64 = 15_000
  /// Final blocks that wait for execution only on a node that was away.
  private static let lagBlocks: UInt64 = 100

  /// - Parameters:
  ///   - isRegistered: Whether the chain registers this node's key.
  init?(isRegistered: Bool, watch: NodeWatch, nowMs: UInt64, heartbeatMs: UInt64) {
    guard isRegistered else {
      self = .notRegistered
      return
    }
    guard let overview = watch.overview else { return nil }
    if watch.hangMs(nowMs: nowMs) > Self.hangMs {
      self = .chainStands
    } else if overview.catchingUpTo != nil
      || overview.height > overview.executedHeight + Self.lagBlocks
    {
      self = .catchingUp
    } else if watch.cutOffMs(nowMs: nowMs) > Self.cutOffMs {
      self = .cutOff
    } else if watch.blockAgeMs(nowMs: nowMs) > Self.heartbeatsMissing * heartbeatMs
      + Self.standingMs
    {
      self = .chainStands
    } else {
      return nil
    }
  }

  /// - Parameter why: What the node says of itself in its status.
  func problem(why: String) -> Problem {
    Problem(
      rawValue, status: 503, field: "node", value: why,
      remedy: "submit the same transaction to another node: it is executed at most once")
  }
}

extension Overview {
  /// Whether too few validators are linked to order anything. Who does not vote needs one of them.
  var isCutOff: Bool { reachable < (validator == nil ? 1 : quorum) }

  /// The other validators without a link.
  var unlinked: [String] { peers.filter { !$0.name.isEmpty && !$0.isLinked }.map(\.name) }
}
