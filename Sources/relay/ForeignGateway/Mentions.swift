internal import Cryptography
internal import Foundation

/// Finds the numbers in a record that cannot be read: cut off, oversized, or of another form than
/// its mapping expects. One of them may be the invoice that the record reverses or reports on.
enum Mentions {
  private static let countMax: Int = 256
  private static let digitsMax: Int = 32
  /// An invoice's number has so many digits.
  private static let usualDigits: Int = 10
  /// A word from this length on may encode a file.
  private static let encodedBytes: Int = 48

  /// The distinct runs of digits, also inside base64 and hexadecimal. If there are too many, those
  /// stay that look most like an invoice's number.
  static func numbers(in clues: [[UInt8]]) -> [String] {
    var found: Set<String> = []
    for clue in clues { collect(in: clue, decodings: 2, into: &found) }
    func rank(_ number: String) -> (Int, String) { (abs(number.utf8.count - usualDigits), number) }
    return Array(found.sorted { rank($0) < rank($1) }.prefix(countMax))
  }

  /// Whether the number of a name `CODE:NUMBER` is mentioned, alone or joined to its code.
  static func names(_ name: String, in isMentioned: (String) -> Bool) -> Bool {
    let number = name.split(separator: ":").last ?? ""
    return isMentioned(name.replacing(":", with: ""))
      || digits(in: Array(number.utf8)[...]).allSatisfy(isMentioned)
  }

  private static func collect(in bytes: [UInt8], decodings: Int, into found: inout Set<String>) {
    // UTF-16 has a zero beside each digit.
    let text = bytes.filter { $0 != 0 }
    for word in unwrapped(text).split(whereSeparator: { !isBase64($0) })
    where word.count >= encodedBytes && decodings > 0 {
      collect(in: decoded(word), decodings: decodings - 1, into: &found)
    }
    found.formUnion(digits(in: text[...]))
  }

  private static func digits(in bytes: ArraySlice<UInt8>) -> [String] {
    bytes.split { !isDigit($0) }.filter { $0.count <= digitsMax }
      .map { String(decoding: $0, as: UTF8.self) }
  }

  /// Without line ends, also those that JSON escapes, and without its other backslashes.
  private static func unwrapped(_ text: [UInt8]) -> [UInt8] {
    var (kept, isEscaped) = ([UInt8](), false)
    for byte in text {
      let isEnd = byte == 0x0a || byte == 0x0d || isEscaped && (byte == 0x6e || byte == 0x72)
      isEscaped = byte == 0x5c
      if !isEnd, !isEscaped { kept.append(byte) }
    }
    return kept
  }

  /// A word that is cut off gives its whole bytes.
  private static func decoded(_ word: ArraySlice<UInt8>) -> [UInt8] {
    let even = word.dropFirst(word.starts(with: "0x".utf8) ? 2 : 0).dropLast(word.count % 2)
    if let bytes = [UInt8](hex: String(decoding: even, as: UTF8.self)) { return bytes }
    let plain = word.map { $0 == 0x2d ? 0x2b : $0 == 0x5f ? 0x2f : $0 }
    let padded = plain + repeatElement(UInt8(ascii: "A"), count: -word.count & 3)
    return Array(Data(base64Encoded: Data(padded)) ?? Data()).dropLast(-word.count & 3)
  }

  private static func isDigit(_ byte: UInt8) -> Bool { 0x30...0x39 ~= byte }

  /// Also of its variant for URLs, with `-` and `_` in place of `+` and `/`.
  private static func isBase64(_ byte: UInt8) -> Bool {
    isDigit(byte) || 0x61...0x7a ~= byte | 0x20 || "+/-_".utf8.contains(byte)
  }
}
