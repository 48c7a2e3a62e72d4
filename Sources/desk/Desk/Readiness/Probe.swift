internal import Clocks
internal import Synchronization
internal import Workflows

/// Tries one thing that a desk needs, on a thread of its own, and keeps the outcome. So reading
/// the outcome never waits, and a call that hangs costs one thread.
final class Probe: Sendable {
  struct Failure {
    /// The member of the post that was tried.
    let member: String
    /// `nil` for a call that has not returned in time.
    let error: (any Error)?
  }

  private struct State {
    var running: (member: String, sinceMs: UInt64)?
    var hasFailed: Bool = false
    var repeatedFailure: Failure?
  }

  private static let patienceMs: UInt64 = 6_000

  private let lane: ThreadLane = ThreadLane("probe", threads: 1)
  private let clock: ProgramClock
  private let state: Mutex<State> = Mutex(State())

  init(clock: ProgramClock) { self.clock = clock }

  /// A single failed round does not count, because connections and sessions are opened again.
  var failure: Failure? {
    let state = state.withLock { $0 }
    guard let (member, sinceMs) = state.running, clock.steadyMs() >= sinceMs + Self.patienceMs
    else { return state.repeatedFailure }
    return Failure(member: member, error: nil)
  }

  /// A call that blocks, with the member of its post.
  typealias Check = (member: String, call: @Sendable () throws -> Void)

  /// Makes one of the rounds every two seconds, and repeats one that fails, until it is cancelled.
  func run(_ rounds: [[Check]]) async {
    var turn = 0
    while !Task.isCancelled {
      let checks = rounds[turn % rounds.count]
      try? await lane.run(within: .seconds(60)) { self.round(checks) }
      let isPassed = state.withLock { !$0.hasFailed && $0.running == nil }
      if isPassed { turn += 1 }
      try? await Task.sleep(for: .seconds(isPassed ? 2 : 1))
    }
  }

  /// Makes the calls until one fails. Blocks.
  func round(_ checks: [Check]) {
    for (member, call) in checks {
      state.withLock { $0.running = (member, clock.steadyMs()) }
      do { try call() } catch {
        let counts = failure != nil || state.withLock(\.hasFailed)
        let found = counts ? Failure(member: member, error: error) : nil
        return state.withLock { $0 = State(hasFailed: true, repeatedFailure: found) }
      }
    }
    state.withLock { $0 = State() }
  }
}
