internal import Waiting

/// The log lines that wait for their writer. Whoever logs never waits, so a reader that has stopped
/// holds up no program.
package final class LogQueue: Sendable {
  /// That of the process. It stays empty in a program that writes no log.
  package static let shared: LogQueue = LogQueue()

  /// Lines that were taken together, and the count of those that had no room after them.
  package struct Portion: Sendable {
    package var lines: [String] = []
    package var droppedCount: Int = 0
  }

  private struct State {
    var waiting: Portion = Portion()
    var isWriting: Bool = false
    var isWritingAudit: Bool = false
    var isFailing: Bool = false
    var ordinaryBytes: Int = 0
    var auditBytes: Int = 0
    var droppedCount: UInt64 = 0
  }

  /// Requests that were let in may add so many times the room for audit lines.
  private static let auditReserve: Int = 16

  private let roomBytes: Int
  private let state: Monitor<State> = Monitor(State())
  /// Wakes who waits for the writer: a monitor has one waiter.
  private let written: Monitor<Void> = Monitor(())

  /// - Parameter roomBytes: For ordinary lines; audit lines have as much.
  package init(roomBytes: Int = 1 << 20) {
    self.roomBytes = roomBytes
  }

  /// Whether the audit lines of one more request can be queued.
  package var hasRoomForAudit: Bool { read { !$0.isFailing && $0.auditBytes < roomBytes } }

  /// Whether audit lines are not written yet.
  package var holdsAudit: Bool { read { $0.auditBytes > 0 || $0.isWritingAudit } }

  /// The writer tells that the log refuses a line, or takes it again.
  package func note(isFailing: Bool) { state.change { $0.isFailing = isFailing } }

  /// The lines that were dropped since the start.
  package var droppedCount: UInt64 { read(\.droppedCount) }

  package func add(_ line: String, isAudit: Bool) {
    state.change { state in
      let hasRoom =
        isAudit
        ? state.auditBytes < Self.auditReserve * roomBytes : state.ordinaryBytes < roomBytes
      guard hasRoom else {
        state.waiting.droppedCount += 1
        state.droppedCount += 1
        return
      }
      if isAudit { state.auditBytes += line.utf8.count }
      if !isAudit { state.ordinaryBytes += line.utf8.count }
      state.waiting.lines.append(line)
    }
  }

  /// Waits for lines, and has them written. For one thread, which `write` may block.
  package func writeNext(_ write: (Portion) -> Void) {
    let hasLines: (State) -> Bool = { !$0.waiting.lines.isEmpty }
    let portion = state.wait(upToMs: 3_600_000, until: hasLines) { state in
      let portion = state.waiting
      state = State(
        isWriting: true, isWritingAudit: state.auditBytes > 0, droppedCount: state.droppedCount)
      return portion
    }
    write(portion)
    state.change { state in
      state.isWriting = false
      state.isWritingAudit = false
    }
    written.change { _ in }
  }

  /// Waits until all is written, but not for a reader that has stopped.
  package func drain(withinMs milliseconds: Int) {
    func isDrained(_: Void) -> Bool { read { $0.waiting.lines.isEmpty && !$0.isWriting } }
    written.wait(upToMs: milliseconds, until: isDrained) { _ in }
  }

  private func read<Value>(_ body: (State) -> Value) -> Value {
    let always: (State) -> Bool = { _ in true }
    return state.wait(upToMs: 0, until: always) { body($0) }
  }
}
