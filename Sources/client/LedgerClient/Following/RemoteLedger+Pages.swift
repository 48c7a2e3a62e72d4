internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Merkle
internal import Wire

/// A node's answer to a request for a page. Its header is proven; its events are the node's word.
struct NodePage {
  let events: LogEvents
  let next: UInt64
  let header: BlockHeader
  /// Whether the header's log is proven to begin with the one that the caller knew.
  let continuesKnown: Bool
}

extension RemoteLedger {
  /// Asks one node for a page of the log, and proves its header.
  /// - Parameters:
  ///   - known: The newest header that the caller has proven.
  ///   - waitMs: How long the node may wait for a record at the position, or for another header.
  func page(
    from position: UInt64, in namespaces: Set<String>, knowing known: BlockHeader?,
    waitMs: UInt32 = 0, at node: NodeConnection
  ) async throws(LedgerClientFault) -> NodePage {
    var request = WireLogPageRequest()
    (request.from, request.namespaces) = (position, namespaces.sorted())
    (request.limit, request.waitMs) = (UInt32(EventPage.eventsMax), waitMs)
    request.knownSize = known?.executed.logSize ?? 0
    request.knownHeight = known?.executed.height ?? 0
    return try await page(request, of: "/v1/log/pages", knowing: known, at: node) { event in
      namespaces.contains(event.asset.namespace) ? event.withoutDetails : nil
    }
  }

  /// Has a node search a stretch of the log for whole events. Later answers have them all.
  /// - Parameter terms: Those of an `EventFilter`.
  /// - Returns: `nil` if the node proves none of the stretch.
  func search(_ positions: Range<UInt64>, for terms: Set<String>, most: Int)
    async throws(LedgerClientFault) -> NodePage?
  {
    var request = WireLogPageRequest()
    (request.from, request.namespaces) = (positions.lowerBound, terms.sorted())
    request.limit = UInt32(1...EventPage.eventsMax ~= most ? most : EventPage.eventsMax)
    let (filter, seen) = (EventFilter(terms), provenLogSize)
    let path = "/v1/log/search?before=\(positions.upperBound)"
    let found = try await withNodes { () async throws(LedgerClientFault) in
      try await page(request, of: path, knowing: nil, at: connection) {
        filter.takes($0.asset) ? $0 : nil
      }
    }
    guard found.next > request.from else { return nil }
    if found.header.executed.logSize >= seen { note(found.header) }
    return found
  }

  /// - Parameter taking: Gives `nil` for an event that was not asked for.
  private func page(
    _ request: WireLogPageRequest, of path: String, knowing known: BlockHeader?,
    at node: NodeConnection, taking: (AssetEvent) -> AssetEvent?
  ) async throws(LedgerClientFault) -> NodePage {
    let position = request.from
    let answer: WireLogPage
    do {
      answer = try await node.ask(
        WireLogPage.self, path, post: request.encoded, isPublic: request.namespaces.isEmpty)
    } catch {
      throw .node(error)
    }
    let header = try await proven(answer.header)
    let size = header.executed.logSize
    guard position < size ? (position + 1...size).contains(answer.next) : answer.next == position
    else { throw .node(.protocolViolation(reason: "its page ends outside the proven log")) }
    var events: LogEvents = []
    for item in answer.events {
      guard item.position >= events.last.map({ $0.position + 1 }) ?? position,
        item.position < answer.next, let event = try? AssetEvent(decoding: item.record.octets),
        let taken = taking(event)
      else { throw .node(.protocolViolation(reason: "its page has an event that is out of place")) }
      events.append((item.position, taken))
    }
    return NodePage(
      events: events, next: answer.next, header: header,
      continuesKnown: known.map { header.continues($0, by: answer, suite: suite) } ?? true)
  }
}

extension BlockHeader {
  fileprivate func continues(_ older: BlockHeader, by page: WireLogPage, suite: any CryptoSuite)
    -> Bool
  {
    let (old, new) = (older.executed, executed)
    let proof = ConsistencyProof(
      oldSize: old.logSize, newSize: new.logSize, path: page.path.compactMap { Digest($0.octets) })
    return proof.verify(
      from: LogHead(size: old.logSize, root: old.logRoot),
      to: LogHead(size: new.logSize, root: new.logRoot), suite: suite)
  }
}

extension LedgerClientFault {
  /// Whether a node that works has refused this caller or its request.
  var isOfCaller: Bool {
    guard case .node(.refused(let report)) = self else { return deviceFailure != nil }
    return report.status < 429
  }
}
