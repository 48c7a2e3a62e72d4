extension Projection {
  /// Where a projection is kept.
  public enum Database: Hashable, Sendable {
    /// A file in an existing folder; it is created if absent.
    case sqlite(path: String)
    /// An existing database, named by a connection string or URI of libpq.
    case postgreSQL(connection: String)
  }

  /// A fact. Texts are compared by their first 1,024 bytes of UTF-8.
  public enum Value: Hashable, Sendable {
    case text(String)
    case integer(Int64)
  }

  /// A fact that rows can be searched by.
  public struct Column: Hashable, Sendable {
    /// Spelt like the name of a table; neither `key` nor `position`.
    public var name: String
    /// Whether the values are integers rather than texts.
    public var isInteger: Bool

    /// Declares a column.
    public init(name: String, isInteger: Bool) {
      self.name = name
      self.isInteger = isInteger
    }
  }

  /// The declaration of rows of one kind.
  public struct Table: Hashable, Sendable {
    /// Up to 48 ASCII letters, digits, `_`, `-` and `.`, starting with a letter.
    public var name: String
    /// The columns beside key and position.
    public var columns: [Column]

    /// Declares a table.
    public init(name: String, columns: [Column]) {
      self.name = name
      self.columns = columns
    }
  }

  /// All facts of one record.
  public struct Row: Hashable, Sendable {
    /// The name of its table.
    public var table: String
    /// What identifies the record in its table.
    public var key: String
    /// The log position of its newest event: unique, and less than `Int64.max`.
    public var position: UInt64
    /// Facts by column. One that is undeclared or of the wrong type is left out.
    public var values: [String: Value]

    /// Makes a row.
    public init(table: String, key: String, position: UInt64, values: [String: Value]) {
      self.table = table
      self.key = key
      self.position = position
      self.values = values
    }
  }

  /// How a fact must relate to the value of a filter.
  public enum Comparison: Hashable, Sendable {
    case equal, unequal, atLeast, atMost
    /// Of texts only, by their bytes.
    case contains, endsWith
  }

  /// A condition on one fact. A row without that fact does not meet it.
  public struct Filter: Hashable, Sendable {
    /// The name of the column.
    public var column: String
    /// How the fact must relate to the value.
    public var comparison: Comparison
    /// A value of the column's type.
    public var value: Value

    /// Makes a filter.
    public init(column: String, comparison: Comparison, value: Value) {
      self.column = column
      self.comparison = comparison
      self.value = value
    }
  }

  /// A row that a search found.
  public struct Hit: Hashable, Sendable {
    /// The key of the row.
    public var key: String
    /// The position of the row, and the cursor for the hits after it.
    public var position: UInt64

    /// Makes a hit.
    public init(key: String, position: UInt64) {
      self.key = key
      self.position = position
    }
  }
}
