/// The words above a column: its groups, its name, and what stands in brackets.
struct Heading {
  /// Between a group and what stands below it, as in `收款方 › 账号`.
  static let step: String = " › "
  /// Before the name that the user gave the column.
  static let arrow: String = " → "

  /// Parts of instructions to the typist, which say nothing of a value.
  private static let instructions: [String] = [
    "填", "必须", "必输", "可选", "请", "格式", "位", "小写", "大写", "文本", "数字", "required", "optional",
  ]

  /// From the top group down, in lower case, without blanks, marks and edition: `2025版 甲乙类*` is
  /// `甲乙类`.
  private(set) var names: [String] = []
  /// The texts in brackets, such as `元` or `户主`.
  private(set) var brackets: [String] = []
  /// The name that the user gave the column.
  let chosen: String?

  /// The column's own name.
  var key: String { names.last ?? "" }

  var isInPercent: Bool {
    (brackets + names.dropFirst()).contains { $0.contains(where: "%百".contains) }
  }

  /// A word which says that amounts are not in yuan.
  var otherUnit: String? {
    (brackets + names.suffix(names.count > 1 ? names.count : 0)).first { word in
      let clause = String(word.prefix { !",;、".contains($0) })
      return Self.isOtherUnit(clause) || word.namesLargeUnit
    }
  }

  init(_ text: String) {
    let halves = Self.folded(text).split(separator: "→", omittingEmptySubsequences: false)
    chosen = halves.count > 1 ? halves.last.map(String.init) : nil
    for step in halves[0].split(separator: "›") {
      var parts = step.split { "()[]【】/".contains($0) }.map(Self.withoutEdition)
        .filter { !$0.isEmpty }
      // `（必填）金额`.
      if parts.count > 1, Self.isInstruction(String(parts[0])) { parts.swapAt(0, 1) }
      guard let name = parts.first else { continue }
      let isPercent = name.hasSuffix("%")
      names.append(String(isPercent ? name.dropLast() : name))
      if isPercent { brackets.append("%") }
      brackets += parts.dropFirst().map { String($0.trimmingPrefix("单位")) }
    }
  }

  static func folded(_ text: String) -> String {
    text.withoutWideLetters.lowercased().filter {
      !$0.isWhitespace && !"_-*:'\"\u{200B}\u{FEFF}".contains($0)
    }
  }

  static func isInstruction(_ word: String) -> Bool {
    instructions.contains { word.replacing("单位", with: "").replacing("申请", with: "").contains($0) }
  }

  /// Whether a word is a unit of amounts or shares.
  static func isUnit(_ word: String) -> Bool {
    let clause = String(word.prefix { !",;、".contains($0) })
    return clause == "%" || ["¥", "￥"].contains(clause) || Payment.isYuan(clause)
      || isOtherUnit(clause)
  }

  static func isOtherUnit(_ word: String) -> Bool {
    guard !Payment.isYuan(word), !["¥", "￥"].contains(word) else { return false }
    return ["万", "千", "亿", "分", "角", "‰", "fen", "usd", "hkd", "eur", "jpy", "gbp"].contains(word)
      || word.count <= 5 && word.last.map { "元币镑".contains($0) || $0.isCurrencySymbol } == true
  }

  private static func withoutEdition(_ part: Substring) -> Substring {
    let rest = part.drop(while: \.isNumber)
    guard part.count - rest.count == 4, let mark = rest.first, "年版".contains(mark) else {
      return part
    }
    return rest.drop(while: "年度版".contains)
  }
}

extension String {
  /// Whether it has 万元 as a unit, and not in an amount such as 1万元以下.
  var namesLargeUnit: Bool {
    let letters = Array(self)
    return letters.indices.dropLast().contains { place in
      "万千亿".contains(letters[place]) && letters[place + 1] == "元"
        && !(place > 0 && letters[place - 1].isNumber)
        && !(place + 2 < letters.count && "以及".contains(letters[place + 2]))
    }
  }

  /// Whether a title or remark says that amounts are not in yuan.
  var statesOtherUnit: Bool {
    let text = withoutWideLetters.lowercased()
    let words = text.split { !$0.isLetter }.map(String.init)
    return zip(words, words.dropFirst()).contains { label, unit in
      ["单位", "币种", "币别"].contains(where: label.hasSuffix) && Heading.isOtherUnit(unit)
    } || text.filter { !$0.isWhitespace }.namesLargeUnit
  }
}
