internal import Documents

/// A weight, a coefficient or a price of a plan: not negative, and with up to nine decimals.
/// In JSON it is a text, so that no reader rounds it.
package struct Figure: Hashable, Comparable, Codable, Sendable, CustomStringConvertible {
  static let decimals: Int = 9
  static let zero: Figure = Figure(0)
  static let one: Figure = Figure(1)
  private static let scale: Int64 = 1_000_000_000

  private let billionths: Int64

  init(_ whole: Int32) { billionths = Int64(whole) * Self.scale }

  init?(_ text: String, isPercent: Bool = false) {
    // `DecimalNumber` keeps millionths, so the exponent moves the point for it.
    guard let fine = DecimalNumber(text + (isPercent ? "E4" : "E6"))?.millionths, fine % 1_000 == 0,
      let billionths = Int64(exactly: fine / 1_000), billionths >= 0
    else { return nil }
    self.billionths = billionths
  }

  /// - Returns: `nil` if it is too large.
  init?(_ exact: Fraction, decimals: Int, roundsDown: Bool = false) {
    let unit = (decimals..<Self.decimals).reduce(Int64(1)) { unit, _ in unit * 10 }
    let units = exact * Fraction(Self.scale / unit)
    guard let count = roundsDown ? units.floor : units.rounded, count <= .max / unit else {
      return nil
    }
    billionths = count * unit
  }

  package init(from decoder: any Decoder) throws {
    let text = try String(from: decoder)
    guard let figure = Figure(text) else {
      throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: text))
    }
    self = figure
  }

  package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }

  var exact: Fraction { Fraction(billionths, over: UInt64(Self.scale)) }

  package var description: String {
    var part = String(Self.scale + billionths % Self.scale).dropFirst()
    while part.last == "0" { part.removeLast() }
    return "\(billionths / Self.scale)" + (part.isEmpty ? "" : ".\(part)")
  }

  package static func < (left: Self, right: Self) -> Bool { left.billionths < right.billionths }

  /// - Returns: `nil` if it is too large.
  static func sum(_ figures: some Sequence<Figure>) -> Figure? {
    Int64(exactly: figures.reduce(Int128(0)) { $0 + Int128($1.billionths) })
      .map { Figure(billionths: $0) }
  }

  private init(billionths: Int64) { self.billionths = billionths }
}

extension HeadedRow {
  func figure(_ column: TableColumn, atMost limit: Int32) throws(DocumentFault) -> Figure? {
    guard let text = try text(column) else { return nil }
    let isRatio = CaseColumn.ratios.contains(column)
    let hasSign = isRatio && text.last.map("%％".contains) == true
    let isPercent =
      hasSign || (isRatio && isInPercent(column) && !isUnclearPercent(text, in: column))
    guard let figure = Figure(hasSign ? String(text.dropLast()) : text, isPercent: isPercent),
      figure <= Figure(limit)
    else {
      throw unknown(
        text, in: column, accepted: "a number from 0 to \(limit), with up to 9 decimals")
    }
    return figure
  }

  /// Whether a plan's cell under a heading with % may be a multiple, such as 1.1. Stored plans have
  /// such cells as multiples, and a new plan is refused for one.
  func isUnclearPercent(_ text: String, in column: TableColumn) -> Bool {
    guard column != CaseColumn.factor, isInPercent(column), let bare = Figure(text) else {
      return false
    }
    return bare != .zero && bare <= Figure(10)
  }

  func whole(_ column: TableColumn, in range: ClosedRange<Int>) throws(DocumentFault) -> Int? {
    guard let text = try text(column) else { return nil }
    guard let number = DecimalNumber(text).flatMap({ Int("\($0)") }), range ~= number else {
      throw unknown(
        text, in: column, accepted: "a whole number from \(range.lowerBound) to \(range.upperBound)"
      )
    }
    return number
  }
}
