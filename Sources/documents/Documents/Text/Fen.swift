/// An amount of money in fen, a hundredth of a yuan; negative in a red invoice.
public struct Fen: RawRepresentable, Hashable, Comparable, Sendable, CustomStringConvertible {
  /// No money.
  public static let zero = Fen(rawValue: 0)

  /// The amount in fen.
  public let rawValue: Int64

  /// Takes an amount in fen.
  public init(rawValue: Int64) {
    self.rawValue = rawValue
  }

  /// Reads an amount in yuan, as programs and people write it (`DecimalNumber`).
  /// - Returns: `nil` for anything else, and where a part of a fen would be lost.
  public init?(yuan text: String) {
    guard let fen = DecimalNumber(text)?.fen else { return nil }
    self = fen
  }

  /// The amount in yuan with two decimals, such as `-774.80`.
  public var description: String {
    let (yuan, fen) = rawValue.magnitude.quotientAndRemainder(dividingBy: 100)
    return "\(rawValue < 0 ? "-" : "")\(yuan).\(fen < 10 ? "0" : "")\(fen)"
  }

  /// The sum, or `nil` where it does not fit in 64 bits.
  public func adding(_ other: Fen) -> Fen? {
    let (sum, overflow) = rawValue.addingReportingOverflow(other.rawValue)
    return overflow ? nil : Fen(rawValue: sum)
  }

  /// Less money; every negative amount is less than none.
  public static func < (left: Fen, right: Fen) -> Bool {
    left.rawValue < right.rawValue
  }
}
