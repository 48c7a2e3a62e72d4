internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Wire

// A filtered page of the operation log. docs/spec/14-api.md, "Pages of the log"

extension Ledger {
  /// Records that one page is cut from, and their bytes. The last call is read to its end.
  private static let scanMax: (records: UInt64, bytes: Int) = (16_384, 32 << 20)
  private static let recordsAtOnce: UInt64 = 256

  /// The events that a reader may see now, of the log as the anchor's header has it.
  func page(_ request: WireLogPageRequest, for reader: Reader, at anchor: Anchor)
    throws(LedgerFault) -> WireLogPage
  {
    var page = WireLogPage()
    page.header = anchor.proven.wire
    // A node that joined by a snapshot may lack the path. The caller then compares headers.
    page.path = (try? logPath(from: request.knownSize, at: anchor))?.map(\.bytes.data) ?? []
    let size = anchor.proven.header.executed.logSize
    page.next = max(request.from, size)
    guard request.from < size, !request.namespaces.isEmpty else { return page }

    let namespaces = Set(request.namespaces)
    var isShown: [AssetID: Bool] = [:]
    var (last, bytes): (AssetEvent?, Int) = (nil, 0)
    for start in stride(from: request.from, to: size, by: Int(Self.recordsAtOnce)) {
      let positions = start..<min(start + Self.recordsAtOnce, size)
      for (position, record) in zip(positions, try records(positions)) {
        let event = record.event
        let isFull =
          page.events.count >= request.limit || position - request.from >= Self.scanMax.records
          || bytes >= Self.scanMax.bytes
        if isFull, event?.isOfSameCall(as: last) != true {
          page.next = position
          return page
        }
        (last, bytes) = (event, bytes + record.bytes.count)
        guard let event, namespaces.contains(event.asset.namespace) else { continue }
        if isShown[event.asset] == nil {
          isShown[event.asset] = try reader.maySee(event.asset, isUnnamed: true)
        }
        guard isShown[event.asset] == true else { continue }
        var item = WireFeedItem()
        (item.position, item.kind) = (position, .event)
        item.record = event.withoutDetails.encoded.data
        page.events.append(item)
      }
    }
    return page
  }
}

extension LogRecord {
  fileprivate var event: AssetEvent? {
    guard case .event(let bytes) = self else { return nil }
    return try? AssetEvent(decoding: bytes)
  }
}
