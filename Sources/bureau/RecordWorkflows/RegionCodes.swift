internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wording

// A region code (GB/T 2260) has two digits each for the province, the city and the county.

extension String {
  /// The region code in an institution's national code: a letter and eleven digits.
  package var regionInCode: String? {
    wholeMatch(of: /[A-Za-z]([0-9]{6})[0-9]{5}/).map { String($0.1) }
  }

  /// The level of the region code at the start: 1 for a province, 3 for a county.
  package var regionDepth: Int {
    (0..<3).last { dropFirst(2 * $0).prefix(2) != "00" }.map { $0 + 1 } ?? 0
  }

  /// Whether the region whose code begins this text contains another region.
  package func regionContains(_ other: String) -> Bool { other.hasPrefix(prefix(2 * regionDepth)) }
}
