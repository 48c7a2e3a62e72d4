internal import HTTPServer
internal import NetworkLayout
internal import Synchronization

/// Bounds how many do something at once. One operator gets a quarter, and the others wait briefly.
final class Slots: Sendable {
  /// Room for requests of similar weight, so that heavy ones hold up no light ones.
  struct Lane {
    /// A request counts with at least and at most this weight.
    let weights: ClosedRange<Int>
    let total: Int
  }

  private struct Request {
    let ticket: UInt64
    let name: String
    let lane: Int
    let weight: Int
    let turn: AsyncStream<Void>.Continuation
  }

  private struct State {
    var taken: [Request] = []
    var waiting: [Request] = []
    var tickets: UInt64 = 0

    /// The operator who holds the least is next, and of one operator the oldest request.
    mutating func admit(to lane: Int, upTo total: Int) {
      var held = Dictionary(
        taken.filter { $0.lane == lane }.map { ($0.name, $0.weight) }, uniquingKeysWith: +)
      while let next = waiting.filter({ $0.lane == lane })
        .min(by: { held[$0.name, default: 0] < held[$1.name, default: 0] })
      {
        guard held.values.reduce(next.weight, +) <= total,
          held[next.name].map({ $0 + next.weight <= total / 4 }) ?? true
        else { return }
        held[next.name, default: 0] += next.weight
        waiting.removeAll { $0.ticket == next.ticket }
        taken.append(next)
        next.turn.finish()
      }
    }
  }

  /// Requests that wait, of which one operator has a quarter too.
  private static let waitingMax: Int = 512

  private let lanes: [Lane]
  private let patience: Duration
  private let state: Mutex<State> = Mutex(State())

  /// - Parameter patience: How long a request waits for a slot.
  convenience init(_ count: Int, patience: Duration = .seconds(20)) {
    self.init([Lane(weights: 1...1, total: count)], patience: patience)
  }

  /// - Parameter lanes: At least one, the lightest first.
  init(_ lanes: [Lane], patience: Duration = .seconds(20)) {
    (self.lanes, self.patience) = (lanes, patience)
  }

  /// - Throws: `Problem.busy` if too many wait, or no slot came in time.
  func use<Value>(by user: DeskOperator, weight: Int = 1, _ work: () async throws -> Value)
    async throws -> Value
  {
    let lane = lanes.firstIndex { weight <= $0.weights.upperBound } ?? lanes.count - 1
    let (weights, total) = (lanes[lane].weights, lanes[lane].total)
    let (turns, turn) = AsyncStream<Void>.makeStream()
    let ticket: UInt64 = try state.withLock { state in
      guard state.waiting.count < Self.waitingMax,
        state.waiting.count(where: { $0.name == user.name }) < Self.waitingMax / 4
      else { throw Problem.busy }
      state.tickets += 1
      state.waiting.append(
        Request(
          ticket: state.tickets, name: user.name, lane: lane,
          weight: min(max(weight, weights.lowerBound), weights.upperBound), turn: turn))
      state.admit(to: lane, upTo: total)
      return state.tickets
    }
    defer {
      state.withLock { state in
        state.waiting.removeAll { $0.ticket == ticket }
        state.taken.removeAll { $0.ticket == ticket }
        state.admit(to: lane, upTo: total)
      }
    }
    if !isAdmitted(ticket) {
      let timer = Task { [patience] in
        try await Task.sleep(for: patience)
        turn.finish()
      }
      for await _ in turns {}
      timer.cancel()
      guard isAdmitted(ticket) else { throw Problem.busy }
    }
    return try await work()
  }

  private func isAdmitted(_ ticket: UInt64) -> Bool {
    state.withLock { $0.taken.contains { $0.ticket == ticket } }
  }
}
