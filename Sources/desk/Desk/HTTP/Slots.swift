internal import HTTPServer
internal import NetworkLayout
internal import Synchronization

/// Bounds how many do something at once. One operator gets a quarter, and the others wait briefly.
final class Slots: Sendable {
  private struct Waiter {
    let ticket: UInt64
    let name: String
    let turn: AsyncStream<Void>.Continuation
  }

  private struct State {
    var taken: [String] = []
    var waiting: [Waiter] = []
    var tickets: UInt64 = 0

    func held(by name: String) -> Int { taken.count { $0 == name } }

    /// The operator who holds the fewest slots is next, and of one operator the oldest request.
    mutating func admit(upTo count: Int) {
      while taken.count < count,
        let next = waiting.indices.min(by: {
          held(by: waiting[$0].name) < held(by: waiting[$1].name)
        }),
        held(by: waiting[next].name) < count / 4
      {
        let waiter = waiting.remove(at: next)
        taken.append(waiter.name)
        waiter.turn.finish()
      }
    }
  }

  /// Requests that wait, of which one operator has a quarter too.
  private static let waitingMax: Int = 512

  private let count: Int
  private let patience: Duration
  private let state: Mutex<State> = Mutex(State())

  /// - Parameter patience: How long a request waits for a slot.
  init(_ count: Int, patience: Duration = .seconds(20)) {
    (self.count, self.patience) = (count, patience)
  }

  /// - Throws: `Problem.busy` if too many wait, or no slot came in time.
  func use<Value>(by user: DeskOperator, _ work: () async throws -> Value) async throws -> Value {
    try await take(for: user.name)
    defer {
      state.withLock { state in
        _ = state.taken.firstIndex(of: user.name).map { state.taken.remove(at: $0) }
        state.admit(upTo: count)
      }
    }
    return try await work()
  }

  private func take(for name: String) async throws {
    let (turns, turn) = AsyncStream<Void>.makeStream()
    let ticket: UInt64? = try state.withLock { state in
      guard state.waiting.count < Self.waitingMax,
        state.waiting.count(where: { $0.name == name }) < Self.waitingMax / 4
      else { throw Problem.busy }
      state.tickets += 1
      state.waiting.append(Waiter(ticket: state.tickets, name: name, turn: turn))
      state.admit(upTo: count)
      return state.waiting.last?.ticket == state.tickets ? state.tickets : nil
    }
    guard let ticket else { return }
    let timer = Task { [patience] in
      try await Task.sleep(for: patience)
      turn.finish()
    }
    for await _ in turns {}
    timer.cancel()
    try state.withLock { state in
      guard let place = state.waiting.firstIndex(where: { $0.ticket == ticket }) else { return }
      state.waiting.remove(at: place)
      throw Problem.busy
    }
  }
}
