/// The words of a row that adds up others, such as `甲县 汇总` or `共4笔，合计1640.75元`.
struct SumLabel: Equatable, Sendable {
  private static let totals: [String] = ["合计", "总计", "共计", "总金额", "总额", "总数", "大写"]
  private static let parts: [String] = ["小计", "累计", "汇总"]
  /// Words that may stand before the total of all rows.
  private static let whole: [String] = ["", "人民币", "金额", "大写", "小写", "全部", "本批", "批次", "grand"]
  private static let capitals: String = "零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分整正"

  /// The subject of the sum, such as 甲县.
  let subject: String
  /// Whether it claims to add up all rows.
  let isTotal: Bool
  /// Such as 小计; `nil` if a subject stands alone.
  let word: String?
  /// The label and the cells after it.
  let text: String

  /// For a row that has only a word and an amount.
  init(subject: String) {
    self.subject = subject
    (isTotal, word, text) = (false, nil, "")
  }

  /// - Parameter texts: The cells of a row.
  init?(_ texts: [String]) {
    for place in texts.indices.prefix(3) {
      let label = texts[place].withoutWideLetters.lowercased().filter { !$0.isWhitespace }
      guard let (word, range) = Self.word(in: label) else { continue }
      subject = label[..<range.lowerBound].filter { $0.isLetter || $0.isNumber }
      self.word = word
      isTotal =
        !Self.parts.contains(word) && texts[..<place].allSatisfy { Int($0) != nil }
        && (Self.whole.contains(subject) || subject.hasPrefix("共"))
      text = ([String(label[range.upperBound...])] + texts[(place + 1)...]).joined(separator: " ")
      return
    }
    return nil
  }

  /// The amounts in digits that its sentence has.
  var figures: [DecimalNumber] {
    let amount = /[0-9][0-9,]*(?:\.[0-9]{2}(?![0-9.万])|(?:\.[0-9]+)?(?=元))/
    // `合计：160`.
    if text.first == ":", let bare = DecimalNumber(String(text.dropFirst())) { return [bare] }
    return text.prefix(400).matches(of: amount).compactMap { DecimalNumber(String($0.output)) }
  }

  /// The amount that it has in capitals.
  var inCapitals: DecimalNumber? {
    text.split { !Self.capitals.contains($0) }.lazy
      .filter { $0.count > 1 && !"万亿元".contains($0[$0.startIndex]) }
      .compactMap { DecimalNumber(String($0)) }.first
  }

  /// A word for a sum that ends a label, and is no part of a sentence as in 累计超过.
  private static func word(in label: String) -> (String, Range<String.Index>)? {
    for word in totals + parts + ["total", "sum"] {
      guard let range = label.firstRange(of: word) else { continue }
      let (before, after) = (label[..<range.lowerBound], label[range.upperBound...])
      let isEnd =
        after.first.map { !$0.isLetter || capitals.contains($0) } ?? true
        || ["金额", "笔", "人民币", "大写", "小写", "为"].contains(where: after.hasPrefix)
      if isEnd, before.count <= 30, !["注", "说明", "备注"].contains(where: before.hasPrefix) {
        return (word, range)
      }
    }
    return nil
  }
}
