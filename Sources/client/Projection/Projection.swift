/// Searchable rows in SQLite or PostgreSQL, which can be rebuilt from the log at any time.
///
/// Calls block and may come from any thread. Searches do not wait for the writer.
/// - Source: docs/spec/32-projections.md.
public final class Projection: Sendable {
  private let schema: Schema
  private let limits: Limits
  private let writer: ConnectionPool
  private let readers: ConnectionPool

  /// Opens a projection, and empties it if it was made with other tables.
  /// - Parameter source: Names the chain and the member whose view this is.
  /// - Throws: `otherSource` if it was made for another source; nothing is changed then.
  public convenience init(_ database: Database, source: String, tables: [Table])
    throws(ProjectionFault)
  {
    try self.init(database, source: source, tables: tables, limits: Limits())
  }

  init(_ database: Database, source: String, tables: [Table], limits: Limits)
    throws(ProjectionFault)
  {
    schema = try Schema(tables)
    self.limits = limits
    writer = ConnectionPool(database, writes: true)
    readers = ConnectionPool(database, writes: false)
    try writer.transaction { connection throws(ProjectionFault) in
      try schema.install(source: source, in: connection)
    }
  }

  /// Returns where to go on reading the log: the highest `next` that was applied, or 0.
  public func position() throws(ProjectionFault) -> UInt64 {
    try readers.transaction { connection throws(ProjectionFault) in
      UInt64(clamping: try connection.run("SELECT next FROM projection").first?.integer(0) ?? 0)
    }
  }

  /// Stores rows and the position to go on from, all or nothing.
  ///
  /// A row replaces the whole of an older one with its key. Repeating a call changes nothing.
  public func apply(_ rows: [Row], next: UInt64) throws(ProjectionFault) {
    guard next <= Int64.max, rows.allSatisfy({ $0.position < Int64.max }) else {
      throw .positionTooLarge
    }
    let batches = Dictionary(grouping: rows, by: \.table).sorted { $0.key < $1.key }
    try writer.transaction { connection throws(ProjectionFault) in
      // First and always, because the lock on this row keeps other writers out.
      try connection.run(
        "UPDATE projection SET next = CASE WHEN next < \(next) THEN \(next) ELSE next END")
      for (name, batch) in batches {
        try schema.table(name).write(batch, limits: limits, in: connection)
      }
    }
  }

  /// Makes a row searchable by the first MiB of a text, in place of its earlier text.
  ///
  /// The row may be applied later, and the text stays when the row changes.
  public func index(text: String, table: String, key: String) throws(ProjectionFault) {
    let table = try schema.table(table)
    let text = FullText(text)
    try writer.transaction { connection throws(ProjectionFault) in
      for statement in table.upsert(text, key: key, connection.dialect) {
        try connection.run(statement)
      }
    }
  }

  /// Finds the rows that meet all filters and contain every word of `text`, newest first.
  ///
  /// Hits have positions less than `before`. There are at most `limit`, and at most 100,000.
  /// - Throws: `searchTooCostly` after five seconds, or for more than 100 filters and words.
  public func search(
    _ table: String, filters: [Filter], text: String?, before: UInt64?, limit: Int
  ) throws(ProjectionFault) -> [Hit] {
    let deadline = ContinuousClock.now + limits.searchTime
    let table = try schema.table(table)
    let text = FullText(text ?? "")
    return try readers.transaction { connection throws(ProjectionFault) in
      let search = Search(
        table: table, filters: filters, text: text, limits: limits, deadline: deadline,
        connection: connection)
      return try search.hits(
        before: Int64(clamping: before ?? .max), limit: min(limit, Limits.hits))
    }
  }
}
