/// One search, which goes through the segments from the newest until it has enough hits.
///
/// It asks the indexes which condition is rare, since a database's statistics know neither the
/// newest rows nor that values such as days cluster in a few segments.
/// - Source: docs/spec/32-projections.md, rule PR4.
struct Search {
  let table: Projection.Table
  let filters: [Projection.Filter]
  let text: FullText
  let labels: [[String]]
  let limits: Limits
  let deadline: ContinuousClock.Instant
  let connection: any Connection

  func hits(before: Int64, limit: Int) throws(ProjectionFault) -> [Projection.Hit] {
    guard filters.count + text.terms.count <= Limits.conditions else { throw .searchTooCostly }
    let dialect = connection.dialect
    let indexed = filters.filter { $0.column != Projection.Filter.key }
    let facts = try table.conditions(of: indexed, dialect)
    let labelled = labels.map { Labels.keys(having: $0, dialect) }
    let hasLabel = labelled.map { "EXISTS (\($0) AND key = \(table.rows).key)" }
    let all =
      try hasLabel + table.conditions(of: filters, dialect)
      + (text.terms.isEmpty ? [] : [table.condition(for: text, dialect)])
    var known = try positionsOfRareLabels()
    if known == nil { known = try positionsOfRareText() }
    let starts = try integers(
      "SELECT start FROM \(table.segments) WHERE start < \(before) ORDER BY start DESC")
    var hits: [Projection.Hit] = []
    for (start, end) in zip(starts, [before] + starts) where hits.count < limit {
      guard let scope = try scope(in: start..<end, facts: facts, among: known) else { continue }
      let rows = try run(
        """
        SELECT key, position FROM \(table.rows) WHERE \(([scope] + all).joined(separator: " AND "))
        ORDER BY position DESC LIMIT \(limit - hits.count)
        """)
      for row in rows {
        hits.append(try .init(key: row.text(0), position: UInt64(clamping: row.integer(1))))
      }
    }
    return hits
  }

  /// The rows that may have the text; `nil` if it is common or left to the filters.
  private func positionsOfRareText() throws(ProjectionFault) -> [Int64]? {
    // Without grams all texts must be read, which filters may spare us.
    if text.terms.isEmpty || (text.grams.isEmpty && !filters.isEmpty) { return nil }
    return try positions(ofFew: table.keys(for: text, connection.dialect))
  }

  private func positionsOfRareLabels() throws(ProjectionFault) -> [Int64]? {
    guard let labels = labels.first else { return nil }
    return try positions(ofFew: Labels.keys(having: labels, connection.dialect))
  }

  /// The rows of the keys that a query selects; `nil` if those are many.
  private func positions(ofFew keys: String) throws(ProjectionFault) -> [Int64]? {
    let dialect = connection.dialect
    let found = "(\(keys) LIMIT \(limits.commonTextRows)) t"
    if try integers("SELECT count(*) FROM \(found)") == [Int64(limits.commonTextRows)] {
      return nil
    }
    return try integers(
      """
      SELECT position FROM \(found) CROSS JOIN \(table.rows) r
      WHERE \(dialect.indexed("r.key")) = \(dialect.indexed("t.key"))
      """)
  }

  /// The condition for those positions of a segment that are worth reading; `nil` if none is.
  private func scope(in segment: Range<Int64>, facts: [String], among known: [Int64]?)
    throws(ProjectionFault) -> String?
  {
    var candidates = known?.filter(segment.contains)
    for fact in facts where candidates != [] {
      let limit = candidates?.count ?? limits.commonValueRows
      let found = try integers(
        """
        SELECT position FROM \(table.rows)
        WHERE _segment = \(segment.lowerBound) AND \(fact) LIMIT \(limit)
        """)
      if found.count < limit { candidates = found.filter(segment.contains) }
    }
    // Each is common, but together they may be rare: finding that out must not read every row.
    if candidates == nil, facts.count > 1 {
      let meeting = connection.dialect.positions(
        from: "\(table.rows) WHERE _segment = \(segment.lowerBound)", meeting: facts)
      let found = try integers("\(meeting) LIMIT \(limits.commonValueRows)")
      if found.count < limits.commonValueRows { candidates = found.filter(segment.contains) }
    }
    guard let candidates else {
      return "position >= \(segment.lowerBound) AND position < \(segment.upperBound)"
    }
    if candidates.isEmpty { return nil }
    return "position IN (\(candidates.map(String.init).joined(separator: ",")))"
  }

  private func integers(_ statement: String) throws(ProjectionFault) -> [Int64] {
    try run(statement).map { row throws(ProjectionFault) in try row.integer(0) }
  }

  private func run(_ statement: String) throws(ProjectionFault) -> [[Projection.Value]] {
    guard .now < deadline else { throw .searchTooCostly }
    return try connection.run(statement, until: deadline)
  }
}
