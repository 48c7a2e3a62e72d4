internal import Clocks
package import LedgerClient
package import LedgerModel

/// Reads several records that one use has opened. Their contents are fetched in batches.
extension Session {
  /// Hands over the main file of each record.
  package func contents(
    of records: [AssetID], under use: AssetID, take: (AssetID, [UInt8]) async throws -> Void
  ) async throws {
    let noFurther: (UInt32) -> Bool = { _ in false }
    try await forEach(records, under: use, further: noFurther) { record, fetched in
      let main = try await fetched.content(
        of: record, under: use, by: identity, timeMs: clock.nowMs())
      try await take(record, main.content)
    }
  }

  /// Hands over all files of each record.
  package func files(
    of records: [AssetID], under use: AssetID, take: (AssetID, [[UInt8]]) async throws -> Void
  ) async throws {
    try await forEach(records, under: use) { record, fetched in
      try await take(
        record, fetched.files(of: record, under: use, by: identity, timeMs: clock.nowMs()))
    }
  }

  /// Hands over the original and the standard form of each invoice.
  package func invoiceFiles(
    of invoices: [AssetID], under use: AssetID, take: (AssetID, InvoiceFiles) async throws -> Void
  ) async throws {
    let isForm: (UInt32) -> Bool = { $0 == SealedContent.standardForm }
    try await forEach(invoices, under: use, further: isForm) { invoice, fetched in
      try await take(
        invoice, fetched.invoiceFiles(of: invoice, under: use, by: identity, timeMs: clock.nowMs()))
    }
  }

  private func forEach(
    _ records: [AssetID], under use: AssetID, further isWanted: (UInt32) -> Bool = { _ in true },
    visit: (AssetID, _ fetched: RemoteLedger) async throws -> Void
  ) async throws {
    var unread = records[...]
    while !unread.isEmpty {
      let (fetched, count) = try await ledger.fetching(
        Array(unread), under: use, by: identity, timeMs: clock.nowMs(), further: isWanted)
      for record in unread.prefix(count) { try await visit(record, fetched) }
      unread.removeFirst(count)
    }
  }
}
