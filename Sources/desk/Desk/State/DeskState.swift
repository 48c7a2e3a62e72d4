internal import CFileIdentity
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Projection
internal import Workflows

/// All that only one member's desk knows: in `desk.db` of its home, or in PostgreSQL.
///
/// With PostgreSQL the file is a `StateCopy`, which also serves a home that has lost `postgresql`.
/// State that may lack a later change counts as restored.
/// - Source: docs/spec/32-projections.md, "The desk's own state".
final class DeskState: Sendable {
  static let fileName: String = "desk.db"
  private static let openPathOnly: Int32 = 0o10000000
  private static let closedTodosKeptMs: UInt64 = 30 * 86_400_000

  let home: URL
  /// The file, which also has what concerns this home alone.
  let local: StateStore
  /// Absent if the file is the state itself.
  let copy: StateCopy?

  /// Whether the file was missing or damaged, and is made anew from PostgreSQL.
  let wasFileLost: Bool

  var store: any StateAccess { copy ?? local }

  /// Whether a standby may use the same state.
  var isShared: Bool { copy != nil }

  /// Blocks.
  /// - Parameter connection: That of the bureau's desk, for a post that names none.
  convenience init(
    home: URL, _ configuration: DeskConfiguration, orIn connection: String? = nil,
    forCommand: Bool = false
  ) throws {
    if configuration.postgresql != connection { try configuration.checkDatabase(home: home) }
    let server = try (configuration.postgresql ?? connection).map {
      try StateStore(
        .postgreSQL(connection: $0), owner: Self.owner(of: configuration, in: home), hasCopies: true
      )
    }
    try self.init(home: home, server: server, forCommand: forCommand)
  }

  /// Takes over the files of earlier releases, and gives the server what it lacks. Blocks.
  init(
    home: URL, server: StateStore?, forCommand: Bool = false,
    pause: @escaping StateCopy.Pause = StateCopy.sleep
  ) throws {
    var isLost = false
    try StateFile(home: home).prepare {
      isLost = true
      return try server?.read { try $0.row(.own, "filled") != nil } ?? false
    }
    let local = try Self.file(in: home)
    (self.home, self.local, wasFileLost) = (home, local, isLost)
    if forCommand, !isLost {
      try StateFile(home: home).refuseMove {
        try local.read { try $0.copyRole() != nil } == (server != nil)
      }
    }
    let isNew = try local.read { try $0.count(.own) == 0 }
    if isLost { try local.write { try $0.beginCopy(as: .restored) } }
    try Self.noticeRestore(of: home, in: local)
    try Generation(home: home).advance(in: local)
    try StateFile(home: home).noteState()
    try ReleasedFiles(home: home).move { rows in
      try local.write { try $0.merge(rows) }
      try server?.write { try $0.merge(rows) }
    }
    copy = try server.map {
      try StateCopy(of: $0, in: local, reader: Self.file(in: home), pause: pause)
    }
    // An empty copy would refill a dropped database with nothing.
    while isNew, try copy?.follow() == true { continue }
    guard copy == nil else { return }
    try local.write { rows in
      if try rows.copyRole() ?? .exact != .exact { try rows.holdAfterRestore() }
      try rows.beginCopy(as: nil)
    }
  }

  /// Forgets what is too old. Blocks.
  func prune() throws {
    for store in isShared ? [store, local] : [store] {
      try store.prune(.attempts, olderThanMs: Attempts.keptMs)
      try store.prune(.sessions, olderThanMs: Sessions.lifeMs)
      try store.prune(.imports, olderThanMs: ImportLists.keptMs)
      try store.prune(.importRows, olderThanMs: ImportLists.keptMs)
      try store.prune(.todos, olderThanMs: Self.closedTodosKeptMs, onlyWithdrawn: true)
    }
  }

  /// Writes the file of a home that has no desk. Blocks.
  static func restore(home: URL, _ fill: (StateStore) throws -> Void) throws {
    for ending in ["", "-wal", "-shm"] {
      try? FileManager.default.removeItem(at: home.appending(path: fileName + ending))
    }
    let file = try file(in: home)
    try file.write { try $0.beginCopy(as: .restored) }
    try fill(file)
  }

  /// Has the backup's path unit start a backup, so that a restore gives no withdrawn right back.
  /// Blocks.
  func noteChangeOfRights() {
    RightsMark(home: home).touch()
    try? outdateCopies()
  }

  /// Makes each copy of the home or the database that exists now count as restored, wherever it is
  /// put. Blocks.
  func outdateCopies() throws {
    try Generation(home: home).advance(in: local)
    try copy?.awaitStandby()
  }

  private static func file(in home: URL) throws -> StateStore {
    let path = home.appending(path: fileName).path
    do { return try StateStore(.sqlite(path: path), owner: "") } catch .cannotOpen {
      throw LayoutFault.unwritable(path: path, reason: "check the folder and its owner")
    }
  }

  private static func owner(of configuration: DeskConfiguration, in home: URL) throws -> String {
    let genesis = try Genesis(document: Files.read(home.resolving(configuration.genesis)))
    let member = try PublicIdentity(file: home.resolving(configuration.key)).name
    return "\(genesis.lineageID.hex):\(member)"
  }

  /// A file that was copied or unpacked has another birth time and inode, or an earlier generation.
  private static func noticeRestore(of home: URL, in local: StateStore) throws {
    // Closing any other descriptor would drop SQLite's locks.
    let file = unsafe open(home.appending(path: fileName).path, openPathOnly | O_CLOEXEC)
    defer { close(file) }
    let identity = "\(yilian_identity_of_file(file))"
    try local.write { rows in
      let known = try rows.row(.own, "file")?.value
      if known != identity { try rows.set(.own, "file", to: identity) }
      // Only a restore gives a role to a file that was never opened.
      let isOther = try known.map { $0 != identity } ?? (rows.copyRole() != nil)
      if try isOther || Generation(home: home).isBehind(rows) { try rows.beginCopy(as: .restored) }
    }
  }
}
