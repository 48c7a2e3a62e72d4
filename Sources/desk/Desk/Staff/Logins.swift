internal import Foundation
internal import HTTPServer
internal import NetworkLayout
internal import Synchronization

/// The operators of a desk and their sessions. A bureau's posts share them.
final class Logins: Sendable {
  let home: URL
  let sessions: Mutex<Sessions> = Mutex(Sessions())
  /// At a desk with posts, every operator acts under a staff number.
  private let hasPosts: Bool
  private let started: ContinuousClock.Instant = .now
  /// Held while files of operators are read or changed, so that no older reading replaces a newer.
  private let files: Mutex<Void> = Mutex(())
  private let known: Mutex<[DeskOperator]> = Mutex([])

  /// Reads the home's operators. Blocks.
  init(home: URL, hasPosts: Bool) {
    self.home = home
    self.hasPosts = hasPosts
    reread()
  }

  /// Milliseconds of a clock that is never set back.
  var steadyMs: UInt64 { UInt64((ContinuousClock.now - started) / .milliseconds(1)) }

  /// Also those who have left.
  var all: [DeskOperator] { known.withLock { $0 } }

  /// Blocks.
  func reread() { change {} }

  /// Runs one change of the operators' files at a time, and lets in whom they name then. Blocks.
  func change<Value: Sendable>(_ work: () throws -> Value) rethrows -> Value {
    try files.withLock { _ in
      defer {
        let all = DeskOperator.all(home: home).map { hasPosts ? $0.numbered : $0 }
        known.withLock { $0 = all }
        sessions.withLock { $0.allow(all.filter { !$0.hasLeft }) }
      }
      return try work()
    }
  }

  /// The newest login of each operator, in milliseconds since 1970. Blocks.
  func latest() -> [String: UInt64] {
    (try? Files.decode([String: UInt64].self, from: latestFile)) ?? [:]
  }

  /// A full disk must keep nobody out, so a failure is ignored. Blocks.
  func noteLogin(of name: String, atMs time: UInt64) {
    files.withLock { _ in
      try? Files.encode(latest().merging([name: time]) { $1 }, to: latestFile)
    }
  }

  private var latestFile: URL { home.appending(path: "logins.json") }
}
