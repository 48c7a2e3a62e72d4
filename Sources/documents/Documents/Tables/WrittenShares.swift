/// Reads a column's shares as people write them: `10%`, `0.1`, or `10` beside other percents.
package struct WrittenShares: Hashable, Sendable {
  private struct Cell: Hashable, Sendable {
    let place: String
    let text: String
  }

  private static let one: Int128 = 1_000_000
  private static let accepted: String = "each share with its sign, from 0% to 100%"

  // The first number without a sign that was read each way.
  private var fraction: Cell?
  private var percent: Cell?

  package init() {}

  /// The share from 0 to 1 in a text with a percent sign; `nil` for any other text.
  static func share(ofPercent text: String) -> DecimalNumber? {
    let text = text.withoutWideLetters.withoutSpaceAround
    guard text.hasSuffix("%"), let number = DecimalNumber(String(text.dropLast())),
      0...(100 * one) ~= number.millionths
    else { return nil }
    return DecimalNumber(millionths: number.millionths / 100)
  }

  /// The share from 0 to 1.
  /// - Parameter isInPercent: Whether the heading says so.
  /// - Throws: For a text that is no share, and for one that could be read both ways.
  mutating func share(
    of text: String, isInPercent: Bool, at place: @autoclosure () -> String
  ) throws(DocumentFault) -> DecimalNumber {
    if let share = Self.share(ofPercent: text) { return share }
    guard let number = DecimalNumber(text), 0...(100 * Self.one) ~= number.millionths else {
      throw .unknownValue(text, at: place(), accepted: Self.accepted)
    }
    guard number != .zero else { return number }
    let isPercent = number.millionths > Self.one || isInPercent && number.millionths == Self.one
    if isPercent, percent == nil { percent = Cell(place: place(), text: text) }
    if !isPercent, fraction == nil { fraction = Cell(place: place(), text: text) }
    if let fraction, isInPercent || percent != nil {
      let other = percent.map { "\($0.place) has “\($0.text)”" } ?? "the heading says %"
      throw DocumentFault(
        code: "table.share_ambiguous", place: fraction.place, value: fraction.text,
        description: "\(fraction.place) has “\(fraction.text)”, and \(other): it may be a "
          + "fraction or a percentage.",
        remedy: "Write \(Self.accepted).")
    }
    return isPercent ? DecimalNumber(millionths: number.millionths / 100) : number
  }
}
