internal import Foundation
internal import Glibc

/// Time as a program hands it to its libraries. A test hands in a clock that it sets itself.
package struct ProgramClock: Sendable {
  /// The time of day, in milliseconds since 1970. It can be set back.
  package var nowMs: @Sendable () -> UInt64 = { UInt64(Date().timeIntervalSince1970 * 1_000) }
  /// Milliseconds since the boot, which only ever rise, for deadlines.
  package var steadyMs: @Sendable () -> UInt64 = {
    var time = timespec()
    unsafe clock_gettime(CLOCK_BOOTTIME, &time)
    return UInt64(time.tv_sec) * 1_000 + UInt64(time.tv_nsec) / 1_000_000
  }
  package var sleep: @Sendable (Duration) async throws -> Void = { try await Task.sleep(for: $0) }

  /// The machine's clock.
  package static let system = ProgramClock()

  /// The time so many seconds from now. An overflow gives `.max`, which chains refuse as too late.
  package func timeMs(inSeconds seconds: UInt64) -> UInt64 {
    UInt64(clamping: UInt128(nowMs()) + UInt128(seconds) * 1_000)
  }

  /// Repeats an attempt, with pauses, until it has a result.
  /// - Returns: `nil` if the time is over first.
  package func poll<Value>(
    seconds: UInt64, every pause: Duration, _ attempt: () async throws -> Value?
  ) async throws -> Value? {
    let start = steadyMs()
    while true {
      if let value = try await attempt() { return value }
      guard (steadyMs() - start) / 1_000 < seconds else { return nil }
      try await sleep(pause)
    }
  }
}
