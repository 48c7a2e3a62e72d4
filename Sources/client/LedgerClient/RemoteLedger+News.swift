public import LedgerModel
internal import Wire

extension RemoteLedger {
  /// Assets that something happened to, from a position of the log on, and where to go on.
  ///
  /// Waits for the first event, then takes what is there. Which these are is the node's word.
  /// - Parameter namespaces: Events of others are passed over.
  public func news(
    from position: UInt64, in namespaces: Set<String>, most count: Int
  ) async throws(LedgerClientFault) -> (assets: [AssetID], next: UInt64) {
    let size = try await status().logSize
    var assets: [AssetID] = []
    var known: Set<AssetID> = []
    var (newest, next): (AssetEvent?, UInt64?) = (nil, nil)
    do throws(ClientFault) {
      var items = try await connection.events(from: position).makeAsyncIterator()
      while next == nil, let item = try await items.next() {
        if item.kind == .event, let event = try? AssetEvent(decoding: item.record.octets),
          namespaces.contains(event.asset.namespace)
        {
          if known.insert(event.asset).inserted { assets.append(event.asset) }
          newest = event
        }
        if item.position + 1 >= size || assets.count == count { next = item.position + 1 }
      }
    } catch {
      throw .node(error)
    }
    guard let next else {
      throw .node(.unreachable(url: connection.url, reason: "the node ended its events"))
    }
    try await reach(newest)
    return (assets, next)
  }

  /// Waits until a node proves the state that has this event: events are told some milliseconds
  /// before. Who read an older state after them would pass over what is new.
  func reach(_ event: AssetEvent?) async throws(LedgerClientFault) {
    guard let event else { return }
    _ = try await values(of: [event.asset], atLeast: event.height)
  }
}
