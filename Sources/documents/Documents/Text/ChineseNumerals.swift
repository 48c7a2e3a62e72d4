/// Numbers in Chinese characters, as people write amounts on forms (壹佰伍拾陆元肆角整) and days at
/// the end of a text (二〇二五年八月十日).
enum ChineseNumerals {
  private static let digits: [Character: Int128] = [
    "零": 0, "〇": 0, "○": 0, "壹": 1, "一": 1, "贰": 2, "二": 2, "两": 2, "叁": 3, "三": 3, "肆": 4,
    "四": 4, "伍": 5, "五": 5, "陆": 6, "六": 6, "柒": 7, "七": 7, "捌": 8, "八": 8, "玖": 9, "九": 9,
  ]
  private static let units: [Character: Int128] = [
    "拾": 10, "十": 10, "佰": 100, "百": 100, "仟": 1_000, "千": 1_000,
  ]
  /// Longer texts are no amount that anybody writes.
  private static let most = 64

  /// An amount of money in fen; `nil` for anything else.
  static func fen(_ text: String) -> Int128? {
    guard text.count <= most, let yuanEnd = text.firstIndex(where: { "元圆".contains($0) }),
      let yuan = number(text[..<yuanEnd])
    else { return nil }
    var (fen, last) = (yuan * 100, Int128(100))
    var digit: Int128?
    for character in text[yuanEnd...].dropFirst() {
      switch character {
      case "整", "正": continue
      case "角", "分":
        let unit: Int128 = character == "角" ? 10 : 1
        guard unit < last, let known = digit else { return nil }
        fen += known * unit
        (last, digit) = (unit, nil)
      default:
        // A zero stands for a place that is left out: 伍元零叁分.
        guard digit ?? 0 == 0, let next = digits[character] else { return nil }
        digit = next
      }
    }
    return digit == nil ? fen : nil
  }

  /// A whole number with its units in order, such as 一万二千零三十 or 十五.
  static func number(_ text: Substring) -> Int128? {
    guard !text.isEmpty, text.count <= most else { return nil }
    var (total, section): (Int128, Int128) = (0, 0)
    var (digit, lastUnit, lastGroup): (Int128?, Int128, Int128) = (nil, .max, .max)
    for character in text {
      if let next = digits[character] {
        guard digit ?? 0 == 0 else { return nil }
        digit = next
      } else if let unit = units[character] {
        guard unit < lastUnit, digit != 0 else { return nil }
        section += (digit ?? 1) * unit
        (digit, lastUnit) = (nil, unit)
      } else if let group: Int128 = ["万": 10_000, "亿": 100_000_000][character] {
        guard group < lastGroup, section + (digit ?? 0) > 0 else { return nil }
        total += (section + (digit ?? 0)) * group
        (section, digit, lastUnit, lastGroup) = (0, nil, .max, group)
      } else {
        return nil
      }
    }
    return total + section + (digit ?? 0)
  }

  /// The day with ordinary digits: 二〇二五年八月十日 is `2025年8月10日`; `nil` for anything else.
  static func day(_ text: String) -> String? {
    let parts = text.split(omittingEmptySubsequences: false, whereSeparator: "年月日".contains)
    guard parts.count == 4, parts[3].isEmpty, parts[0].count == 4,
      let month = number(parts[1]), let day = number(parts[2])
    else { return nil }
    let year = parts[0].compactMap { digits[$0] }
    return year.count == 4 ? "\(year.map(String.init).joined())年\(month)月\(day)日" : nil
  }
}
