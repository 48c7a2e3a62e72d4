internal import Foundation
internal import LedgerClient
internal import Projection

/// The things without which a post cannot work. Their names are values of a metric's label.
enum Need: String, CaseIterable {
  case node, database, disk, key

  /// `NodeWatch` probes the nodes.
  static let probed: [Need] = [.database, .disk, .key]

  /// SQLite reuses its log, so on a full disk small writes outlast uploads and larger ones.
  private static let freeBytesMin: UInt64 = 1 << 20

  private struct DiskFull: Error {}
  private struct FileGone: Error {}

  /// Uses the thing once. Blocks.
  func check(at post: Desk) throws {
    switch self {
    case .node: break
    case .database: if post.state.isShared { try Self.write(to: post.state.store) }
    case .disk:
      var disk = statvfs()
      if unsafe statvfs(post.home.path, &disk) == 0, disk.f_blocks > 0,
        UInt64(disk.f_bavail) < Self.freeBytesMin / UInt64(max(1, disk.f_frsize))
      {
        throw DiskFull()
      }
      // An open file takes writes also after it was deleted.
      let path = post.home.appending(path: DeskState.fileName).path
      guard FileManager.default.fileExists(atPath: path) else { throw FileGone() }
      try Self.write(to: post.state.local)
    case .key: try post.identity.probeSigning()
    }
  }

  /// The cause and its remedy. Anybody may read them, so paths and logins are left to the log.
  func obstacle(for failure: Probe.Failure) -> String {
    let fault = failure.error == nil ? .silent : failure.error as? ProjectionFault
    let cause =
      switch (self, fault) {
      case (.key, .silent): "the key's device does not answer: check it and its link"
      case (.key, _): "the key's device fails: check it, and see the desk's log"
      case (.disk, _) where failure.error is DiskFull: "the disk of its home is full: free space"
      case (.disk, _) where failure.error is FileGone:
        "desk.db is missing: put it back, or else restart the desk, which names the remedy"
      case (.disk, .silent): "desk.db does not answer: check its disk, and who else has it open"
      case (.disk, .failed(let message)): "desk.db fails (\(message)): check its disk"
      case (.disk, .damaged): "desk.db is damaged: see the desk's log"
      case (.disk, _): "desk.db fails: see the desk's log"
      case (_, .silent), (_, .locked), (_, .outcomeUnknown):
        "PostgreSQL does not commit in time: check its server, locks and synchronous replicas"
      case (_, .readOnly): "PostgreSQL is read-only: promote the replica, or name the primary"
      case (_, .unreachable): "no connection to PostgreSQL: check its primary, and 'postgresql'"
      case (_, .refused): "PostgreSQL refuses the login: see the desk's log"
      case (_, .failed(let message)): "the database fails (\(message)): see its log"
      default: "the database fails: see the desk's log"
      }
    return "\(failure.member) cannot \(self == .key ? "sign" : "write"): \(cause)"
  }

  private static func write(to store: any StateAccess) throws {
    try store.write { try $0.set(.own, "probe", to: "written") }
  }
}
