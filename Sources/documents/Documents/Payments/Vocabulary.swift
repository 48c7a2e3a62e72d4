/// Words by which a cell is understood wholly, or not at all.
struct Vocabulary<Sense: Sendable>: Sendable {
  private let senses: [String: Sense]
  private let longest: Int

  /// - Parameter lists: Each with `|` between its words, in lower case.
  init(_ lists: [(Sense, String)]) {
    let pairs = lists.flatMap { sense, words in
      words.split(separator: "|").map { (String($0), sense) }
    }
    senses = Dictionary(pairs) { first, _ in first }
    longest = senses.keys.map(\.count).max() ?? 0
  }

  /// The sense of each word, the longest first. Signs, numbers and codes such as `E001` have none.
  /// - Parameter names: Of the payee, which a bank may quote.
  /// - Returns: `nil` if a word is unknown.
  func senses(of cell: some StringProtocol, quoting names: [String] = []) -> [Sense]? {
    let names = names.map { $0.withoutWideLetters.lowercased() }.filter {
      $0.count > 1 && senses[$0] == nil
    }
    var rest = String(cell).withoutWideLetters.lowercased()[...]
    var found: [Sense] = []
    while let first = rest.first {
      var word = rest.prefix(1)
      if let name = names.first(where: rest.hasPrefix) {
        word = rest.prefix(name.count)
      } else if first.isASCII && (first.isLetter || first.isNumber) {
        word = rest.prefix { $0.isASCII && ($0.isLetter || $0.isNumber) }
        guard senses[String(word)] != nil || Self.isCode(rest) else { return nil }
        if let sense = senses[String(word)] { found.append(sense) }
      } else if first.isLetter || first == "?" {
        word = rest.prefix(longest)
        while !word.isEmpty, senses[String(word)] == nil { word = word.dropLast() }
        guard let sense = senses[String(word)] else { return nil }
        found.append(sense)
      }
      rest = rest.dropFirst(word.count)
    }
    return found
  }

  /// Whether a text begins with a number or a code such as `JZ-1`, and no word as in `HTTP504`.
  private static func isCode(_ text: Substring) -> Bool {
    let code = text.prefix(64).prefix { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    return code.contains(where: \.isNumber)
      && code.split { !$0.isLetter }.allSatisfy { $0.count <= 3 && $0 != "sys" }
  }
}
