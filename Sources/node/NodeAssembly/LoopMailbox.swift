internal import NIOCore
internal import Synchronization

/// Messages from any thread to a machine that runs in steps on an event loop.
///
/// A step gets all messages that have arrived, or none if its timer is due. Messages from the
/// loop's own sockets wake no thread. Senders bound their messages, as for `Mailbox`.
final class LoopMailbox<Message: Sendable>: Sendable {
  /// Handles messages, and returns the milliseconds after which the next step is due at the latest.
  typealias Step = ([Message]) -> Int

  private struct State {
    var messages: [Message] = []
    var runner: NIOLoopBound<Runner>?
    /// Whether a step will look at the messages without being asked.
    var isAwake: Bool = true
    var isClosed: Bool = false
  }

  /// The part that belongs to the event loop.
  private final class Runner {
    let step: Step
    var timer: (deadline: NIODeadline, task: Scheduled<Void>)?

    init(_ step: @escaping Step) { self.step = step }
  }

  /// An event loop reads its sockets only when no task is due, so a busy machine pauses this often.
  private static var busyMax: TimeAmount { .milliseconds(10) }
  private static var pause: TimeAmount { .microseconds(100) }

  private let state: Mutex<State> = Mutex(State())

  /// Runs the first step. Call it once, on the event loop.
  func open(on loop: any EventLoop, step: @escaping Step) {
    let runner = NIOLoopBound(Runner(step), eventLoop: loop)
    state.withLock { if !$0.isClosed { $0.runner = runner } }
    run(busySince: .now())
  }

  func send(_ message: Message) {
    state.withLock { state in
      guard !state.isClosed else { return }
      state.messages.append(message)
      wake(&state)
    }
  }

  /// Drops the machine and all messages, later ones too. The event loop may then be shut down.
  func close() { state.withLock { $0 = State(isClosed: true) } }

  /// Called under the lock, so that no task reaches the loop after `close`.
  private func wake(_ state: inout State) {
    guard !state.isAwake else { return }
    state.isAwake = true
    state.runner?.eventLoop.execute { self.run(busySince: .now()) }
  }

  private func run(busySince: NIODeadline) {
    let (runner, messages) = state.withLock { ($0.runner, exchange(&$0.messages, with: [])) }
    guard let runner else { return }
    let waitMs = runner.value.step(messages)
    let (loop, now) = (runner.eventLoop, NIODeadline.now())
    state.withLock { state in
      guard !state.isClosed else { return }
      if state.messages.isEmpty {
        state.isAwake = false
        setTimer(of: runner, to: now + .milliseconds(Int64(waitMs)))
      } else if now - busySince < Self.busyMax {
        loop.execute { self.run(busySince: busySince) }
      } else {
        // The pause begins after the tasks that this step has queued.
        loop.execute { loop.scheduleTask(in: Self.pause) { self.run(busySince: .now()) } }
      }
    }
  }

  /// Keeps an earlier timer: most steps move the deadline, and a step too many costs less.
  private func setTimer(of runner: NIOLoopBound<Runner>, to deadline: NIODeadline) {
    if let timer = runner.value.timer, timer.deadline <= deadline { return }
    runner.value.timer?.task.cancel()
    let task = runner.eventLoop.scheduleTask(deadline: deadline) {
      runner.value.timer = nil
      self.state.withLock { self.wake(&$0) }
    }
    runner.value.timer = (deadline, task)
  }
}
