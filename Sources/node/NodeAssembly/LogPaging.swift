internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Wire

// A filtered page of the operation log. docs/spec/14-api.md, "Pages of the log"

extension Ledger {
  /// Records that one page is cut from, and their bytes. The last call is read to its end.
  static let scanMax: (records: UInt64, bytes: Int) = (16_384, 32 << 20)
  static let recordsAtOnce: UInt64 = 256

  /// The events that a reader may see now, of the log as the anchor's header has it.
  func page(_ request: WireLogPageRequest, for reader: Reader, at anchor: Anchor)
    throws(LedgerFault) -> WireLogPage
  {
    var page = emptyPage(request, at: anchor)
    let size = anchor.proven.header.executed.logSize
    page.next = max(request.from, size)
    guard request.from < size, !request.namespaces.isEmpty else { return page }

    var sieve = EventSieve(Set(request.namespaces), for: reader)
    var (last, bytes): (LogRecord?, Int) = (nil, 0)
    for start in stride(from: request.from, to: size, by: Int(Self.recordsAtOnce)) {
      let positions = start..<min(start + Self.recordsAtOnce, size)
      for (position, record) in zip(positions, try records(positions)) {
        let isFull =
          page.events.count >= request.limit || position - request.from >= Self.scanMax.records
          || bytes >= Self.scanMax.bytes
        if isFull, record.event?.isOfSameCall(as: last?.event) != true {
          page.next = position
          return page
        }
        (last, bytes) = (record, bytes + record.bytes.count)
        guard let event = sieve.event(in: record), try sieve.shows(event.asset) else { continue }
        page.events.append(WireFeedItem(event: event.withoutDetails.encoded, at: position))
      }
    }
    return page
  }

  /// A page with its header, which ends where it begins.
  func emptyPage(_ request: WireLogPageRequest, at anchor: Anchor) -> WireLogPage {
    var page = WireLogPage()
    (page.header, page.next) = (anchor.proven.wire, request.from)
    // A node that joined by a snapshot may lack the path. The caller then compares headers.
    page.path = (try? logPath(from: request.knownSize, at: anchor))?.map(\.bytes.data) ?? []
    return page
  }
}

/// Finds the events of some namespaces that a reader may see. It decodes no other record.
struct EventSieve {
  private let beginnings: [[UInt8]]
  private let reader: Reader
  private var isShown: [AssetID: Bool] = [:]

  init(_ namespaces: Set<String>, for reader: Reader) {
    beginnings = namespaces.subtracting([""]).map(AssetEvent.beginning)
    self.reader = reader
  }

  func event(in record: LogRecord) -> AssetEvent? {
    guard case .event(let bytes) = record else { return nil }
    return beginnings.contains { bytes.starts(with: $0) } ? record.event : nil
  }

  mutating func shows(_ asset: AssetID) throws(LedgerFault) -> Bool {
    if let known = isShown[asset] { return known }
    isShown[asset] = try reader.maySee(asset, isUnnamed: true)
    return isShown[asset] == true
  }
}

extension WireFeedItem {
  init(event: [UInt8], at position: UInt64) {
    self.init()
    (self.position, kind, record) = (position, .event, event.data)
  }
}

extension LogRecord {
  fileprivate var event: AssetEvent? {
    guard case .event(let bytes) = self else { return nil }
    return try? AssetEvent(decoding: bytes)
  }
}
