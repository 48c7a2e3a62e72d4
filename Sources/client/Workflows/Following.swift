package import Foundation
internal import NetworkLayout

/// A file that says where to resume reading a chain's log. Its calls block.
package struct LogCursor: Sendable {
  private let file: URL

  package init(file: URL) { self.file = file }

  /// The position; 0 without a readable file, since followers can repeat their work.
  package func read() -> UInt64 {
    UInt64(String(decoding: (try? Files.read(file)) ?? [], as: UTF8.self)) ?? 0
  }

  package func write(_ position: UInt64) throws {
    try Files.write(Array("\(position)".utf8), to: file)
  }
}

/// Runs one round after the other until the task is cancelled. After a failure it pauses, twice as
/// long each time, from 1 to 30 seconds.
/// - Parameter failed: Reports the failure, or throws to give up.
package func keepRunning(
  _ round: () async throws -> Void, failed: (any Error, _ pauseSeconds: Int) throws -> Void
) async throws {
  let pauses = 1...30
  var pause = pauses.lowerBound
  while !Task.isCancelled {
    do {
      try await round()
      pause = pauses.lowerBound
    } catch {
      guard !Task.isCancelled else { return }
      try failed(error, pause)
      try? await Task.sleep(for: .seconds(pause))
      pause = min(2 * pause, pauses.upperBound)
    }
  }
}
