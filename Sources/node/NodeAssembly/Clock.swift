internal import Clocks
internal import Foundation
internal import NodeCore

/// The only place of the node that reads clocks.
enum Clock {
  @Sendable static func now() -> Moment {
    Moment(wallMs: ProgramClock.system.nowMs(), steadyMs: ProgramClock.system.steadyMs())
  }

  /// Linux's name for this boot of the machine; `nil` if it does not tell.
  static var boot: [UInt8]? {
    try? Array(String(contentsOfFile: "/proc/sys/kernel/random/boot_id", encoding: .utf8).utf8)
  }
}

extension Node {
  /// Milliseconds since 1970, by the machine's clock.
  @Sendable public static func nowMs() -> UInt64 { Clock.now().wallMs }
}
