internal import CFileIdentity
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Projection
internal import Workflows

/// All that only one member's desk knows: in `desk.db` of its home, or in PostgreSQL.
///
/// With PostgreSQL the file is a copy that gets each change of this home. It refills a database
/// that was dropped, and serves a home that has lost `postgresql`. State that may lack a later
/// change counts as restored.
/// - Source: docs/spec/32-projections.md, "The desk's own state".
final class DeskState: Sendable {
  /// The file's role, if it is not the state itself.
  private enum Copy: String {
    case exact, stale
  }

  static let fileName: String = "desk.db"
  private static let openPathOnly: Int32 = 0o10000000

  let home: URL
  let store: StateStore
  /// The file, which also has what concerns this home alone.
  let local: StateStore
  private let server: (database: Projection.Database, owner: String)?

  /// Whether a standby may use the same state.
  var isShared: Bool { server != nil }

  /// Takes over the files of earlier releases, and fills an empty PostgreSQL. Blocks.
  /// - Parameter connection: That of the bureau's desk, for a post that names none.
  init(home: URL, _ configuration: DeskConfiguration, orIn connection: String? = nil) throws {
    self.home = home
    local = try Self.file(in: home)
    server = try (configuration.postgresql ?? connection).map {
      (.postgreSQL(connection: $0), try Self.owner(of: configuration, in: home))
    }
    // A position that lags in the copy costs only repeated work.
    let mirror: StateStore.Mirror = (local, [.own, .sessions, .desks, .positions])
    store = try server.map { try StateStore($0.database, owner: $0.owner, mirror: mirror) } ?? local
    let copy = try Self.copy(in: local, of: home)
    try Generation(home: home).advance(in: local)
    try ReleasedFiles(home: home).move { rows in
      try local.write { try $0.merge(rows) }
      // Also here, because a copy is not merged again.
      if isShared, copy != nil { try store.write { try $0.merge(rows) } }
    }
    guard isShared else {
      guard copy != nil else { return }
      try local.write { rows in
        if try rows.row(.own, "copy")?.value == Copy.stale.rawValue { try rows.holdAfterRestore() }
        try rows.remove(.own, "copy")
      }
      return
    }
    let wasEmpty = try store.write { [local] rows in
      let isEmpty = try rows.row(.own, "filled") == nil
      try Self.copy(from: local, to: rows) { row in
        // A copy may know of a dismissal that a failover or another desk's copy has lost.
        isEmpty || (copy == nil ? row.kind != StateKind.restored.name : row.isOfRights)
      }
      if isEmpty, copy == .stale { try rows.holdAfterRestore() }
      try rows.set(.own, "filled", to: "yes")
      return isEmpty
    }
    if wasEmpty || copy == nil { try mark(wasEmpty ? .exact : .stale) }
  }

  /// Replaces the file's rows by those of PostgreSQL. Blocks.
  func keepCopy(hasStandby: Bool) throws {
    guard let server else { return }
    // A connection of its own holds up no reading.
    let source = try StateStore(server.database, owner: server.owner)
    // A database that was emptied must not empty its copy.
    guard try source.read({ try $0.row(.own, "filled") }) != nil else { return }
    try local.write { rows in
      try rows.removeAll(but: .own)
      try Self.copy(from: source, to: rows)
      try rows.set(.own, "copy", to: (hasStandby ? Copy.stale : .exact).rawValue)
    }
  }

  private func mark(_ copy: Copy) throws {
    try local.write { try $0.set(.own, "copy", to: copy.rawValue) }
  }

  /// Writes the file of a home that has no desk. Blocks.
  static func restore(home: URL, _ fill: (StateStore) throws -> Void) throws {
    for ending in ["", "-wal", "-shm"] {
      try? FileManager.default.removeItem(at: home.appending(path: fileName + ending))
    }
    let file = try file(in: home)
    try file.write { try $0.set(.own, "copy", to: Copy.stale.rawValue) }
    try fill(file)
  }

  /// Has the backup's path unit start a backup, so that a restore gives no withdrawn right back.
  /// Blocks.
  func noteChangeOfRights() {
    try? outdateCopies()
    RightsMark(home: home).touch()
  }

  /// Makes each copy of the home that exists now count as restored, wherever it is put. Blocks.
  func outdateCopies() throws { try Generation(home: home).advance(in: local) }

  private static func file(in home: URL) throws -> StateStore {
    let path = home.appending(path: fileName).path
    do { return try StateStore(.sqlite(path: path), owner: "") } catch .damaged {
      throw LayoutFault.malformed(
        path: path, reason: "move the home away, and use 'yilian-desk restore'")
    } catch .cannotOpen {
      throw LayoutFault.unwritable(path: path, reason: "check the folder and its owner")
    }
  }

  private static func owner(of configuration: DeskConfiguration, in home: URL) throws -> String {
    let genesis = try Genesis(document: Files.read(home.resolving(configuration.genesis)))
    let member = try PublicIdentity(file: home.resolving(configuration.key)).name
    return "\(genesis.lineageID.hex):\(member)"
  }

  /// A file that was copied or unpacked is stale too: it has another birth time and inode, or an
  /// earlier generation.
  private static func copy(in local: StateStore, of home: URL) throws -> Copy? {
    // Closing any other descriptor would drop SQLite's locks.
    let file = unsafe open(home.appending(path: fileName).path, openPathOnly | O_CLOEXEC)
    defer { close(file) }
    let identity = "\(yilian_identity_of_file(file))"
    return try local.write { rows in
      let known = try rows.row(.own, "file")?.value
      if known != identity { try rows.set(.own, "file", to: identity) }
      if try known ?? identity != identity || Generation(home: home).isBehind(rows) {
        try rows.set(.own, "copy", to: Copy.stale.rawValue)
      }
      return try rows.row(.own, "copy").flatMap { Copy(rawValue: $0.value) }
    }
  }

  private static func copy(
    from source: StateStore, to rows: StateRows,
    where isWanted: @escaping @Sendable (StateRow) -> Bool = { _ in true }
  ) throws {
    // The reading transaction runs on this thread, within the writing one.
    nonisolated(unsafe) let rows = rows
    try source.read { source in
      try source.forEachPage { unsafe try rows.merge($0.filter { $0.isCopied && isWanted($0) }) }
    }
  }
}

// Calls from the cooperative pool.
extension DeskState {
  private static let lane: ThreadLane = ThreadLane("state", threads: 8)
  private static let patience: Duration = .seconds(20)

  func read<Value: Sendable>(_ body: @escaping @Sendable (StateRows) throws -> Value) async throws
    -> Value
  {
    try await Self.run { [store] in try store.read(body) }
  }

  @discardableResult
  func write<Value: Sendable>(_ body: @escaping @Sendable (StateRows) throws -> Value) async throws
    -> Value
  {
    try await Self.run { [store] in try store.write(body) }
  }

  static func run<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws
    -> Value
  {
    // A task of its own: finished work is stored also if its follower has been cancelled.
    do {
      return try await Task { try await lane.run(within: patience, work) }.value
    } catch is ThreadLane.Overdue {
      throw ProjectionFault.silent
    }
  }
}
