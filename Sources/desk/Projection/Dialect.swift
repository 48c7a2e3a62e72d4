/// Where the SQL of the two databases differs.
///
/// A value enters a statement only as decimal or hexadecimal digits, so it cannot inject.
enum Dialect {
  case sqlite, postgreSQL

  var integerType: String { self == .sqlite ? "INTEGER" : "BIGINT" }
  /// Texts are kept as bytes, which may contain NUL and sort alike in every locale.
  var bytesType: String { self == .sqlite ? "BLOB" : "BYTEA" }

  /// The statement that deletes all rows of a table, in a time that does not grow with them.
  func emptying(_ table: String) -> String {
    self == .sqlite ? "DELETE FROM \(table)" : "TRUNCATE \(table)"
  }

  func literal(_ bytes: some Collection<UInt8>) -> String {
    self == .sqlite ? "X'\(bytes.hexadecimal)'" : #"E'\\x\#(bytes.hexadecimal)'::BYTEA"#
  }

  /// Writes a fact; `nil` if it is absent or not of the column's type.
  func literal(_ value: Projection.Value?, for column: Projection.Column) -> String? {
    switch value {
    case .integer(let integer): column.isInteger ? String(integer) : nil
    case .text(let text): column.isInteger ? nil : literal(text.utf8.prefix(Limits.valueBytes))
    case nil: nil
    }
  }

  /// The expression by which a key is indexed; PostgreSQL cannot index a long one as it is.
  func indexed(_ key: String) -> String { self == .sqlite ? key : "sha256(\(key))" }

  /// The query for the positions that meet all conditions, each of which has an index. SQLite has
  /// the positions in its indexes and merges them; PostgreSQL chooses among its indexes itself.
  func positions(from rows: String, meeting conditions: [String]) -> String {
    let select = "SELECT position FROM \(rows) AND "
    return self == .sqlite
      ? conditions.map { select + $0 }.joined(separator: " INTERSECT ") + " ORDER BY position"
      : select + conditions.joined(separator: " AND ")
  }

  /// The condition that the column `body` contains all terms of a text.
  func bodyContains(_ text: FullText) -> String {
    text.terms.map { contains(literal($0), in: "body") }.joined(separator: " AND ")
  }

  /// The condition that the bytes of a column contain those of a literal.
  func contains(_ part: String, in column: String) -> String {
    self == .sqlite ? "instr(\(column), \(part)) > 0" : "position(\(part) IN \(column)) > 0"
  }
}

extension Projection.Database {
  var dialect: Dialect { if case .sqlite = self { .sqlite } else { .postgreSQL } }
}

extension Collection<UInt8> {
  fileprivate var hexadecimal: String {
    func digit(_ half: UInt8) -> UInt8 {
      half < 10 ? UInt8(ascii: "0") + half : UInt8(ascii: "a") + half - 10
    }
    var digits: [UInt8] = []
    digits.reserveCapacity(2 * count)
    for byte in self {
      digits.append(digit(byte >> 4))
      digits.append(digit(byte & 15))
    }
    return String(decoding: digits, as: UTF8.self)
  }
}
