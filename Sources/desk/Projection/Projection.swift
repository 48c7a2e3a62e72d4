/// Searchable rows in SQLite or PostgreSQL, which can be rebuilt from the log at any time.
///
/// Calls block and may come from any thread. Searches do not wait for the writer.
/// - Source: docs/spec/32-projections.md.
public final class Projection: Sendable {
  /// How many calls can read at once. One can write beside them.
  package static let readersMax: Int = Access.searching.connections

  let schema: Schema
  let limits: Limits
  let writer: Transactions
  let readers: Transactions

  /// Opens a projection, and empties it if it was made with other tables.
  /// - Parameter source: Names the chain and the member whose view this is.
  /// - Throws: `otherSource` if it was made for another source; nothing is changed then.
  public convenience init(_ database: Database, source: String, tables: [Table])
    throws(ProjectionFault)
  {
    try self.init(database, source: source, tables: tables, limits: Limits())
  }

  /// The same in a schema of its own, so that one PostgreSQL database holds several.
  package convenience init(
    _ database: Database, source: String, tables: [Table], inSchema name: String?
  ) throws(ProjectionFault) {
    try self.init(database, source: source, tables: tables, limits: Limits(), inSchema: name)
  }

  init(
    _ database: Database, source: String, tables: [Table], limits: Limits,
    inSchema name: String? = nil
  ) throws(ProjectionFault) {
    let (pool, quoted) = (ConnectionPool.of(database), name.map(Schema.quoted))
    schema = try Schema(tables)
    self.limits = limits
    writer = Transactions(pool: pool, access: .projecting, schema: quoted)
    readers = Transactions(pool: pool, access: .searching, schema: quoted)
    try writer.transaction { connection throws(ProjectionFault) in
      try connection.lock(StateStore.installLock)
      if let quoted { try connection.run("CREATE SCHEMA IF NOT EXISTS \(quoted)") }
      try schema.install(source: source, in: connection)
      try Tally.install(in: connection)
      try Labels.install(in: connection)
    }
  }

  /// The source of the projection that a database of PostgreSQL holds; `nil` if it holds none.
  package static func source(at connection: String, inSchema name: String? = nil)
    throws(ProjectionFault) -> String?
  {
    let pool = ConnectionPool.of(.postgreSQL(connection: connection))
    let readers = Transactions(pool: pool, access: .searching, schema: name.map(Schema.quoted))
    return try readers.transaction { connection throws(ProjectionFault) in
      guard try connection.run("SELECT 1 WHERE to_regclass('projection') IS NULL").isEmpty else {
        return nil
      }
      return try connection.run("SELECT source FROM projection").first?.text(0)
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
  /// - Parameters:
  ///   - start: The position from which the rows were made.
  ///   - history: Kept with the position, for `progress(ofTexts:)`.
  /// - Throws: `wentBack` if the stored position is before `start`; nothing is changed then.
  public func apply(_ rows: [Row], from start: UInt64 = 0, next: UInt64, history: String = "")
    throws(ProjectionFault)
  {
    guard next <= Int64.max, rows.allSatisfy({ $0.position < Int64.max }) else {
      throw .positionTooLarge
    }
    let batches = Dictionary(grouping: rows, by: \.table).sorted { $0.key < $1.key }
    try writer.transaction { connection throws(ProjectionFault) in
      // First and always, because the lock on this row keeps other writers out.
      try connection.advance("projection", from: start, to: next, history: history)
      for (name, batch) in batches {
        try schema.table(name).write(batch, limits: limits, in: connection)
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
    try search(table, filters: filters, text: text, labels: [], before: before, limit: limit)
  }

  /// The same among the rows that have a label of each list.
  package func search(
    _ table: String, filters: [Filter], text: String?, labels: [[String]], before: UInt64?,
    limit: Int
  ) throws(ProjectionFault) -> [Hit] {
    let deadline = ContinuousClock.now + limits.searchTime
    let table = try schema.table(table)
    let text = FullText(text ?? "")
    return try readers.transaction { connection throws(ProjectionFault) in
      let search = Search(
        table: table, filters: filters, text: text, labels: labels, limits: limits,
        deadline: deadline,
        connection: connection)
      return try search.hits(
        before: Int64(clamping: before ?? .max), limit: min(limit, Limits.hits))
    }
  }

  /// Finds the rows that have one of many texts in a column: the newest `limit` for each text.
  /// - Returns: The keys by text, newest first. Texts without a row are left out.
  public func keys(
    _ table: String, where column: String, isAmong texts: [String], limit: Int
  ) throws(ProjectionFault) -> [String: [String]] {
    let table = try schema.table(table)
    guard let column = table.columns.first(where: { $0.name == column && !$0.isInteger }) else {
      throw .unfit(name: column)
    }
    guard !texts.isEmpty else { return [:] }
    return try readers.transaction { connection throws(ProjectionFault) in
      let values = texts.compactMap { connection.dialect.literal(.text($0), for: column) }
      let rows = try connection.run(
        """
        SELECT fact, key FROM (
          SELECT \(column.identifier) AS fact, key,
            row_number() OVER (PARTITION BY \(column.identifier) ORDER BY position DESC) AS place
          FROM \(table.rows) WHERE _segment IN (SELECT start FROM \(table.segments))
            AND \(column.identifier) IN (\(values.joined(separator: ",")))
        ) found WHERE place <= \(limit) ORDER BY place
        """)
      var keys: [String: [String]] = [:]
      for row in rows { keys[try row.text(0), default: []].append(try row.text(1)) }
      return keys
    }
  }
}
