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
  /// The operation of its first event, and that event's sequence in its asset's trail.
  let operation: String
  let sequence: UInt64
}

extension RemoteLedger {
  /// Changes in a part of the log, and the position at which to go on. They are the node's word.
  /// - Parameters:
  ///   - positions: Not empty, and within the log.
  ///   - most: After so many changes the search ends, between two calls.
  public func changes(
    in positions: Range<UInt64>, most: Int, where concerns: (AssetEvent) -> Bool
  ) async throws(LedgerClientFault) -> (changes: [LogChange], next: UInt64) {
    let (events, next) = try await events(in: positions, calls: most, where: concerns)
    return (events.changes { _ in true }, next)
  }

  /// The events of so many calls in a part of the log, and the position at which to go on.
  func events(
    in positions: Range<UInt64>, calls most: Int, where concerns: (AssetEvent) -> Bool
  ) async throws(LedgerClientFault) -> (events: LogEvents, next: UInt64) {
    var (events, calls, next): (LogEvents, Int, UInt64?) = ([], 0, nil)
    var items = try await feed(from: positions.lowerBound).makeAsyncIterator()
    do throws(ClientFault) {
      while next == nil, let item = try await items.next() {
        // A node tells of its position at least once in each few records.
        guard item.position - min(item.position, positions.upperBound) <= 16_384 else {
          throw .protocolViolation(reason: "it reported records that it does not prove")
        }
        if item.position >= positions.upperBound - 1 { next = positions.upperBound }
        guard positions.contains(item.position), item.kind == .event,
          let event = try? AssetEvent(decoding: item.record.octets), concerns(event)
        else { continue }
        if !event.continues(events.last?.event) { calls += 1 }
        if calls > most {
          next = item.position
        } else {
          events.append((item.position, event.withoutDetails))
        }
      }
    } catch {
      throw .node(error)
    }
    guard let next else {
      throw .node(.unreachable(url: connection.url, reason: "the node ended its events"))
    }
    try await reach(events.last?.event)
    return (events, next)
  }
}

extension Forwarder.Lane {
  /// The first changes of a page, and the position at which to go on. Each has one asset, unless
  /// the lane sends a call's assets together.
  package func changes(in page: EventPage, most: Int) -> (changes: [LogChange], next: UInt64) {
    let all = page.events.changes { $0.namespace == joinedNamespace }
    return (Array(all.prefix(most)), all.dropFirst(most).first?.position ?? page.next)
  }
}

extension LogEvents {
  fileprivate func changes(joining joins: (AssetID) -> Bool) -> [LogChange] {
    var (changes, previous): ([LogChange], AssetEvent?) = ([], nil)
    for (position, event) in self {
      if event.continues(previous), joins(event.asset) {
        changes[changes.count - 1].assets.append(event.asset)
      } else {
        changes.append(
          LogChange(
            position: position, assets: [event.asset], transaction: event.transactionID,
            timeMs: event.timeMs, operation: event.operation, sequence: event.sequence))
      }
      previous = event
    }
    return changes
  }
}

extension AssetEvent {
  fileprivate func continues(_ other: AssetEvent?) -> Bool {
    isOfSameCall(as: other) && asset.namespace == other?.asset.namespace
  }
}
