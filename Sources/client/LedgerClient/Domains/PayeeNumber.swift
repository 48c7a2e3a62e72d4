internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel

/// The number of a standing payee's entry and of its archives: `payee-` and 24 hexadecimal digits.
///
/// - Source: docs/spec/29-accounts.md, rule A13.
package enum PayeeNumber {
  private static let prefix: String = "payee-"
  private static let byteCount: Int = 12

  /// Nobody can take it beforehand, and it tells nothing of its owner.
  package static func new() -> String { prefix + randomBytes(byteCount).hex }

  package static func matches(_ number: String) -> Bool {
    number.hasPrefix(prefix)
      && [UInt8](hex: String(number.dropFirst(prefix.count)))?.count == byteCount
  }
}

extension AssetID {
  /// Whether no sharing rule releases it: a rule for archives is not meant for bank accounts.
  var staysOnChain: Bool {
    namespace == ArchiveContract.name
      && PayeeNumber.matches(String(key.drop { $0 != ":" }.dropFirst()))
  }
}
