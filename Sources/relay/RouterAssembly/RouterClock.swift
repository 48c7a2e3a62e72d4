internal import Clocks
internal import RouterCore

extension Router {
  /// Milliseconds since 1970, by the machine's clock.
  @Sendable public static func nowMs() -> UInt64 { RouterClock.now().wallMs }
}

/// The only place of the router that reads clocks.
enum RouterClock {
  @Sendable static func now() -> RouterMoment {
    RouterMoment(wallMs: ProgramClock.system.nowMs(), steadyMs: ProgramClock.system.steadyMs())
  }
}
