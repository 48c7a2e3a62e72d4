/// The pauses after failures in a row: twice as long each time, from 1 to 30 seconds.
package struct Backoff: Sendable {
  private var seconds: Int = 1

  package init() {}

  package mutating func nextSeconds() -> Int {
    defer { seconds = min(2 * seconds, 30) }
    return seconds
  }
}

/// Runs one round after the other until the task is cancelled, and pauses after a failure.
/// - Parameter failed: Reports the failure, or throws to give up.
package func keepRunning(
  _ round: () async throws -> Void, failed: (any Error, _ pauseSeconds: Int) throws -> Void
) async throws {
  var backoff = Backoff()
  while !Task.isCancelled {
    do {
      try await round()
      backoff = Backoff()
    } catch {
      guard !Task.isCancelled else { return }
      let pause = backoff.nextSeconds()
      try failed(error, pause)
      try? await Task.sleep(for: .seconds(pause))
    }
  }
}
