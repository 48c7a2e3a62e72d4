extension Projection.Filter {
  /// In place of a column's name, for a filter on the key. No index serves such a filter.
  package static let key: String = "key"
}

extension Projection.Table {
  /// The filters in SQL: one condition for each column, so that both ends of a range meet in its
  /// index.
  func conditions(of filters: [Projection.Filter], _ dialect: Dialect) throws(ProjectionFault)
    -> [String]
  {
    let known = columns + [Projection.Column(name: Projection.Filter.key, isInteger: false)]
    var conditions: [String: [String]] = [:]
    for filter in filters {
      guard let column = known.first(where: { $0.name == filter.column }),
        let value = dialect.literal(filter.value, for: column),
        !column.isInteger || ![.contains, .endsWith].contains(filter.comparison)
      else { throw .unfit(name: filter.column) }
      let name = column.identifier
      let condition =
        switch filter.comparison {
        case .equal: "\(name) = \(value)"
        case .unequal: "\(name) <> \(value)"
        case .atLeast: "\(name) >= \(value)"
        case .atMost: "\(name) <= \(value)"
        // The index of a column has only rows with a value, and is used only if that is asked for.
        case .contains: "\(name) IS NOT NULL AND \(dialect.contains(value, in: name))"
        case .endsWith:
          "\(name) IS NOT NULL AND "
            + "substr(\(name), length(\(name)) - length(\(value)) + 1) = \(value)"
        }
      conditions[column.name, default: []].append(condition)
    }
    return conditions.values.map { $0.joined(separator: " AND ") }.sorted()
  }
}
