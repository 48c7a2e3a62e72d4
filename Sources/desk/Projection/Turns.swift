import Synchronization
internal import Waiting

/// Admits a few threads at a time, in the order of their arrival. With a plain semaphore, a thread
/// that comes back at once could keep the others out.
final class Turns: Sendable {
  private let state: Mutex<(free: Int, waiting: [Monitor<Bool>])>

  init(_ count: Int) { state = Mutex((count, [])) }

  /// Blocks until it is the caller's turn, which the caller must `end`.
  /// - Throws: `silent` at the deadline.
  func begin(until deadline: ContinuousClock.Instant) throws(ProjectionFault) {
    let call = Monitor(false)
    let isFree = state.withLock { state in
      guard state.free > 0 else {
        state.waiting.append(call)
        return false
      }
      state.free -= 1
      return true
    }
    if isFree { return }
    call.wait(upToMs: (deadline - .now).milliseconds, until: \.self) { _ in }
    try state.withLock { state throws(ProjectionFault) in
      guard let index = state.waiting.firstIndex(where: { $0 === call }) else { return }
      state.waiting.remove(at: index)
      throw .silent
    }
  }

  func end() {
    state.withLock { state in
      if state.waiting.isEmpty {
        state.free += 1
      } else {
        state.waiting.removeFirst().change { $0 = true }
      }
    }
  }
}

extension Duration {
  /// At least 1, because PostgreSQL takes 0 for "no limit".
  var milliseconds: Int { max(1, Int(self / .milliseconds(1))) }
}
