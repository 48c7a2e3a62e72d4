internal import BuiltinContracts
internal import Cryptography
package import LedgerModel
internal import LightVerifier

/// The number in a record's name, made from what the field calls the matter.
///
/// Names are seen by many and kept for ever. So a number with other characters than letters,
/// digits, `-`, `_` and `.`, or more than 50, or that may be a person's identity number, gives way
/// to its hash: the same everywhere.
/// - Source: docs/spec/25-records.md, rule J9.
public enum RecordNumber {
  /// - Parameter text: As the field writes it, such as a 结算ID.
  public static func of(_ text: String) -> String {
    guard Records.isNumber(text), !isIdentityNumber(text) else {
      return String(SuiteID.intl.suite.hash(Array(text.utf8).span).hex.prefix(32))
    }
    return text
  }

  /// The name under which the ledger has a record that people write as `PLACE:NUMBER`.
  ///
  /// A number that may be an identity number stays, because a program can record it as it is.
  /// `RemoteLedger.filed` tells which of its two names the ledger has.
  public static func name(writtenAs text: String) -> String {
    guard let (place, number) = parts(of: text), !Records.isNumber(number) else { return text }
    return "\(place):\(of(number))"
  }

  /// The name that an import gives a record, if that is not the name as it is written.
  package static func hashedName(of text: String) -> String? {
    guard let (place, number) = parts(of: text), of(number) != number else { return nil }
    return "\(place):\(of(number))"
  }

  private static func parts(of name: String) -> (place: String, number: String)? {
    let place = name.utf8.prefix { 0x30...0x39 ~= $0 }
    let rest = name.utf8.dropFirst(place.count)
    guard place.count == 6, rest.first == UInt8(ascii: ":"), rest.count > 1 else { return nil }
    return (
      String(decoding: place, as: UTF8.self), String(decoding: rest.dropFirst(), as: UTF8.self)
    )
  }

  /// Six digits of a place, a day of birth, three digits, and a check digit or X.
  private static func isIdentityNumber(_ text: String) -> Bool {
    guard text.utf8.count == 18 else { return false }
    let bytes = Array(text.utf8)
    let digits = bytes.prefix(17).compactMap { 0x30...0x39 ~= $0 ? Int($0 - 0x30) : nil }
    guard digits.count == 17, "0123456789Xx".utf8.contains(bytes[17]) else {
      return false
    }
    return 18...20 ~= digits[6] * 10 + digits[7] && 1...12 ~= digits[10] * 10 + digits[11]
  }
}

extension AssetID {
  /// The record that people write as `KIND/PLACE:NUMBER`, or any other asset by its name.
  package init?(writtenAs text: String) {
    let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
    guard parts.count == 2, BuiltinContracts.assets(in: parts[0])?.value is any Recorded.Type else {
      self.init(named: text)
      return
    }
    self.init(named: "\(parts[0])/\(RecordNumber.name(writtenAs: parts[1]))")
  }
}

extension RemoteLedger {
  /// The record itself, unless the ledger has it only under the hash of its number.
  package func filed(_ record: AssetID) async throws(LedgerClientFault) -> AssetID {
    guard let name = RecordNumber.hashedName(of: record.key), try await !shows(record) else {
      return record
    }
    let hashed = AssetID(namespace: record.namespace, key: name)
    return try await shows(hashed) ? hashed : record
  }

  /// The names of records that people write as `KIND/NAME`. Any other text stays as it is.
  package func names(writtenAs texts: [String]) async throws(LedgerClientFault) -> [String] {
    var names: [String] = []
    for text in texts {
      guard let asset = AssetID(writtenAs: text) else {
        names.append(text)
        continue
      }
      names.append("\(try await filed(asset))")
    }
    return names
  }

  /// Whether the asset is there, as far as the member may know.
  package func shows(_ asset: AssetID) async throws(LedgerClientFault) -> Bool {
    do { return try await value(of: asset).fact != nil } catch {
      guard error.isNotPermitted else { throw error }
      return false
    }
  }
}

extension String {
  /// A name as facts have it: not longer than the ledger takes.
  package var asFact: String {
    var text = self
    while text.utf8.count > Records.Limit.textBytes { text.removeLast() }
    return text
  }
}
