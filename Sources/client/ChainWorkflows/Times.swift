internal import Foundation

/// A time for people, in UTC: `2026-12-25T18:00:00Z`.
package func isoTime(_ milliseconds: UInt64) -> String {
  Date(timeIntervalSince1970: Double(milliseconds) / 1_000).ISO8601Format()
}
