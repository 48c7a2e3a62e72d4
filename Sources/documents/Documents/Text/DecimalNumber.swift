/// A decimal number as documents write amounts, quantities and prices, exact to a millionth.
public struct DecimalNumber: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// Most digits before the point.
  public static let digitsMax = 15

  /// Zero.
  public static let zero = DecimalNumber(millionths: 0)

  private static let decimals = 6
  private static let one: Int128 = 1_000_000

  /// The number times a million.
  public let millionths: Int128

  /// Takes a number of millionths.
  public init(millionths: Int128) {
    self.millionths = millionths
  }

  /// Takes an amount in yuan.
  public init(_ amount: Fen) {
    millionths = Int128(amount.rawValue) * (Self.one / 100)
  }

  /// Reads a number as programs and people write it.
  ///
  /// - `156.4`, `-0.00`, `57.8000`, `.5`, `5.` and `+3`;
  /// - `1.23456789E7` and `156.39999999999998`, which programs make of binary fractions: what is
  ///   less than half a millionth is dropped;
  /// - ` 1,234.50 `, `¥12`, `12元`, `－１２．５`: groups of three digits, marks of money, wide digits;
  /// - `(88.00)` and `88.00-`, which mean less than nothing;
  /// - `壹佰伍拾陆元肆角整`: amounts as people write them on forms.
  /// - Returns: `nil` for anything else, such as `1,23`, `1 0`, `1.234,50` or more than `digitsMax`
  ///   digits before the point.
  public init?(_ text: String) {
    let written = Self.withoutMarks(text)
    var digits = Digits()
    guard digits.read(written.utf8) else {
      guard let fen = ChineseNumerals.fen(text.withoutSpaceAround) else { return nil }
      millionths = fen * (Self.one / 100)
      return
    }
    guard let value = digits.millionths else { return nil }
    millionths = value
  }

  /// Whether a text is written as the standards ask: digits with at most four decimals.
  static func isPlain(_ text: String) -> Bool {
    let digits = text.utf8.drop { $0 == UInt8(ascii: "-") }
    let whole = digits.prefix { $0.isDigit }
    guard text.utf8.count - digits.count <= 1, !whole.isEmpty else { return false }
    let rest = digits.dropFirst(whole.count)
    return rest.isEmpty
      || rest.first == UInt8(ascii: ".") && 2...5 ~= rest.count
        && rest.dropFirst().allSatisfy { $0.isDigit }
  }

  /// The amount in fen, or `nil` where a part of a fen would be lost.
  public var fen: Fen? {
    let (fen, rest) = millionths.quotientAndRemainder(dividingBy: Self.one / 100)
    return rest == 0 ? Int64(exactly: fen).map { Fen(rawValue: $0) } : nil
  }

  /// The nearest number of whole fen; a half goes away from zero.
  public var nearestFen: Fen? {
    let half = Self.one / 200
    let (fen, _) = (millionths + (millionths < 0 ? -half : half))
      .quotientAndRemainder(dividingBy: Self.one / 100)
    return Int64(exactly: fen).map { Fen(rawValue: $0) }
  }

  /// The shortest text, such as `-0.499` or `2`.
  public var description: String {
    let (whole, part) = millionths.magnitude.quotientAndRemainder(dividingBy: UInt128(Self.one))
    let sign = millionths < 0 ? "-" : ""
    guard part > 0 else { return "\(sign)\(whole)" }
    let digits = String(part)
    let zeros = String(repeating: "0", count: Self.decimals - digits.count)
    let end = digits.lastIndex { $0 != "0" } ?? digits.startIndex
    return "\(sign)\(whole).\(zeros)\(digits[...end])"
  }

  /// The text of an amount of money: at least two decimals, such as `86.40` or `2.495`.
  public var yuan: String {
    let text = description
    guard let point = text.firstIndex(of: ".") else { return text + ".00" }
    return text[point...].count == 2 ? text + "0" : text
  }

  /// The product, to the nearest millionth; `nil` where it is beyond any amount.
  static func * (left: DecimalNumber, right: DecimalNumber) -> DecimalNumber? {
    let (product, overflows) = left.millionths.multipliedReportingOverflow(by: right.millionths)
    guard !overflows else { return nil }
    let (whole, rest) = product.quotientAndRemainder(dividingBy: one)
    let isRoundedAway = rest.magnitude >= (one / 2).magnitude
    return DecimalNumber(millionths: whole + (isRoundedAway ? product.signum() : 0))
  }

  /// The sum. It cannot overflow for fewer than 10¹⁶ numbers that were read.
  public static func + (left: DecimalNumber, right: DecimalNumber) -> DecimalNumber {
    DecimalNumber(millionths: left.millionths + right.millionths)
  }

  /// Less; every negative number is less than zero.
  public static func < (left: DecimalNumber, right: DecimalNumber) -> Bool {
    left.millionths < right.millionths
  }

  // Reading.

  /// The text in ordinary letters without white space and marks of money around it.
  private static func withoutMarks(_ text: String) -> String {
    guard text.utf8.contains(where: { !$0.isDigit && $0 != UInt8(ascii: ".") }) else { return text }
    var rest = text.withoutWideLetters.withoutSpaceAround[...]
    var sign = ""
    // Books write what is taken away so.
    if rest.hasPrefix("("), rest.hasSuffix(")") {
      (sign, rest) = ("-", rest.dropFirst().dropLast())
    } else if rest.hasSuffix("-") {
      (sign, rest) = ("-", rest.dropLast())
    }
    for mark in ["", "¥", "￥", "CNY", "RMB", "人民币"] where rest.hasPrefix(mark) {
      rest = rest.dropFirst(mark.count).drop { $0 == " " }
      if sign.isEmpty, let first = rest.first, "+-".contains(first) {
        sign = String(first)
        rest = rest.dropFirst()
      }
    }
    if let mark = ["元", "圆", "元整", "圆整", "元正", "CNY", "RMB"].first(where: rest.hasSuffix) {
      rest = rest.dropLast(mark.count)
    }
    return sign + String(rest).withoutSpaceAround
  }

  /// A number taken apart: digits, where the point stands, and the exponent.
  private struct Digits {
    private static let most = 40

    private var isNegative = false
    private var value: Int128 = 0
    private var count = 0
    /// Digits after the point, less the exponent.
    private var scale = 0

    mutating func read(_ text: String.UTF8View) -> Bool {
      var rest = text[...]
      if let sign = rest.first, sign == UInt8(ascii: "-") || sign == UInt8(ascii: "+") {
        isNegative = sign == UInt8(ascii: "-")
        rest = rest.dropFirst()
      }
      let whole = rest.prefix { $0.isDigit || $0 == UInt8(ascii: ",") }
      guard Self.isGrouped(whole) else { return false }
      append(whole)
      rest = rest.dropFirst(whole.count)
      if rest.first == UInt8(ascii: ".") {
        let part = rest.dropFirst().prefix { $0.isDigit }
        append(part)
        scale = part.count
        rest = rest.dropFirst(part.count + 1)
      }
      guard count > 0, count <= Self.most else { return false }
      return rest.isEmpty || readExponent(rest)
    }

    /// `E7` or `E-17`.
    private mutating func readExponent(_ text: Substring.UTF8View) -> Bool {
      guard text.first.map({ $0 | 0x20 }) == UInt8(ascii: "e"), text.count <= 4,
        let exponent = Int(String(Substring(text.dropFirst())))
      else { return false }
      scale -= exponent
      return true
    }

    private mutating func append(_ digits: Substring.UTF8View) {
      for byte in digits where byte.isDigit {
        count += 1
        // The digits after these are far below a millionth, or the number is refused.
        guard count <= 36 else { continue }
        value = value * 10 + Int128(byte - UInt8(ascii: "0"))
      }
    }

    /// `1,234,567`: one to three digits, then groups of three.
    private static func isGrouped(_ digits: Substring.UTF8View) -> Bool {
      guard digits.contains(UInt8(ascii: ",")) else { return true }
      let groups = digits.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false)
      return 1...3 ~= groups[0].count && groups.dropFirst().allSatisfy { $0.count == 3 }
    }

    /// The value in millionths, rounded; `nil` if it has too many digits before the point.
    var millionths: Int128? {
      var value = self.value
      var shift = DecimalNumber.decimals - scale + max(0, count - 36)
      while shift > 0 {
        guard value != 0 else { return 0 }
        let (next, overflows) = value.multipliedReportingOverflow(by: 10)
        guard !overflows else { return nil }
        value = next
        shift -= 1
      }
      while shift < -1, value != 0 {
        value /= 10
        shift += 1
      }
      if shift < 0 { value = (value + 5) / 10 }
      guard value < DecimalNumber.one * 1_000_000_000_000_000 else { return nil }
      return isNegative ? -value : value
    }
  }
}
