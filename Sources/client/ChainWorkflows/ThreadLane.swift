internal import Foundation
internal import Synchronization

/// Threads for one sort of blocking work, so that it holds up no other sort.
///
/// On Linux, Dispatch's global queues share their few threads with Swift's tasks. A lane starts
/// threads of its own as it needs them, up to a limit, and keeps them. Further work waits its turn.
package final class ThreadLane: TaskExecutor {
  /// Work did not end in time. If it had begun, it goes on, and its result is dropped.
  package struct Overdue: Error, CustomStringConvertible {
    package let description: String
  }

  private struct State {
    var waiting: [(ticket: UInt64, work: @Sendable () -> Void)] = []
    var tickets: UInt64 = 0
    var threads: Int = 0
    var idleThreads: Int = 0
  }

  private let name: String
  private let threadsMax: Int
  private let state: Mutex<State> = Mutex(State())
  /// Held from finding no work until waiting for some, so that no signal is lost.
  private let wakeUp: NSCondition = NSCondition()

  /// - Parameter name: The name of the lane's threads; Linux keeps 15 bytes.
  package init(_ name: String, threads: Int) {
    self.name = name
    threadsMax = threads
  }

  /// Waits for the work to end, also if the task is cancelled.
  package func run<Value: Sendable>(_ work: @escaping @Sendable () -> Value) async -> Value {
    await withCheckedContinuation { continuation in
      add { continuation.resume(returning: work()) }
    }
  }

  /// Waits until the work ends, the time is over, or the task is cancelled. Work that has not
  /// begun by then never does.
  /// - Throws: `Overdue`, or what the work throws.
  package func run<Value: Sendable>(
    within time: Duration, _ work: @escaping @Sendable () throws -> Value
  ) async throws -> Value {
    let (outcomes, outcome) = AsyncStream<Result<Value, any Error>>.makeStream()
    let ticket = add { outcome.yield(Result(catching: work)) }
    let timer = Task { [name] in
      try await Task.sleep(for: time)
      outcome.yield(.failure(Overdue(description: "\(name) took more than \(time)")))
    }
    defer {
      timer.cancel()
      state.withLock { $0.waiting.removeAll { $0.ticket == ticket } }
    }
    for await first in outcomes { return try first.get() }
    throw CancellationError()
  }

  /// Limits only the wait for a thread, for work whose memory the caller has reserved. Once the
  /// work has begun, it is waited for.
  package func run<Value: Sendable>(
    beginningWithin time: Duration, _ work: @escaping @Sendable () throws -> Value
  ) async throws -> Value {
    let (outcomes, outcome) = AsyncStream<Result<Value, any Error>>.makeStream()
    let ticket = add { outcome.yield(Result(catching: work)) }
    let timer = Task { [name] in
      try? await Task.sleep(for: time)
      let hasBegun = state.withLock { state in
        defer { state.waiting.removeAll { $0.ticket == ticket } }
        return !state.waiting.contains { $0.ticket == ticket }
      }
      guard !hasBegun else { return }
      outcome.yield(.failure(Overdue(description: "\(name) had no thread for \(time)")))
    }
    defer { timer.cancel() }
    // A task of its own, which the caller's cancellation does not end.
    let waiting = Task { await outcomes.first { _ in true } }
    let first = await withTaskCancellationHandler {
      await waiting.value
    } onCancel: {
      timer.cancel()
    }
    guard let first else { throw CancellationError() }
    return try first.get()
  }

  package func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    add { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }

  @discardableResult
  private func add(_ work: @escaping @Sendable () -> Void) -> UInt64 {
    wakeUp.lock()
    defer { wakeUp.unlock() }
    return state.withLock { state in
      state.tickets += 1
      state.waiting.append((state.tickets, work))
      wakeUp.signal()
      if state.waiting.count > state.idleThreads, state.threads < threadsMax {
        state.threads += 1
        let thread = Thread { self.serve() }
        thread.name = name
        thread.start()
      }
      return state.tickets
    }
  }

  private func serve() {
    while true { nextWork()() }
  }

  private func nextWork() -> @Sendable () -> Void {
    wakeUp.lock()
    defer { wakeUp.unlock() }
    while true {
      let work: (@Sendable () -> Void)? = state.withLock { state in
        guard state.waiting.isEmpty else { return state.waiting.removeFirst().work }
        state.idleThreads += 1
        return nil
      }
      if let work { return work }
      wakeUp.wait()
      state.withLock { $0.idleThreads -= 1 }
    }
  }
}

// Threads belong to the process, so these lanes do too.
extension ThreadLane {
  package static let cores: Int = ProcessInfo.processInfo.activeProcessorCount

  /// Computes, or reads and writes large files.
  package static let general: ThreadLane = ThreadLane("general", threads: max(16, 2 * cores))
  /// Reads and seals the files of imports. Sixteen imports can each wait for a picture on every
  /// core; a desk lets one operator run eight.
  package static let imports: ThreadLane = ThreadLane("imports", threads: 16 * max(2, cores))
  /// Waits for the programs that read pictures and PDF files, each of which may take 1 GiB.
  package static let pictures: ThreadLane = ThreadLane("pictures", threads: max(4, cores))
}
