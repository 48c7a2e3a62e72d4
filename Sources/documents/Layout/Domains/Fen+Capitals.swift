internal import Documents

extension Fen {
  private static let digits = "零壹贰叁肆伍陆柒捌玖".map(String.init)
  private static let units: [(size: UInt64, name: String)] = [
    (100_000_000, "亿"), (10_000, "万"), (1_000, "仟"), (100, "佰"), (10, "拾"),
  ]

  /// The amount as forms spell it (大写): 壹佰伍拾陆元肆角.
  var inCapitals: String {
    let (yuan, rest) = rawValue.magnitude.quotientAndRemainder(dividingBy: 100)
    let (jiao, fen) = rest.quotientAndRemainder(dividingBy: 10)
    var text = rawValue < 0 ? "负" : ""
    if rest == 0 { return "\(text)\(Self.spelled(yuan))元整" }
    if yuan > 0 { text += Self.spelled(yuan) + (jiao == 0 ? "元零" : "元") }
    if jiao > 0 { text += Self.spelled(jiao) + "角" }
    if fen > 0 { text += Self.spelled(fen) + "分" }
    return text
  }

  private static func spelled(_ number: UInt64) -> String {
    guard let unit = units.first(where: { $0.size <= number }) else { return digits[Int(number)] }
    let (count, rest) = number.quotientAndRemainder(dividingBy: unit.size)
    let start = spelled(count) + unit.name
    return rest == 0 ? start : start + (rest < unit.size / 10 ? "零" : "") + spelled(rest)
  }
}
