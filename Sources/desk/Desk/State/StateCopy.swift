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
  struct Commit {
    let rows: [StateRow]
    let mark: Int64
    let formerMark: Int64
    var cursor: StateCursor?
    var role: CopyRole?
  }

  struct Behind: Error {}

  static let sleep: Pause = { Thread.sleep(forTimeInterval: 0.1) }
  private static let pausesMax: Int = 40
  /// A running desk rewrites its mark at least so often.
  private static let renewalMs: Int64 = 10_000
  /// No desk runs in a home whose mark is older.
  static let absenceMs: Int64 = 20_000

  let server: StateStore
  let file: StateStore
  /// A second connection to the file, on which no check waits for the disk.
  let reader: StateStore
  private let pause: Pause
  let repairing: Mutex<Void> = Mutex(())
  /// The newest mark that the file failed to store.
  let unstored: Atomic<Int64> = Atomic(0)
  let loss: Mutex<Loss?> = Mutex(nil)

  /// Joins or repairs the database, if that is needed.
  init(of server: StateStore, in file: StateStore, reader: StateStore, pause: @escaping Pause)
    throws
  {
    (self.server, self.file, self.reader, self.pause) = (server, file, reader, pause)
    // Stores a new home's name.
    try file.write { try $0.changeProgress { _ in } }
    try compareRights()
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

  func progress() throws -> CopyProgress {
    var progress = try reader.read { try $0.progress() }
    progress.mark = progress.mark.map { max($0, unstored.load(ordering: .acquiring)) }
    return progress
  }

  func keep(_ commit: Commit) throws {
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
  func isConfirmed(_ change: Int64) throws -> Bool {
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

extension StateRows {
  /// A desk of an earlier release has no mark.
  func hasSeveralHomes() throws -> Bool { try count(.marks) > 1 || count(.desks) > 1 }

  /// Makes a change for other homes to copy, and returns its number.
  func signal() throws -> Int64 {
    try set(.signals, "newest", to: "yes")
    return try number()
  }
}
