package import Documents
internal import Foundation

/// The wall clock, milliseconds since 1970.
package func nowMs() -> UInt64 { UInt64(Date().timeIntervalSince1970 * 1_000) }

/// The day in the time of the chain's people, UTC+8.
package func today() -> CalendarDate {
  CalendarDate(daysSince1970: Int((nowMs() / 1_000 + 8 * 3_600) / 86_400))
}

/// A time for people, in UTC: `2026-12-25T18:00:00Z`.
package func isoTime(_ milliseconds: UInt64) -> String {
  Date(timeIntervalSince1970: Double(milliseconds) / 1_000).ISO8601Format()
}
