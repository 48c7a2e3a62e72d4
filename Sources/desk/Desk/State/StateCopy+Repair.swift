internal import Projection
internal import Synchronization

// A database that lacks this home's mark.
extension StateCopy {
  private static let repairsMax: Int = 3

  func repaired<Value>(_ transaction: () throws -> Value) throws -> Value {
    for _ in 0..<Self.repairsMax {
      do { return try transaction() } catch is Behind {
        try repairing.withLock { _ in try repair() }
      }
    }
    throw ProjectionFault.wentBack
  }

  /// The mark comes last, so a repair that is interrupted begins again.
  private func repair() throws {
    let (progress, role) = (try progress(), try reader.read { try $0.copyRole() })
    let (found, isEmpty, nowMs) = try server.read {
      (try $0.row(.marks, progress.name)?.change, try $0.row(.own, "filled") == nil, try $0.nowMs())
    }
    if let found, found >= progress.mark ?? 0 { return }
    let cursor = StateCursor(before: min(progress.cursor.change, found ?? 0))
    try file.write { try $0.changeProgress { $0.cursor = cursor } }
    var (mayLackMore, isHarmless) = (role != .exact, false)
    if let mark = progress.mark {
      let lost = try send(from: found.map { $0 + 1 } ?? 0).sent
      let hasGap = unstored.load(ordering: .acquiring) > found ?? 0
      // A home that has watched until now, and has seen only positions change, misses nothing.
      isHarmless = !hasGap && lost.isSubset(of: [.positions]) && nowMs - mark < 3 * Self.absenceMs
      mayLackMore = mayLackMore || hasGap
    } else {
      mayLackMore = try join(as: role, isEmpty: isEmpty)
      isHarmless = !mayLackMore
    }
    let outcome = try server.write { [mayLackMore, isHarmless] rows -> (Commit, Bool)? in
      // Another process of this home was faster, or the database has gone back further.
      guard try rows.row(.marks, progress.name)?.change == found else { return nil }
      let number = try rows.number(above: progress.mark ?? 0)
      try rows.set(.marks, progress.name, to: "\(cursor.change)")
      try rows.set(.own, "filled", to: "yes")
      let isAlone = try !rows.hasSeveralHomes()
      let holds = !isHarmless && (mayLackMore || !isAlone)
      if holds { try rows.holdAfterRestore() }
      // Other homes learn of a new one at once.
      if found == nil { _ = try rows.signal() }
      var commit = Commit(rows: rows.changes, mark: number, formerMark: progress.mark ?? 0)
      commit.role = isAlone && (isEmpty || role == .exact) ? .exact : .stale
      return (commit, holds)
    }
    guard let (commit, holds) = outcome else { return }
    if progress.mark != nil { loss.withLock { $0 = holds ? .uncertain : $0 ?? .undone } }
    try keep(commit)
  }

  /// Merges a file that has no mark: it is new, restored, or of an earlier release.
  /// - Returns: Whether the state counts as restored.
  private func join(as role: CopyRole?, isEmpty: Bool) throws -> Bool {
    // The database's to-dos fit its positions, and a copy may have some that were closed since.
    let kept: [StateKind] = isEmpty ? [] : role == nil ? [.restored] : [.todos, .positions]
    let taken = try send(from: 0, apartFrom: kept + [.sessions]).taken
    if role == nil, !isEmpty {
      // The hold of a restore outlasts the move into PostgreSQL.
      return try reader.read { try $0.loginHold() != nil || $0.holdsOrders() }
    }
    guard role == .stale || role == .restored else { return false }
    if isEmpty || !taken.isDisjoint(with: StateKind.ofRights) { return true }
    return try role == .restored && !isConfirmed(server.write { try $0.signal() })
  }

  /// A clone of this home's disk has the same mark, and may have hidden a loss by rewriting it.
  func compareRights() throws {
    let own = try reader.read { try $0.withWithdrawn(StateKind.ofRights) }
    let stored = try read { try $0.withWithdrawn(StateKind.ofRights) }
    let times = Dictionary(stored.map { ([$0.kind, $0.name], $0.timeMs) }, uniquingKeysWith: max)
    let newer = own.filter { $0.timeMs > times[[$0.kind, $0.name]] ?? -1 }
    guard !newer.isEmpty else { return }
    try write { rows in
      if try !rows.merge(newer).isEmpty { try rows.holdAfterRestore() }
    }
  }

  /// Merges the file's rows from a number on into the database.
  func send(from change: Int64, apartFrom kinds: [StateKind] = []) throws
    -> (sent: Set<StateKind>, taken: Set<StateKind>)
  {
    var (sent, taken, last): (Set<StateKind>, Set<StateKind>, Int64) = ([], [], 0)
    let skipped = StateKind.ofDatabase + kinds
    try file.forEachPage(from: change) { page in
      let page = page.filter { !$0.isAmong(skipped) }
      guard !page.isEmpty else { return }
      sent.formUnion(Set(page.map(\.kind)).map(StateKind.init))
      (taken, last) = try server.write { [taken, last] rows in
        guard try rows.lastChange() >= last else { throw ProjectionFault.wentBack }
        return (taken.union(try rows.merge(page)), try rows.lastChange())
      }
    }
    return (sent, taken)
  }
}
