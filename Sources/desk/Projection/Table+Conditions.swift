extension Projection.Table {
  /// The filters in SQL: one condition for each column, so that both ends of a range meet in its
  /// index.
  func conditions(of filters: [Projection.Filter], _ dialect: Dialect) throws(ProjectionFault)
    -> [String]
  {
    var conditions: [String: [String]] = [:]
    for filter in filters {
      guard let column = columns.first(where: { $0.name == filter.column }),
        let value = dialect.literal(filter.value, for: column)
      else { throw .unfit(name: filter.column) }
      let sign =
        switch filter.comparison {
        case .equal: "="
        case .atLeast: ">="
        case .atMost: "<="
        }
      conditions[column.name, default: []].append("\(column.identifier) \(sign) \(value)")
    }
    return conditions.values.map { $0.joined(separator: " AND ") }.sorted()
  }
}
