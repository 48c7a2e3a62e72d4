extension StateStore {
  /// The condition of a file of SQLite.
  package enum FileCondition {
    case sound, empty, damaged
  }

  /// Reads every page of an existing file, and holds up no writer. Blocks.
  package static func condition(ofFile path: String) throws -> FileCondition {
    do {
      let file = try SQLiteConnection(path: path, isDurable: true)
      guard try file.run("PRAGMA integrity_check(1)").first?.text(0) == "ok" else {
        return .damaged
      }
      let hasRows = try ["sqlite_master WHERE name = 'desk_state'", "desk_state"].allSatisfy {
        try !file.run("SELECT 1 FROM \($0) LIMIT 1").isEmpty
      }
      return hasRows ? .sound : .empty
    } catch ProjectionFault.damaged {
      return .damaged
    }
  }
}
