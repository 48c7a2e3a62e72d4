internal import Foundation

/// The rules under which test chains start, unless a test names its own.
package enum TestRules {
  /// A constant, so that this module does not depend on the contracts. `RuleChangeTests` checks it.
  package static let newest: UInt32 = 5

  /// `YILIAN_TEST_RULES`, else the newest version.
  package static let current: UInt32 =
    choice("YILIAN_TEST_RULES", among: all.map(String.init)).flatMap { UInt32($0) } ?? newest

  /// `current`, in the type of a chain's settings.
  package static var version: UInt64 { UInt64(current) }

  /// Every version, the oldest first.
  package static let all: [UInt64] = Array(1...UInt64(newest))

  /// Whether `YILIAN_TEST_SAFEGUARDS=all` turns on every safeguard that a chain's version has.
  package static let hasSafeguards: Bool =
    choice("YILIAN_TEST_SAFEGUARDS", among: ["all", "none"]) == "all"

  /// The version for a test of something that the rules have from version `first` on.
  package static func atLeast(_ first: UInt64) -> UInt64 { max(first, version) }

  /// The condition for a test that uses only `atLeast(first)`. A run under older rules would repeat
  /// the run under `first`.
  package static func reach(_ first: UInt64) -> Bool { version >= first }

  /// The condition for a test that chooses its versions itself, so that it runs once.
  package static var isNewest: Bool { current == newest }

  private static func choice(_ variable: String, among values: [String]) -> String? {
    guard let value = ProcessInfo.processInfo.environment[variable] else { return nil }
    guard values.contains(value) else {
      let message = "\(variable) is '\(value)': use \(values.joined(separator: " or "))\n"
      FileHandle.standardError.write(Data(message.utf8))
      _exit(2)
    }
    return value
  }
}
