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
    guard let code = text.firstMatch(of: /票据代码[:\s]*([0-9]{8})/),
      let number = text.firstMatch(of: /票据号码[:\s]*([0-9]{10})/)
    else { return nil }
    reference = InvoiceReference(code: String(code.1), number: String(number.1))
    // Not the beginning of a day that follows.
    checkCode = text.firstMatch(of: /校验码[:\s]*([0-9A-Za-z]{4,20})(?![0-9A-Za-z.\-\/年])/)
      .map { String($0.1) }
    issueDate = text.firstMatch(of: /开票日期[:\s]*([0-9年月日\/.\-]{8,11})/)
      .flatMap { WrittenDate(String($0.1))?.date }
    totalAmount = text.firstMatch(of: /小写\)?[:\s]*([¥￥]?[0-9,]+\.[0-9]{2})/)
      .flatMap { Fen(yuan: String($0.1)) }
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
    totalAmount = Self.only(words.compactMap(ChineseNumerals.fen))
      .flatMap { Int64(exactly: $0) }.map { Fen(rawValue: $0) }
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

  private static func words(of text: String) -> [String] {
    text.split { $0.isWhitespace || $0 == ":" }.map(String.init)
  }

  /// Eight digits that are no day: the code of no region begins as a year does.
  private static func code(among words: [String]) -> String? {
    only(words.filter { isNumber($0, digits: 8) && !$0.hasPrefix("19") && !$0.hasPrefix("20") })
  }

  private static func number(among words: [String]) -> String? {
    only(words.filter { isNumber($0, digits: 10) })
  }

  private static func isNumber(_ word: String, digits: Int) -> Bool {
    word.utf8.count == digits && word.utf8.allSatisfy(\.isDigit)
  }

  /// The value of all, if they are the same.
  private static func only<Value: Equatable>(_ values: [Value]) -> Value? {
    values.allSatisfy { $0 == values[0] } ? values.first : nil
  }
}
