public import LedgerModel
public import SwiftProtobuf
internal import Wire

extension RemoteLedger {
  /// Assets that something happened to, from a position of the log on, and where to go on.
  ///
  /// Waits for the first event, then takes what is there. Which these are is the node's word.
  /// - Parameter namespaces: Events of others are passed over.
  public func news(
    from position: UInt64, in namespaces: Set<String>, most count: Int
  ) async throws(LedgerClientFault) -> (assets: [AssetID], next: UInt64) {
    let (events, next) = try await events(from: position, in: namespaces, most: count)
    var known: Set<AssetID> = []
    return (events.map(\.event.asset).filter { known.insert($0).inserted }, next)
  }

  /// The same with each event and its position.
  public func events(
    from position: UInt64, in namespaces: Set<String>, most count: Int
  ) async throws(LedgerClientFault) -> (
    events: [(position: UInt64, event: AssetEvent)], next: UInt64
  ) {
    // Where none of them is for long, the caller still learns how far it has come.
    let end = max(position, min(position, .max / 2) + Self.streamedMax)
    return try await events(in: position..<end, matching: namespaces, most: count)
  }

  /// Records that one stream is read for.
  private static let streamedMax: UInt64 = 16_384
  /// Terms that a node searches for at once.
  private static let termsMax: Int = 64

  /// The first events of a stretch of the log, and where to go on.
  /// - Parameter terms: Those of an `EventFilter`.
  package func events(in positions: Range<UInt64>, matching terms: Set<String>, most count: Int)
    async throws(LedgerClientFault) -> (events: LogEvents, next: UInt64)
  {
    if 1...Self.termsMax ~= terms.count,
      let page = try await search(positions, for: terms, most: count)
    {
      return (page.events, page.next)
    }
    // The stream waits for the next record, and takes any number of terms.
    let (position, filter) = (positions.lowerBound, EventFilter(terms))
    let size = min(try await status().logSize, min(position, .max / 2) + Self.streamedMax)
    let node = connection
    let events: LogEvents
    let next: UInt64?
    do throws(ClientFault) {
      (events, next) = try await node.unlessLeft {
        try await node.events(from: position, before: size, filter, most: count)
      }
    } catch {
      throw .node(error)
    }
    guard let next else {
      throw .node(.unreachable(url: connection.url, reason: "the node ended its events"))
    }
    try await reach(logSize: next, told: events.last?.event.height ?? 0)
    return (events, next)
  }

  /// Waits until a node proves that the log is so long. Callers keep their position: one beyond the
  /// log would make them wait for ever, also at honest nodes.
  private func reach(logSize: UInt64, told height: UInt64) async throws(LedgerClientFault) {
    for _ in 0..<200 {
      let header = try await values(of: [ChainSettings.asset], atLeast: height).header
      if header.executed.logSize >= logSize { return }
      try? await Task.sleep(for: .milliseconds(25))
    }
    throw .node(.protocolViolation(reason: "it reported records that it does not prove"))
  }

  /// Waits until another member has answered in an asset.
  /// - Returns: `nil` if that did not happen in time.
  public func wait<Value: Message>(
    seconds: Int, for asset: AssetID, until isAnswered: (Value) -> Bool
  ) async throws -> Value? {
    let end = ContinuousClock.now + .seconds(seconds)
    while ContinuousClock.now < end {
      if let value = try await message(Value.self, of: asset).message, isAnswered(value) {
        return value
      }
      try await Task.sleep(for: .milliseconds(100))
    }
    return nil
  }

  /// Waits until a node proves the state that has this event: events are told some milliseconds
  /// before. Who read an older state after them would pass over what is new.
  func reach(_ event: AssetEvent?) async throws(LedgerClientFault) {
    guard let event else { return }
    _ = try await values(of: [event.asset], atLeast: event.height)
  }
}

extension NodeConnection {
  /// - Returns: No position if the node has ended its events.
  fileprivate func events(
    from position: UInt64, before size: UInt64, _ filter: EventFilter, most count: Int
  ) async throws -> (events: LogEvents, next: UInt64?) {
    var found: LogEvents = []
    for try await item in try await events(from: position) {
      if item.kind == .event, let event = try? AssetEvent(decoding: item.record.octets),
        filter.takes(event.asset)
      {
        found.append((item.position, event))
      }
      guard (position..<UInt64.max).contains(item.position) else {
        throw ClientFault.protocolViolation(reason: "an event is not a feed item")
      }
      if item.position + 1 >= size || found.count == count { return (found, item.position + 1) }
    }
    return (found, nil)
  }
}
