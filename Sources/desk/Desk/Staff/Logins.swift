internal import HTTPServer
internal import NetworkLayout
internal import Projection
internal import Synchronization

/// The operators of a desk and their sessions. A bureau's posts share them.
final class Logins: Sendable {
  private struct Known {
    var all: [DeskOperator] = []
    var hold: LoginHold?
    var revision: String = ""
    var hasStandby: Bool = false
    var readAt: ContinuousClock.Instant = .now
    /// Why no later reading has succeeded.
    var fault: ProjectionFault = .silent
  }

  /// After so long without its database, a desk cannot know whom its standby has dismissed.
  private static let patience: Duration = .seconds(10)

  let state: DeskState
  let sessions: Mutex<Sessions> = Mutex(Sessions())
  /// At a desk with posts, every operator acts under a staff number.
  private let hasPosts: Bool
  private let started: ContinuousClock.Instant = .now
  /// Held while operators are read, so that no older reading replaces a newer.
  private let reading: Mutex<Void> = Mutex(())
  private let known: Mutex<Known> = Mutex(Known())

  /// Reads the operators. Blocks.
  init(_ state: DeskState, hasPosts: Bool) throws {
    self.state = state
    self.hasPosts = hasPosts
    try reread()
  }

  /// Milliseconds of a clock that is never set back.
  var steadyMs: UInt64 { UInt64((ContinuousClock.now - started) / .milliseconds(1)) }

  /// Also those who have left.
  var all: [DeskOperator] { known.withLock { $0.all } }

  var hold: LoginHold? { known.withLock { $0.hold } }

  /// Whether another desk has ever used the same database.
  var hasStandby: Bool { known.withLock { $0.hasStandby } }

  /// Whether the state has answered lately.
  var isCurrent: Bool { known.withLock { .now < $0.readAt + Self.patience } }

  /// Lets in whom the state names now. Blocks.
  func reread() throws {
    do { try read() } catch let fault as ProjectionFault {
      known.withLock { $0.fault = fault }
      throw fault
    }
  }

  private func read() throws {
    try reading.withLock { _ in
      let before = known.withLock { $0 }
      let now = try state.store.read { [hasPosts] rows in
        var now = before
        now.fault = .silent
        (now.revision, now.readAt) = (try rows.revision(of: [.operators, .restored, .desks]), .now)
        guard now.revision != before.revision else { return now }
        now.all = try rows.operators().map { hasPosts ? $0.numbered : $0 }
        (now.hold, now.hasStandby) = (try rows.loginHold(), try rows.count(.desks) > 1)
        return now
      }
      known.withLock { $0 = now }
      guard now.revision != before.revision else { return }
      sessions.withLock { $0.allow(now.all.filter { !$0.hasLeft }) }
    }
  }

  /// Changes operators, all or nothing, and lets in whom the state names then.
  func change<Value: Sendable>(_ work: @escaping @Sendable (StateRows) throws -> Value) async throws
    -> Value
  {
    let value = try await state.changingRights { [state] in try state.store.write(work) }
    try? await DeskState.reading { try self.reread() }
    return value
  }

  /// Refuses a login whose rights may have been withdrawn without this desk's knowledge.
  /// - Parameter route: The route's name.
  func check(_ user: DeskOperator, for route: String) throws {
    guard route != "metrics" else { return }
    guard isCurrent || !hasStandby else { throw known.withLock({ $0.fault }) }
    guard let hold, !hold.admits(user, to: route) else { return }
    throw Problem(
      "desk.restored", status: 403, field: "operator", value: user.name,
      remedy: "this desk was restored from a copy: two managers must confirm the list on the "
        + "page Staff, or its administrator with 'yilian-desk operator confirm'")
  }
}
