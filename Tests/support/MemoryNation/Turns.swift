import Clocks
import LedgerClient
import Synchronization

/// The one clock of all chains and programs of a nation.
final class SharedTime: Sendable {
  /// 10 October 2025.
  static let startMs: UInt64 = 1_760_061_600_000

  private let ms: Atomic<UInt64>

  init(daysLater: UInt64 = 0) { ms = Atomic(Self.startMs + daysLater * 86_400_000) }

  var nowMs: UInt64 { ms.load(ordering: .relaxed) }

  @discardableResult
  func pass(ms more: UInt64) -> UInt64 { ms.add(more, ordering: .relaxed).newValue }

  /// The clock of a program. Its sleep hands over the turn.
  var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.nowMs = { self.nowMs }
    clock.steadyMs = clock.nowMs
    clock.sleep = { time in
      let ms = UInt64(time / .milliseconds(1))
      guard let stops = Coroutine.stops else {
        _ = self.pass(ms: ms)
        return
      }
      try Task.checkCancellation()
      try await withCheckedThrowingContinuation {
        stops.yield((.notBefore(ms: self.nowMs + ms), $0))
      }
    }
    return clock
  }
}

/// A follower, a lane, a carrier or a person. One worker has its turn at a time.
final class Worker {
  let name: String
  /// While it is held, all others overtake it.
  var isHeld = false
  private let chains: [MemoryChain]
  private let step: () async throws -> StepResult
  private var coroutine: Coroutine?
  private(set) var notBeforeMs: UInt64 = 0
  /// The revision of its chains at which it found nothing to do.
  private var idleAt: Int?

  /// - Parameter chains: A change of one may give it work.
  init(_ name: String, on chains: [MemoryChain], step: @escaping () async throws -> StepResult) {
    self.name = name
    self.chains = chains
    self.step = step
  }

  /// A part of a program, which may sleep in the middle of a step.
  convenience init(
    _ name: String, on chain: MemoryChain, sleeping step: @escaping @Sendable () async -> StepResult
  ) {
    let coroutine = Coroutine(step)
    self.init(name, on: [chain], step: coroutine.resume)
    self.coroutine = coroutine
  }

  var isIdle: Bool { isHeld || idleAt == revision }

  func wake() { idleAt = nil }

  func takeTurn() async throws {
    let before = revision
    idleAt = nil
    switch try await step() {
    case .worked: break
    case .idle: idleAt = before
    case .notBefore(let ms): notBeforeMs = ms
    }
  }

  /// Cancels a step that sleeps.
  func end() async { await coroutine?.cancel() }

  private var revision: Int { chains[0].revision + (chains.count > 1 ? chains[1].revision : 0) }
}

/// Runs steps in a task of their own, but only while the caller waits.
private final class Coroutine {
  typealias Stop = (result: StepResult, sleeper: CheckedContinuation<Void, any Error>?)

  @TaskLocal static var stops: AsyncStream<Stop>.Continuation?

  private let step: @Sendable () async -> StepResult
  private let channel = AsyncStream<Stop>.makeStream()
  private var task: Task<Void, Never>?
  private var sleeper: CheckedContinuation<Void, any Error>?

  init(_ step: @escaping @Sendable () async -> StepResult) { self.step = step }

  deinit {
    task?.cancel()
    sleeper?.resume(throwing: CancellationError())
  }

  /// Runs until the step ends or sleeps.
  func resume() async -> StepResult {
    if let sleeper {
      sleeper.resume()
    } else {
      task = Task { [step, stops = channel.continuation] in
        stops.yield((await Coroutine.$stops.withValue(stops) { await step() }, nil))
      }
    }
    let stop = await channel.stream.first { _ in true }
    sleeper = stop?.sleeper
    return stop?.result ?? .idle
  }

  func cancel() async {
    task?.cancel()
    sleeper.take()?.resume(throwing: CancellationError())
    await task?.value
  }
}
