internal import CTranslations

/// What the programs say, in Chinese.
///
/// The catalogues are `CTranslations/zh/*.po`, which `scripts/translations` keeps in step with the
/// sources. They are parsed on first use, so a run in English never parses them.
enum Chinese {
  /// English texts that no source here has: those of the command-line parser and the system.
  private static let foreign = unsafe Translation.all(in: String(cString: chinese_foreign()))
  private static let help = unsafe Translation.all(in: String(cString: chinese_help()))
  private static let remedies = unsafe Translation.all(in: String(cString: chinese_remedies()))
  private static let errors = unsafe Translation.all(in: String(cString: chinese_errors()))
  private static let messages = unsafe Translation.all(in: String(cString: chinese_messages()))

  static let translations = foreign + help + remedies + errors + messages

  /// The causes of held settlements, which to-dos store in English.
  private static let stored = messages.filter { entry in
    ["SettlementState.", "InvoiceLink.", "LikelyPair."].contains(where: entry.key.hasPrefix)
  }

  /// Texts that arrive as finished strings: from the command-line parser, libraries and nodes.
  private static let finished = (foreign + help + remedies + errors + stored).map(\.pair)

  /// Chinese texts by English ones.
  static let texts = Dictionary(
    translations.map(\.pair), uniquingKeysWith: { first, _ in first })

  private static let finishedTexts = Dictionary(finished, uniquingKeysWith: { first, _ in first })

  private static let remediesByCode = Dictionary(grouping: remedies, by: \.scope)

  /// The remedy of a code, for an English wording that the catalogues do not have.
  /// - Returns: `nil` if the code has several remedies, or one with values.
  static func remedy(_ english: String, of code: String) -> String? {
    let isTranslated = english.columns > english.unicodeScalars.count
    guard texts[english] == nil, !isTranslated, let known = remediesByCode[code], known.count == 1
    else { return nil }
    return known.map(\.chinese).first { Template($0).places.isEmpty }
  }

  /// Finished texts that have values, those first that say most themselves.
  private static let patterns: [(english: Template, chinese: Template)] =
    finished
    .map { (Template($0.english), Template($0.chinese)) }
    .filter { !$0.0.places.isEmpty }
    .sorted { $0.0.texts.joined().count > $1.0.texts.joined().count }

  /// Finds the text that a finished one was made from, and its values. These may be finished texts
  /// as well, such as the cause of a fault. Nodes also join several texts by semicolons.
  /// - Returns: The English text if it is not known.
  static func translation(ofFinished text: String) -> String {
    if let chinese = finishedTexts[text] { return chinese }
    // What has no blank is a name or a number.
    guard text.contains(" ") else { return text }
    // Help may stand in the table of its area.
    if let chinese = texts[text] { return chinese }
    for (english, chinese) in patterns {
      guard let values = english.values(in: text) else { continue }
      return chinese.filled(with: values.map(translation(ofFinished:)))
    }
    for (english, chinese) in [("; ", "；"), (", ", "，")] where text.contains(english) {
      let parts = text.split(separator: english).map(String.init)
      let translated = parts.map(translation(ofFinished:))
      if translated != parts { return translated.joined(separator: chinese) }
    }
    return text
  }
}
