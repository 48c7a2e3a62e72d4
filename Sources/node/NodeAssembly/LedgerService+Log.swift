internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Wire

// The operation log as a stream, in pages, and by search.
extension LedgerService {
  /// A search answers after this time with as much as it has found.
  private static let searchTime: Duration = .seconds(2)

  func feed(
    from position: UInt64, limit: Int, waitMs: Int
  ) async throws(Problem) -> [WireFeedItem] {
    let (size, overflow) = position.addingReportingOverflow(1)
    guard !overflow else {
      throw Problem(
        "request.invalid", status: 400, field: "from", value: "\(position)",
        remedy: "no log has this position: continue after the last record")
    }
    guard await logged.wait(for: size, milliseconds: waitMs) else { return [] }
    // A feed may last for days: who asks is judged as of now.
    let reader = try await work { () throws(Problem) in
      try self.reader.renewed(admission)
    }
    return try await read { () throws(LedgerFault) in
      let end = min(position + UInt64(limit), ledger.executed.logSize)
      var items: [WireFeedItem] = []
      for (position, record) in zip(position..., try ledger.records(position..<end)) {
        var item = WireFeedItem()
        item.position = position
        if try maySee(record, reader) {
          item.kind = WireLogRecordKind(rawValue: Int(record.kind)) ?? .unspecified
          item.record = record.bytes.data
        } else if position + 1 < end {
          // Only the last one tells how far the asker has come.
          continue
        }
        items.append(item)
      }
      return items
    }
  }

  func hasNews(for request: WireLogPageRequest, waitMs: Int) async -> Bool {
    guard await logged.wait(for: min(request.from, .max - 1) + 1, milliseconds: waitMs) else {
      return ledger.tip?.header.executed.height != request.knownHeight
    }
    // A page ends where the newest header does, which follows a record within milliseconds.
    if ledger.tip?.header.executed.logSize ?? 0 > request.from { return true }
    return await proven.wait(for: ledger.executed.height, milliseconds: waitMs)
  }

  func page(_ request: WireLogPageRequest) async throws(Problem) -> WireLogPage {
    try await waitUntilProven(0)
    // The caller may have waited, and is judged as of now.
    let reader = try await work { () throws(Problem) in try self.reader.renewed(admission) }
    return try await read { () throws(LedgerFault) in
      try ledger.page(request, for: reader, at: anchor(withLinks: false))
    }
  }

  func search(_ request: WireLogPageRequest, before end: UInt64) async throws(Problem)
    -> WireLogPage
  {
    try await waitUntilProven(0)
    let reader = try await work { () throws(Problem) in try self.reader.renewed(admission) }
    let deadline = ContinuousClock.now + Self.searchTime
    var search = try await read { () throws(LedgerFault) in
      LogSearch(request, before: end, in: ledger, at: try anchor(withLinks: false))
    }
    repeat {
      search = try await read { [search] () throws(LedgerFault) in
        var search = search
        try search.step(in: ledger, for: reader, gaps)
        return search
      }
    } while !search.isDone && .now < deadline
    return search.page
  }

  private func maySee(_ record: LogRecord, _ reader: Reader) throws(LedgerFault) -> Bool {
    if reader.isAuditor { return true }
    guard case .event(let bytes) = record, let event = try? AssetEvent(decoding: bytes) else {
      return false
    }
    return try reader.maySee(event.asset, isUnnamed: true)
  }
}
