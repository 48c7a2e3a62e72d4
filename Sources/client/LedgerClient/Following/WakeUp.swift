internal import Synchronization

/// Lets tasks sleep until a condition holds that others change.
package final class WakeUp: Sendable {
  private struct State {
    var nextID: UInt64 = 0
    var sleepers: [UInt64: AsyncStream<Void>.Continuation] = [:]
  }

  private let state: Mutex<State> = Mutex(State())

  package init() {}

  /// Has all sleepers test their conditions. Call it after the change.
  package func wake() {
    for sleeper in state.withLock({ Array($0.sleepers.values) }) { sleeper.yield() }
  }

  /// Returns when the condition holds, the time is over, or the task is cancelled.
  package func sleep(atMost time: Duration? = nil, until condition: () -> Bool) async {
    let (calls, sleeper) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    let id = state.withLock { state in
      state.nextID += 1
      state.sleepers[state.nextID] = sleeper
      return state.nextID
    }
    defer { state.withLock { $0.sleepers[id] = nil } }
    guard !condition() else { return }
    let timer = time.map { time in
      Task {
        try? await Task.sleep(for: time)
        sleeper.finish()
      }
    }
    defer { timer?.cancel() }
    for await _ in calls where condition() { return }
  }
}
