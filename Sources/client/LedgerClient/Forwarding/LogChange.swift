public import Cryptography
public import LedgerModel
internal import Wire

/// What one call did to the assets of one namespace.
public struct LogChange: Sendable {
  /// The position of its first event in the log.
  public let position: UInt64
  /// At least one, in the order of their events.
  public fileprivate(set) var assets: [AssetID]
  /// The transaction of the call.
  public let transaction: Digest
  /// The time of its block, milliseconds since 1970.
  public let timeMs: UInt64
}

extension RemoteLedger {
  /// Changes in a part of the log, and the position at which to go on. They are the node's word.
  /// - Parameters:
  ///   - positions: Not empty, and within the log.
  ///   - most: After so many changes the search ends, between two calls.
  public func changes(
    in positions: Range<UInt64>, most: Int, where concerns: (AssetEvent) -> Bool
  ) async throws(LedgerClientFault) -> (changes: [LogChange], next: UInt64) {
    try await changes(in: positions, most: most, where: concerns) { _ in true }
  }

  /// A lane's changes. Each has one asset, unless the lane sends a call's assets together.
  package func changes(in positions: Range<UInt64>, most: Int, for lane: Forwarder.Lane)
    async throws(LedgerClientFault) -> (changes: [LogChange], next: UInt64)
  {
    try await changes(in: positions, most: most, where: lane.concerns) {
      $0.namespace == lane.joinedNamespace
    }
  }

  private func changes(
    in positions: Range<UInt64>, most: Int, where concerns: (AssetEvent) -> Bool,
    joining joins: (AssetID) -> Bool
  ) async throws(LedgerClientFault) -> (changes: [LogChange], next: UInt64) {
    var changes: [LogChange] = []
    var (newest, next): (AssetEvent?, UInt64?) = (nil, nil)
    do throws(ClientFault) {
      var items = try await connection.events(from: positions.lowerBound).makeAsyncIterator()
      while next == nil, let item = try await items.next() {
        if item.position >= positions.upperBound - 1 { next = positions.upperBound }
        guard positions.contains(item.position), item.kind == .event,
          let event = try? AssetEvent(decoding: item.record.octets), concerns(event)
        else { continue }
        if let newest, event.continues(newest), joins(event.asset) {
          changes[changes.count - 1].assets.append(event.asset)
        } else if changes.count == most {
          next = item.position
        } else {
          changes.append(
            LogChange(
              position: item.position, assets: [event.asset], transaction: event.transactionID,
              timeMs: event.timeMs))
          newest = event
        }
      }
    } catch {
      throw .node(error)
    }
    guard let next else {
      throw .node(.unreachable(url: connection.url, reason: "the node ended its events"))
    }
    try await reach(newest)
    return (changes, next)
  }
}

extension AssetEvent {
  fileprivate func continues(_ other: AssetEvent) -> Bool {
    transactionID == other.transactionID && callIndex == other.callIndex
      && asset.namespace == other.asset.namespace
  }
}
