/// What the text of a print says of its invoice.
struct PrintedValues {
  let reference: InvoiceReference
  let checkCode: String?
  let issueDate: CalendarDate?
  let totalAmount: Fen?
  let payerName: String?

  /// Reads values that stand beside their titles.
  /// - Parameter text: In ordinary letters.
  /// - Returns: `nil` unless code and number do.
  init?(besideTitles text: String) {
    guard let code = Self.numbers(beside: "票据代码", digits: 8, in: text).first,
      let number = Self.numbers(beside: "票据号码", digits: 10, in: text).first
    else { return nil }
    reference = InvoiceReference(code: code, number: number)
    // Not the beginning of a day that follows.
    checkCode = text.firstMatch(of: /校验码[:\s]*([0-9A-Za-z]{4,20})(?![0-9A-Za-z.\-\/年])/)
      .map { String($0.1) }
    issueDate = text.firstMatch(of: /开票日期[:\s]*([0-9年月日\/.\-]{8,11})/)
      .flatMap { WrittenDate(String($0.1))?.date }
    totalAmount = Self.total(besideTitleIn: text) ?? Self.total(inWordsIn: text)
    payerName = text.firstMatch(of: /交款人:\s*([^\s:]+)(?!\S*:)/).map { String($0.1) }
  }

  /// Reads a text with all titles before all values, as programs write that draw an empty form and
  /// fill it in.
  ///
  /// The shape of a value tells which it is. Where several have the same shape, nothing does.
  /// - Returns: `nil` unless code and number are clear.
  init?(afterTitles text: String) {
    let words = Self.words(of: text)
    guard let code = Self.code(among: words), let number = Self.number(among: words) else {
      return nil
    }
    reference = InvoiceReference(code: code, number: number)
    checkCode = Self.only(
      words.filter { word in
        word.utf8.count == 6 && word.utf8.contains(where: \.isDigit)
          && word.utf8.allSatisfy { $0.isDigit || 0x61...0x7A ~= $0 | 0x20 }
      })
    issueDate = Self.only(words.compactMap { WrittenDate($0)?.date }.filter { $0.year < 2_100 })
    // The total stands there in words as well, and other amounts do not.
    totalAmount = Self.total(inWordsIn: text)
    payerName = nil
  }

  /// What a text has the title of, but no clear value for; empty for a text that is no print of an
  /// invoice.
  static func unclear(in text: String) -> [String] {
    let words = words(of: text)
    guard text.contains("票据代码") || text.contains("票据号码") else { return [] }
    return [("票据代码", code(among: words)), ("票据号码", number(among: words))]
      .filter { $0.1 == nil }.map(\.0)
  }

  /// A page's text in ordinary letters, without what it says of related invoices: the one that it
  /// reverses or replaces, and receipts of deposits.
  static func plain(_ text: String) -> String {
    let related =
      #/
      (?:原|相关|关联|对应|冲|红|蓝|正数|换开|纸质|预) [一-龥]{0,4} 票据
      (?: 号码 [:\s]{0,4} [0-9]*
        | 代码 [:\s]{0,4} (?: [0-9]+ (?: [,;\s]{0,3} [一-龥]{0,8} 号码 [:\s]{0,4} [0-9]+ )? )? )
      /#
    // Regular expressions are slow, and few lines need one.
    return text.withoutWideLetters.split(whereSeparator: \.isNewline).map { line in
      line.utf8.offset(of: "票据") == nil ? line : line.replacing(related, with: " ")
    }.joined(separator: "\n")
  }

  /// Without the spaces inside days: forms have gaps to fill in, as in `2025年 8月 10日`.
  static func closingDays(in text: String) -> String {
    text.replacing(/([0-9]{4})\s*年\s*([0-9]{1,2})\s*月\s*([0-9]{1,2})\s*日/) {
      "\($0.1)年\($0.2)月\($0.3)日"
    }.replacing(/([0-9]{4}) *([\/.\-]) *([0-9]{1,2}) *\2 *([0-9]{1,2})/) {
      "\($0.1)-\($0.3)-\($0.4)"
    }
  }

  /// The numbers of so many digits that follow a title, in the order of the text.
  static func numbers(beside title: String, digits: Int, in text: String) -> [String] {
    text.utf8.ends(of: title).compactMap { end in
      let number = text.utf8[end...].drop { $0.isXMLSpace || $0 == UInt8(ascii: ":") }
        .prefix(digits + 1).prefix(while: \.isDigit)
      return number.count == digits ? String(decoding: number, as: UTF8.self) : nil
    }
  }

  /// Whether a page has one total, which is negative.
  static func isOneRedPrint(_ text: String) -> Bool {
    text.utf8.ends(of: "小写").count == 1
      && (total(besideTitleIn: text) ?? total(inWordsIn: text) ?? .zero) < .zero
  }

  /// Each amount in words, in fen and without its sign.
  static func amountsInWords(in text: String) -> [Int128] {
    text.split { $0.isWhitespace || ":()负数".contains($0) }
      .compactMap { ChineseNumerals.fen(String($0)) }
  }

  static func words(of text: String) -> [String] {
    text.split { $0.isWhitespace || $0 == ":" }.map(String.init)
  }

  /// A red invoice has a minus before or after the sign of yuan, or says so in its words only.
  private static func total(besideTitleIn text: String) -> Fen? {
    guard let match = text.firstMatch(of: /小写\)?[:\s]*(-?) ?[¥￥]? ?(-?) ?([0-9,]+\.[0-9]{2})/)
    else { return nil }
    let isRed = !match.1.isEmpty || !match.2.isEmpty || saysNegative(text)
    return Fen(yuan: (isRed ? "-" : "") + match.3)
  }

  /// Some red invoices have their sign only before the digits.
  private static func total(inWordsIn text: String) -> Fen? {
    guard let fen = only(amountsInWords(in: text)).flatMap({ Int64(exactly: $0) }) else {
      return nil
    }
    let amounts = words(of: text).filter { $0.contains(".") }.compactMap { Fen(yuan: $0)?.rawValue }
    let isRed = saysNegative(text) || amounts.contains(-fen) && !amounts.contains(fen)
    return Fen(rawValue: isRed ? -fen : fen)
  }

  private static func saysNegative(_ text: String) -> Bool {
    text.contains(/负数?\)?\s{0,4}[零壹贰叁肆伍陆柒捌玖拾]/)
  }

  private static func code(among words: [String]) -> String? {
    only(words.filter(InvoiceReference.isCode))
  }

  private static func number(among words: [String]) -> String? {
    only(words.filter { $0.isNumber(digits: 10) })
  }

  /// The value of all, if they are the same.
  private static func only<Value: Equatable>(_ values: [Value]) -> Value? {
    values.allSatisfy { $0 == values[0] } ? values.first : nil
  }
}
