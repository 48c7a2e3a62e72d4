extension Projection {
  /// The number and the sums of some rows.
  package struct Total: Sendable {
    package var count: Int64 = 0
    /// By column.
    package var sums: [String: Int64] = [:]

    package init() {}

    package mutating func add(_ other: Total) {
      count &+= other.count
      sums.merge(other.sums, uniquingKeysWith: &+)
    }
  }

  /// Counts the rows that meet all filters, and adds up integer columns, for each value of a text
  /// column. It goes from the newest segment, and begins no further one after half a second.
  /// - Returns: The totals by value, and whether they cover all segments.
  package func totals(_ table: String, filters: [Filter], of summed: [String], by group: String?)
    throws(ProjectionFault) -> (totals: [String: Total], isComplete: Bool)
  {
    let (begin, table) = (ContinuousClock.now, try schema.table(table))
    let deadline = begin + limits.searchTime
    guard filters.count <= Limits.conditions else { throw .searchTooCostly }
    var selected = ["count(*)"]
    for name in summed {
      selected.append("CAST(coalesce(sum(\(try table.column(name).identifier)), 0) AS BIGINT)")
    }
    if let group { selected.append(try table.column(group).identifier) }
    let select = "SELECT \(selected.joined(separator: ",")) FROM \(table.rows)"
    let grouping = group == nil ? "" : "GROUP BY \(selected.count)"
    return try readers.transaction { connection throws(ProjectionFault) in
      let conditions = try table.conditions(of: filters, connection.dialect).map { " AND \($0)" }
        .joined()
      var (totals, end) = ([String: Total](), Int64.max)
      for segment in try connection.run("SELECT start FROM \(table.segments) ORDER BY start DESC") {
        guard end == .max || .now < begin + Limits.totalsTime else { return (totals, false) }
        let start = try segment.integer(0)
        let scope =
          filters.isEmpty ? "position >= \(start) AND position < \(end)" : "_segment = \(start)"
        for row in try connection.run(
          "\(select) WHERE \(scope)\(conditions) \(grouping)", until: deadline)
        {
          var total = Total()
          total.count = try row.integer(0)
          for (place, name) in summed.enumerated() { total.sums[name] = try row.integer(place + 1) }
          totals[group == nil ? "" : try row.text(summed.count + 1), default: Total()].add(total)
        }
        end = start
      }
      return (totals, true)
    }
  }
}

extension Projection.Table {
  fileprivate func column(_ name: String) throws(ProjectionFault) -> Projection.Column {
    guard let column = columns.first(where: { $0.name == name }) else { throw .unfit(name: name) }
    return column
  }
}
