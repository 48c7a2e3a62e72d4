/// A column that a reader looks for.
package struct TableColumn: Hashable, Sendable {
  /// The sort of a column's values, if money depends on it.
  enum Measure: Sendable {
    case yuan, share, grade
    /// The days on which a row holds.
    case period
  }

  /// Its own names. The first is the usual one.
  package let names: [String]

  package init(_ names: [String]) {
    self.names = names
  }

  package init(_ names: String...) { self.init(names) }

  package var label: String { names.first ?? "" }

  var usage: ColumnUsage { ColumnUsage.all[label] ?? ColumnUsage("") }
}
