internal import Foundation
internal import NetworkLayout
internal import Projection

/// Keeps a home that has lost its `desk.db` from passing for a new one. All calls block.
/// - Source: docs/spec/31-backups.md, "A desk's backup".
struct StateFile {
  private static let lockTries: Int = 1_200
  private static let startTries: Int = 200
  private static let pauseMicroseconds: UInt32 = 50_000

  let home: URL

  private var path: String { home.appending(path: DeskState.fileName).path }

  /// Its name outlasts `rm desk.db*`. Releases up to 7b7eea7b wrote none.
  private var mark: URL { home.appending(path: ".has-state") }

  private var isMarked: Bool { FileManager.default.fileExists(atPath: mark.path) }

  /// Leaves a file that can be opened. It refuses one that is damaged, and a missing or empty one
  /// in a home that has had state.
  /// - Parameter isInPostgreSQL: Whether the state is there. The file is then only a copy, and a
  ///   damaged one is set aside.
  func prepare(unless isInPostgreSQL: () throws -> Bool) throws {
    guard try condition() != .sound else { return }
    try alone {
      // In this order, because a first start writes its rows before its marks.
      let (hadState, found) = (try hasMarks(), try condition())
      if found == .damaged || found == .empty && hadState, try !isInPostgreSQL() {
        throw LayoutFault.unreadable(
          path: path,
          reason: "it is missing, empty or damaged, and the ledger cannot rebuild the desk's "
            + "state: stop the desk, move its home and this file's folder aside, and use "
            + "'yilian-desk restore'")
      }
      if found == .damaged {
        for ending in ["-wal", "-shm", ""] {
          _ = unsafe rename(path + ending, path + "-damaged" + ending)
        }
      }
      // SQLite does not wait for another process that sets a new file up.
      _ = try StateStore(.sqlite(path: path), owner: "")
    }
  }

  /// Notes that the file has rows, in this release's layout.
  func noteState() throws {
    if !isMarked { try Data().write(to: mark) }
  }

  /// Keeps a command from a home that was moved aside, and from upgrading the state under a running
  /// desk that could then not write to it.
  func checkForCommand() throws {
    let name = HomeName(home: home)
    if name.isReplaced { try name.claim() }
    // A desk locks its home, opens its state, and only then notes its process.
    guard FileManager.default.fileExists(atPath: home.appending(path: "desk.pid").path), !isMarked,
      try hasRunningDesk()
    else { return }
    throw LayoutFault.unwritable(
      path: path, reason: "a desk of an earlier release uses it: restart that desk first")
  }

  /// Keeps a command from moving the state into PostgreSQL, or out of it, under a running desk.
  /// - Parameter isInPlace: Whether the state is where the settings say. A start moves it there.
  func refuseMove(unless isInPlace: () throws -> Bool) throws {
    for _ in 0..<Self.startTries {
      guard try !isInPlace(), try hasRunningDesk() else { return }
      usleep(Self.pauseMicroseconds)
    }
    throw LayoutFault.unwritable(
      path: path,
      reason: "the running desk has another 'postgresql' than this desk.json: restart the desk "
        + "first. For a staff position, name its desk's home")
  }

  private func hasRunningDesk() throws -> Bool {
    let folder = unsafe open(home.path, O_RDONLY | O_CLOEXEC)
    guard folder >= 0 else { throw unwritable }
    defer { close(folder) }
    return flock(folder, LOCK_SH | LOCK_NB) != 0
  }

  /// Runs work that a home needs once, while no other process does so.
  func alone(_ work: () throws -> Void) throws {
    let lock = unsafe open(path + "-lock", O_RDONLY | O_CREAT | O_CLOEXEC, 0o600)
    guard lock >= 0 else { throw unwritable }
    defer { close(lock) }
    for _ in 0..<Self.lockTries {
      if flock(lock, LOCK_EX | LOCK_NB) == 0 { return try work() }
      usleep(Self.pauseMicroseconds)
    }
    throw LayoutFault.unwritable(path: path, reason: "another process prepares it: try again")
  }

  private var unwritable: LayoutFault {
    .unwritable(path: path, reason: "check the folder and its owner")
  }

  private func condition() throws -> StateStore.FileCondition {
    // SQLite would create a missing file, and delete the log of an empty one.
    let size = (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? NSNumber
    guard let size, size.intValue > 0 else { return .empty }
    do { return try StateStore.condition(ofFile: path) } catch ProjectionFault.cannotOpen {
      throw unwritable
    }
  }

  /// A home of an earlier release has only the marks of its backup and its generation.
  private func hasMarks() throws -> Bool {
    try isMarked || BackupMark(home: home).seconds != nil
      || FileManager.default.contentsOfDirectory(atPath: home.path).contains {
        $0.hasPrefix(DeskState.fileName + "-at-")
      }
  }
}
