package import Documents
internal import Foundation

extension CalendarDate {
  /// The day of a time for the chain's people, in UTC+8.
  package init(atMs milliseconds: UInt64) {
    self.init(daysSince1970: Int((milliseconds / 1_000 + 8 * 3_600) / 86_400))
  }
}

/// A time for people, in UTC: `2026-12-25T18:00:00Z`.
package func isoTime(_ milliseconds: UInt64) -> String {
  Date(timeIntervalSince1970: Double(milliseconds) / 1_000).ISO8601Format()
}
