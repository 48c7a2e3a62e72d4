// Each database indexes the grams of texts in its own way: FTS5 or GIN. Grams only narrow a search.
// The stored text decides, so both give the same hits.
extension Projection.Table {
  /// The statements that create the texts with their indexes.
  func textSchema(_ dialect: Dialect) -> [String] {
    let position = [
      "CREATE TABLE \(indexed) (next \(dialect.integerType))", "INSERT INTO \(indexed) VALUES (0)",
    ]
    return switch dialect {
    case .sqlite:
      position + [
        "CREATE TABLE \(texts) (id INTEGER PRIMARY KEY, key BLOB UNIQUE, version BLOB, body BLOB)",
        "CREATE VIRTUAL TABLE \(grams) USING fts5(grams, detail=none, columnsize=0)",
      ]
    case .postgreSQL:
      position + [
        "CREATE TABLE \(texts) (key BYTEA, version BYTEA, body BYTEA, grams BIGINT[])",
        "CREATE UNIQUE INDEX ON \(texts) (\(dialect.indexed("key")))",
        "CREATE INDEX ON \(texts) USING GIN (grams)",
      ]
    }
  }

  /// The statements that replace the text of a key.
  func upsert(_ text: FullText, key: String, version: String, _ dialect: Dialect) -> [String] {
    let (key, version) = (dialect.literal(key.utf8), dialect.literal(version.utf8))
    let body = dialect.literal(Array(text.terms.joined(separator: " ".utf8)))
    let list = text.grams.map(String.init).joined(separator: ",")
    let replace = """
      ON CONFLICT (\(dialect.indexed("key")))
      DO UPDATE SET version = excluded.version, body = excluded.body
      """
    return switch dialect {
    case .sqlite:
      [
        "INSERT INTO \(texts) (key, version, body) VALUES (\(key), \(version), \(body)) \(replace)",
        """
        REPLACE INTO \(grams) (rowid, grams) SELECT id, '\(list)' FROM \(texts) WHERE key = \(key)
        """,
      ]
    case .postgreSQL:
      [
        """
        INSERT INTO \(texts) VALUES (\(key), \(version), \(body), '{\(list)}')
        \(replace), grams = excluded.grams
        """
      ]
    }
  }

  /// Selects the keys of texts that may contain a text, which must have terms.
  func keys(for text: FullText, _ dialect: Dialect) -> String {
    if text.grams.isEmpty { return "SELECT key FROM \(texts) WHERE \(dialect.bodyContains(text))" }
    let list = text.grams.suffix(Limits.searchedGrams).map(String.init)
    return switch dialect {
    case .sqlite:
      """
      SELECT key FROM \(grams)('\(list.joined(separator: " "))') g
      CROSS JOIN \(texts) ON id = g.rowid
      """
    case .postgreSQL: "SELECT key FROM \(texts) WHERE grams @> '{\(list.joined(separator: ","))}'"
    }
  }

  /// The condition that the text of a row contains all terms of a text, which must have some.
  func condition(for text: FullText, _ dialect: Dialect) -> String {
    """
    (SELECT \(dialect.bodyContains(text)) FROM \(texts) t
    WHERE \(dialect.indexed("t.key")) = \(dialect.indexed("\(rows).key")))
    """
  }
}
