internal import Documents
internal import Foundation
internal import Workflows

/// The program's clock, which it hands to libraries: milliseconds since 1970.
@Sendable func nowMs() -> UInt64 { UInt64(Date().timeIntervalSince1970 * 1_000) }

/// The day for the chain's people.
func today() -> CalendarDate { CalendarDate(atMs: nowMs()) }
