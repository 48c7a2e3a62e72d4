internal import Flows
internal import Synchronization

/// How the running followers stand, by their names.
final class FollowerStates: Sendable {
  struct State {
    /// A follower that has been behind this long without a step counts as stopped.
    static let patience: Duration = .seconds(30)

    /// The position that it has stored.
    var position: UInt64 = 0
    /// Whether it has compared its place with the chain since its start or last failure.
    var isConfirmed: Bool = false
    /// Since its last step.
    var failures: Int = 0
    /// Whether somebody waits for its next try.
    var isWanted: Bool = false
    var behindSince: ContinuousClock.Instant?

    mutating func note(_ report: Follower.Report) {
      switch report {
      case .goesBack: position = 0
      case .confirmed(let stored): (position, isConfirmed) = (stored, true)
      case .advanced(let next): self = State(position: next, isConfirmed: true)
      case .failed: (isConfirmed, isWanted, failures) = (false, false, failures + 1)
      }
    }

    func isStuck(at now: ContinuousClock.Instant) -> Bool {
      behindSince.map { now - $0 > Self.patience } ?? false
    }

    /// Whether it has the whole log, or is on its way there.
    func follows(_ logSize: UInt64, at now: ContinuousClock.Instant) -> Bool {
      isConfirmed && (position >= logSize || (failures == 0 && !isStuck(at: now)))
    }
  }

  private let states: Mutex<[String: State]> = Mutex([:])

  var all: [String: State] { states.withLock { $0 } }

  subscript(name: String) -> State { states.withLock { $0[name] ?? State() } }

  func begin(_ name: String) { states.withLock { $0[name] = State() } }

  func end(_ name: String) { states.withLock { $0[name] = nil } }

  /// Changes the state of a follower, if it runs.
  func update(_ name: String, _ change: (inout State) -> Void) {
    states.withLock { states in
      guard var state = states[name] else { return }
      change(&state)
      states[name] = state
    }
  }

  /// Starts the clock of each follower that is behind.
  /// - Parameter hurries: Also ends the pauses after failures.
  func note(logSize: UInt64, at now: ContinuousClock.Instant, hurries: Bool) {
    states.withLock { states in
      states = states.mapValues { state in
        var state = state
        if state.position < logSize { state.behindSince = state.behindSince ?? now }
        if hurries { state.isWanted = true }
        return state
      }
    }
  }
}
