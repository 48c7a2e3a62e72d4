/// Counts and sums by month, which are kept as their entries arrive.
/// - Source: docs/spec/32-projections.md, rule PR10.
package enum Tally {
  /// How many groups an entry can be in.
  package static let groupsMax: Int = 4

  /// One thing that is counted, such as a payment.
  package struct Entry: Hashable, Sendable {
    /// The record that it comes from. All entries of a record are replaced together.
    package var record: String
    /// Tells the entries of a record apart.
    package var name: String
    /// The sums that it belongs to.
    package var measure: String
    /// The organisation for which it counts.
    package var unit: String
    /// As yyyymmdd; 0 for an entry that belongs to no month.
    package var day: Int64
    package var timeMs: Int64
    package var fen: Int64
    package var seconds: Int64
    /// Its value in each grouping, or none at all.
    package var groups: [String]

    package init(
      record: String, name: String, measure: String, unit: String, day: Int64, timeMs: Int64,
      fen: Int64, seconds: Int64, groups: [String] = []
    ) {
      (self.record, self.name, self.measure, self.unit) = (record, name, measure, unit)
      (self.day, self.timeMs, self.fen, self.seconds) = (day, timeMs, fen, seconds)
      self.groups = groups
    }
  }

  /// The entries that a question is about.
  package struct Scope: Sendable {
    package var measures: [String]
    /// `nil` for all units.
    package var unit: String?
    /// As yyyymm.
    package var month: Int64

    package init(_ measures: [String], unit: String?, month: Int64) {
      (self.measures, self.unit, self.month) = (measures, unit, month)
    }
  }

  /// The property by which sums are told apart.
  package enum Split: Hashable, Sendable {
    case measure, day
    case group(Int)

    var stored: Int {
      switch self {
      case .measure: -2
      case .day: -1
      case .group(let index): index
      }
    }
  }

  /// The sums of the entries that have one value.
  package struct Sum: Hashable, Sendable {
    package let value: String
    package let count: Int64
    package let fen: Int64
    package let seconds: Int64
  }
}
