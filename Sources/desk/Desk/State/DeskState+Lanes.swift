internal import Projection
internal import Synchronization
internal import Workflows

// Calls from the cooperative pool. Reads have their own threads, so they go on while writes wait.
// Each call has a task of its own: finished work is stored also if its follower has been cancelled.
extension DeskState {
  private static let readers: ThreadLane = ThreadLane("state-reading", threads: 8)
  private static let writers: ThreadLane = ThreadLane("state-writing", threads: 8)
  private static let readingTime: Duration = .seconds(20)
  /// A write that has waited so long for a thread does not begin.
  private static let queueTime: Duration = .seconds(10)
  /// A write ends sooner by its own bounds, unless a disk hangs.
  private static let writingTime: Duration = .seconds(60)

  func read<Value: Sendable>(_ body: @escaping @Sendable (StateRows) throws -> Value) async throws
    -> Value
  {
    try await Self.reading { [store] in try store.read(body) }
  }

  @discardableResult
  func write<Value: Sendable>(_ body: @escaping @Sendable (StateRows) throws -> Value) async throws
    -> Value
  {
    try await Self.run { [store] in try store.write(body) }
  }

  /// Runs work that changes rights, and notes that change, also if its outcome is unknown.
  func changingRights<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws
    -> Value
  {
    // Apart from the work, so that its time cannot turn a committed change into a failure.
    func note() async { await Self.writers.run { self.noteChangeOfRights() } }
    do {
      let value = try await Self.run(work)
      await note()
      return value
    } catch ProjectionFault.outcomeUnknown {
      await note()
      throw ProjectionFault.outcomeUnknown
    }
  }

  static func reading<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws
    -> Value
  {
    do {
      return try await Task { try await readers.run(within: readingTime, work) }.value
    } catch is ThreadLane.Overdue {
      throw ProjectionFault.silent
    }
  }

  /// Runs work that writes.
  /// - Throws: `ProjectionFault.outcomeUnknown` if the work has begun, and has not ended in time.
  static func run<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws
    -> Value
  {
    let latest = ContinuousClock.now + queueTime
    return try await Task {
      let hasBegun = Mutex(false)
      do {
        return try await writers.run(within: writingTime) {
          guard .now < latest else { throw ProjectionFault.silent }
          hasBegun.withLock { $0 = true }
          return try work()
        }
      } catch is ThreadLane.Overdue {
        throw hasBegun.withLock { $0 } ? ProjectionFault.outcomeUnknown : ProjectionFault.silent
      }
    }.value
  }
}
