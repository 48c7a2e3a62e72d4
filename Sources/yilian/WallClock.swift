internal import Clocks
internal import Documents
internal import Workflows

/// The program's clock, which it hands to libraries: milliseconds since 1970.
@Sendable func nowMs() -> UInt64 { ProgramClock.system.nowMs() }

/// The day for the chain's people.
func today() -> CalendarDate { CalendarDate(atMs: nowMs()) }
