internal import Foundation
package import Wording

/// A time for people, in UTC: `2026-12-25T18:00:00Z`.
package func isoTime(_ milliseconds: UInt64) -> String {
  Date(timeIntervalSince1970: Double(milliseconds) / 1_000).ISO8601Format()
}

/// A duration for people, in its largest fitting unit.
package struct Age {
  private let ms: UInt64

  package init(_ ms: UInt64) { self.ms = ms }

  package var words: Words {
    let seconds = ms / 1_000
    return switch seconds {
    case 0..<120: "\(seconds) s"
    case 120..<7_200: "\(seconds / 60) min"
    case 7_200..<172_800: "\(seconds / 3_600) h"
    default: "\(seconds / 86_400) days"
    }
  }
}
