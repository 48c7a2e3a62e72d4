internal import Clocks

/// Finds records by their facts. It only suggests keys, whose values are then read with proofs,
/// and it may lag behind the log.
package protocol RecordFinder: Sendable {
  /// Its answers reflect every record of the log before this position.
  /// - Throws: If it has stopped following the log.
  func position() async throws -> UInt64
  /// The keys of the newest records that have each text in a column, by that text.
  func keys(of kind: String, where column: String, isAmong texts: [String], limit: Int)
    async throws -> [String: [String]]
}

extension FlowContext {
  /// Searches once the finder has the record at a position of the log, and so all before it.
  func find<Found>(
    including position: UInt64, _ search: (any RecordFinder) async throws -> Found
  ) async throws -> Found {
    while true {
      if try await finder.position() > position {
        let found = try await search(finder)
        // A database that failed over meanwhile may have answered from an older state.
        if try await finder.position() > position { return found }
      }
      try await clock.sleep(.milliseconds(50))
    }
  }
}
