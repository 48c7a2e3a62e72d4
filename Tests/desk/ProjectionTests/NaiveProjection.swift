import Projection

/// The slow twin of one table: it looks at every row.
struct NaiveProjection {
  var rows: [String: Projection.Row] = [:]
  var texts: [String: String] = [:]

  mutating func apply(_ batch: [Projection.Row]) {
    for row in batch where row.position >= rows[row.key]?.position ?? 0 { rows[row.key] = row }
  }

  func search(_ filters: [Projection.Filter], text: String, before: UInt64, limit: Int)
    -> [Projection.Hit]
  {
    let terms = text.lowercased().split(separator: " ")
    let found = rows.values.filter { row in
      row.position < before && filters.allSatisfy { meets(row, $0) }
        && terms.allSatisfy { texts[row.key]?.lowercased().contains($0) == true }
    }
    return found.sorted { $0.position > $1.position }.prefix(limit)
      .map { .init(key: $0.key, position: $0.position) }
  }

  private func meets(_ row: Projection.Row, _ filter: Projection.Filter) -> Bool {
    switch (row.values[filter.column], filter.value) {
    case (.integer(let fact), .integer(let value)): holds(fact, filter.comparison, value)
    case (.text(let fact), .text(let value)): holds(fact, filter.comparison, value)
    default: false
    }
  }

  private func holds<T: Comparable>(_ fact: T, _ sign: Projection.Comparison, _ value: T) -> Bool {
    switch sign {
    case .equal: fact == value
    case .unequal: fact != value
    case .atLeast: fact >= value
    case .atMost: fact <= value
    case .contains: "\(value)".isEmpty || "\(fact)".contains("\(value)")
    case .endsWith: "\(fact)".hasSuffix("\(value)")
    }
  }
}
