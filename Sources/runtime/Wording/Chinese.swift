/// What the programs say, in Chinese.
///
/// `Chinese/` has one table for each area: an English text, the Chinese one below it, and an empty
/// line. `{1}`, `{2}` … are places of values. A backslash continues a line.
public enum Chinese {
  /// Texts that come finished: from the parser of the command line, libraries and nodes.
  private static let finished = read([
    foreign, usage, usageOfNetworks, usageOfInvoices, usageOfRecords, usageOfGovernance,
    usageOfRelay, refusals, refusalsOfMoney, faults, nodes, documents, desk, operation, places,
    custody, auditFaults, joining, usageOfMoney,
  ])

  /// Every English text with its Chinese one, in the order of the tables.
  public static let pairs =
    finished
    + read([
      common, records, invoices, networks, governance, relay, audit, assessments, money,
    ])

  /// English texts that no source here has.
  static let foreignTexts = read([foreign]).map(\.english)

  private static func read(_ tables: [String]) -> [(english: String, chinese: String)] {
    let lines = tables.flatMap { $0.split(separator: "\n") }.map(String.init)
    return stride(from: 0, to: lines.count - 1, by: 2).map { (lines[$0], lines[$0 + 1]) }
  }

  /// Chinese texts by English ones.
  static let texts = Dictionary(pairs.map { ($0, $1) }, uniquingKeysWith: { first, _ in first })

  private static let finishedTexts = Dictionary(
    finished.map { ($0, $1) }, uniquingKeysWith: { first, _ in first })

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
