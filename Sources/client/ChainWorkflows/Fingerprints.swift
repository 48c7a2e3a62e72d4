internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient

// Digests and encodings by which two parties compare what they have.
extension Digest {
  /// SM3 of lines that each end with a line feed. It is the same on chains of every suite.
  package init(ofLines lines: [String]) {
    let bytes = Array(lines.map { $0 + "\n" }.joined().utf8)
    self = SuiteID.sm.suite.hash(bytes.span)
  }
}

extension Encodable {
  /// The value as JSON with sorted keys, so that equal values give the same bytes.
  package func sortedJSON() throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array(try encoder.encode(self))
  }
}
