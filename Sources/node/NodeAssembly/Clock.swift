internal import Clocks
internal import NodeCore

/// The only place of the node that reads clocks.
enum Clock {
  @Sendable static func now() -> Moment {
    Moment(wallMs: ProgramClock.system.nowMs(), steadyMs: ProgramClock.system.steadyMs())
  }
}

extension Node {
  /// Milliseconds since 1970, by the machine's clock.
  @Sendable public static func nowMs() -> UInt64 { Clock.now().wallMs }
}
