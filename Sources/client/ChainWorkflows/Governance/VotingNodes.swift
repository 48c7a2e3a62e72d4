internal import Cryptography
internal import LedgerModel
internal import Wire

/// The nodes that vote now, or will as soon as they are validators, as one node sees them.
struct VotingNodes {
  /// A node that reports each second is this far behind a busy chain at most.
  private static let blocksBehindMax: UInt64 = 256
  private static let silenceMsMax: UInt64 = 5_000
  /// A validator refuses the blocks whose time is further ahead of its clock.
  private static let clockBehindMsMax: Int64 = 10_000
  /// Late votes are read only every few views.
  private static let silentViewsMax: UInt64 = 16

  private var keys: Set<[UInt8]> = []

  /// - Parameter record: The validators and observers of today.
  init(_ status: WireStatusResponse, among record: ValidatorSetRecord) {
    let newestHeight = status.peers.map(\.height).reduce(status.height, max)
    let newestVote = status.peers.map(\.votedView).max() ?? 0
    func isCaughtUp(_ height: UInt64) -> Bool {
      (height > 0 || newestHeight == 0) && newestHeight - height <= Self.blocksBehindMax
    }
    for peer in status.peers
    where peer.isLinked && peer.heardMsAgo <= Self.silenceMsMax && isCaughtUp(peer.height) {
      // A validator that reports view 0 does not vote.
      let isVoting = peer.view > 0 && newestVote - peer.votedView <= Self.silentViewsMax
      let isOnTime = peer.clockAheadMs > -Self.clockBehindMsMax
      if isOnTime, peer.name.isEmpty || isVoting { keys.insert(peer.key.octets) }
    }
    // A node lists all validators but itself.
    let others = Set(status.peers.map(\.key.octets))
    let thisNode =
      status.isValidator
      ? record.validators.validators.first { !others.contains($0.publicKey.encoded) }
      : record.observers.nodes.first { $0.name == status.node }
    let takesPart = status.isValidator ? status.view > 0 : status.reachable > 0
    if let thisNode, takesPart, isCaughtUp(status.height) {
      keys.insert(thisNode.publicKey.encoded)
    }
  }

  func contains(_ key: [UInt8]) -> Bool { keys.contains(key) }
}
