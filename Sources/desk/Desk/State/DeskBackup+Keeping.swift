extension DeskBackup {
  /// A file of the backup that can be restored.
  package struct Kept: Codable, Hashable {
    package let file: Int
    /// When it was made. Release 7b7eea7b noted that only for its newest file.
    package let timeMs: UInt64?
  }

  private static let newestKept: Int = 6
  private static let periodsKept: [(ms: UInt64, count: Int)] = [(3_600_000, 24), (86_400_000, 10)]

  /// The newest files, and the first of each of the last hours and days that have one. Age alone
  /// removes nothing, so neither a pause nor a wrong clock empties the backup.
  /// - Parameter all: In the order in which they were made.
  static func worthKeeping(_ all: [Kept]) -> [Kept] {
    var kept = Set(all.suffix(newestKept))
    for (length, count) in periodsKept {
      var seen: Set<UInt64> = []
      kept.formUnion(all.filter { seen.insert(($0.timeMs ?? 0) / length).inserted }.suffix(count))
    }
    return all.filter(kept.contains)
  }
}
