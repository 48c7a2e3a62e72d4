internal import Foundation
internal import Projection
internal import Synchronization

/// The state in PostgreSQL, checked against its copy in `desk.db`.
///
/// Each home has a row in the database, its *mark*, which no other home writes. Every transaction
/// from which the file gets rows rewrites the mark, and the file keeps that transaction's number.
/// So a database that has this mark has all that the file has. A database with an older mark has
/// gone back: it gets the file's later rows before any transaction of this home runs.
///
/// All calls block.
/// - Source: docs/spec/32-projections.md, "A database that has gone back".
final class StateCopy: StateAccess {
  /// The wait between two looks at a standby's mark.
  typealias Pause = @Sendable () -> Void

  /// A database that had gone back, and was repaired.
  enum Loss {
    case undone
    /// Changes that this home never saw may be lost too, so the state counts as restored.
    case uncertain
  }

  /// The part of a committed transaction that the file gets.
  private struct Commit {
    let rows: [StateRow]
    let mark: Int64
    let formerMark: Int64
    var cursor: StateCursor?
    var role: CopyRole?
  }

  private struct Behind: Error {}

  static let sleep: Pause = { Thread.sleep(forTimeInterval: 0.1) }
  private static let pausesMax: Int = 40
  /// A running desk rewrites its mark at least so often.
  private static let renewalMs: Int64 = 10_000
  /// No desk runs in a home whose mark is older.
  private static let absenceMs: Int64 = 20_000
  private static let repairsMax: Int = 3

  private let server: StateStore
  private let file: StateStore
  /// A second connection to the file, on which no check waits for the disk.
  private let reader: StateStore
  private let pause: Pause
  private let repairing: Mutex<Void> = Mutex(())
  /// The newest mark that the file failed to store.
  private let unstored: Atomic<Int64> = Atomic(0)
  private let loss: Mutex<Loss?> = Mutex(nil)

  /// Joins or repairs the database, if that is needed.
  init(of server: StateStore, in file: StateStore, reader: StateStore, pause: @escaping Pause)
    throws
  {
    (self.server, self.file, self.reader, self.pause) = (server, file, reader, pause)
    // Stores a new home's name.
    try file.write { try $0.changeProgress { _ in } }
    try read { _ in }
  }

  func read<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value {
    try repaired {
      try server.read { rows in
        _ = try check(rows)
        return try body(rows)
      }
    }
  }

  @discardableResult
  func write<Value: Sendable>(_ body: @Sendable (StateRows) throws -> Value) throws -> Value {
    let (value, commit) = try repaired {
      try server.write { rows -> (Value, Commit?) in
        let mark = try check(rows).mark
        let value = try body(rows)
        // Positions change often, and one that lags costs only repeated work: `follow` gets them.
        guard rows.changes.contains(where: { !$0.isAmong(StateKind.ofDatabase + [.positions]) })
        else { return (value, nil) }
        try rows.set(.marks, mark.name, to: mark.value)
        return (value, Commit(rows: rows.changes, mark: try rows.number(), formerMark: mark.change))
      }
    }
    // The change is made, so a failure of the file is no refusal. `follow` reports and repeats it.
    if let commit { try? keep(commit) }
    return value
  }

  /// Copies the next page of changes. The mark's value tells other homes how far that goes.
  /// - Returns: Whether further pages wait.
  @discardableResult
  func follow() throws -> Bool {
    let isDue = try repaired {
      try server.read { rows in
        let (mark, cursor) = try check(rows)
        return try rows.hasChanges(after: cursor, apartFrom: StateKind.ofDatabase)
          || abs(rows.nowMs() - mark.timeMs) >= Self.renewalMs
      }
    }
    guard isDue else { return false }
    let (commit, hasMore) = try repaired {
      try server.write { rows -> (Commit, Bool) in
        let (mark, cursor) = try check(rows)
        let (page, number) = (try rows.page(after: cursor), try rows.number())
        let next = page.next ?? StateCursor(before: number)
        try rows.set(.marks, mark.name, to: "\(next.change)")
        var commit = Commit(rows: page.rows, mark: number, formerMark: mark.change, cursor: next)
        commit.role = try rows.hasSeveralHomes() ? .stale : page.next == nil ? .exact : nil
        return (commit, page.next != nil)
      }
    }
    try keep(commit)
    return hasMore
  }

  /// Waits a few seconds at most until a running standby has copied all changes so far. They then
  /// outlast the loss of this machine together with the database's newest commits.
  func awaitStandby() throws {
    _ = try isConfirmed(write { try $0.signal() })
  }

  /// The worst loss since the last call.
  func takeLoss() -> Loss? { loss.withLock { $0.take() } }

  /// The first step of each transaction: behind a pooler, any of them may reach another server.
  private func check(_ rows: StateRows) throws -> (mark: StateRow, cursor: StateCursor) {
    let progress = try progress()
    guard let mark = try rows.row(.marks, progress.name), mark.change >= progress.mark ?? 0 else {
      throw Behind()
    }
    return (mark, progress.cursor)
  }

  private func progress() throws -> CopyProgress {
    var progress = try reader.read { try $0.progress() }
    progress.mark = progress.mark.map { max($0, unstored.load(ordering: .acquiring)) }
    return progress
  }

  private func keep(_ commit: Commit) throws {
    do {
      let stored = try file.write { rows in
        let stored = try rows.progress().mark ?? 0
        try rows.merge(commit.rows.filter { !$0.isAmong(StateKind.ofDatabase) })
        try rows.changeProgress {
          ($0.mark, $0.cursor) = (max(stored, commit.mark), commit.cursor ?? $0.cursor)
        }
        if let role = commit.role { try rows.store(role) }
        return stored
      }
      // Two transactions of this home overlapped. Had the database gone back between them, the
      // second one's mark would hide the loss of the first.
      if stored > commit.formerMark { _ = try send(from: commit.formerMark + 1) }
    } catch {
      unstored.max(commit.mark, ordering: .releasing)
      throw error
    }
  }

  /// Whether a desk in another home copies a change soon. It has then checked the database.
  private func isConfirmed(_ change: Int64) throws -> Bool {
    let own = try progress().name
    for _ in 0..<Self.pausesMax {
      let running = try server.read { rows in
        let since = try rows.nowMs() - Self.absenceMs
        return try rows.all(.marks).filter { $0.name != own && $0.timeMs > since }
      }
      if running.isEmpty { break }
      if running.contains(where: { Int64($0.value) ?? 0 > change }) { return true }
      pause()
    }
    return false
  }
}

// A database that lacks this home's mark.
extension StateCopy {
  private func repaired<Value>(_ transaction: () throws -> Value) throws -> Value {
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
    guard role == .stale || role == .restored else { return false }
    if isEmpty || !taken.isDisjoint(with: [.operators, .bankProfiles, .rules]) { return true }
    return try role == .restored && !isConfirmed(server.write { try $0.signal() })
  }

  /// Merges the file's rows from a number on into the database.
  private func send(from change: Int64, apartFrom kinds: [StateKind] = []) throws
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

extension StateRows {
  /// A desk of an earlier release has no mark.
  fileprivate func hasSeveralHomes() throws -> Bool { try count(.marks) > 1 || count(.desks) > 1 }

  /// Makes a change for other homes to copy, and returns its number.
  fileprivate func signal() throws -> Int64 {
    try set(.signals, "newest", to: "yes")
    return try number()
  }
}
