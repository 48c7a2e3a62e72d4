public import ArgumentParser
internal import Wording

extension ParsableArguments {
  /// What the parser of the command line says of an error, or its help, in the user's language.
  public static func text(for error: any Error) -> String {
    let english = fullMessage(for: error)
    // What else it writes, such as scripts for shells, is for programs.
    guard Language.current != .english,
      ["OVERVIEW: ", "USAGE: ", "Error: "].contains(where: { english.hasPrefix($0) })
    else { return english }
    // Unwrapped, so that each text is whole.
    return fullMessage(for: error, columns: 100_000)
      .split(separator: "\n", omittingEmptySubsequences: false)
      .flatMap { ParserLine(String($0)).lines }
      .joined(separator: "\n")
  }
}

/// A line of the parser's: texts in columns, with more than one blank between them, or one after a
/// name that fills its column.
private struct ParserLine {
  private static let width = 80
  /// Characters of the longest name that has its help beside it.
  private static let nameCount = 23

  /// The translated line, in as many as it needs.
  private(set) var lines: [String]

  init(_ english: String) {
    lines = [""]
    var column = 0
    var rest = english[...]
    while !rest.isEmpty {
      let blanks = rest.prefix { $0 == " " }.count
      column += blanks
      rest = rest.drop { $0 == " " }
      let text = nextText(in: rest, at: column)
      rest = rest[text.endIndex...]
      // Names of commands and options come before what they do.
      let isName = !rest.isEmpty && text != "Help:"
      add(isName ? "\(text)" : Words(finished: String(text)), at: column, after: min(2, blanks))
      column += text.count
    }
  }

  private func nextText(in rest: Substring, at column: Int) -> Substring {
    let name = rest.prefix(Self.nameCount)
    // A longer name may have a blank there as well, before what stands for its value.
    let isName = column == 2 && "-<".contains(name.first ?? " ") && !name.contains("  ")
    if isName, rest.dropFirst(Self.nameCount).wholeMatch(of: #/ [^ <.].*/#) != nil { return name }
    return rest.firstRange(of: "  ").map { rest[..<$0.lowerBound] } ?? rest
  }

  /// - Parameter blanks: The fewest that keep the text apart from the one before it.
  private mutating func add(_ text: Words, at column: Int, after blanks: Int) {
    let line = lines[lines.count - 1]
    let start = line.isEmpty ? column : max(column, line.columns + blanks)
    let margin = String(repeating: " ", count: start)
    let wrapped = "\(text)".wrapped(to: Self.width - start)
    lines[lines.count - 1] = line + margin.dropFirst(line.columns) + (wrapped.first ?? "")
    lines += wrapped.dropFirst().map { margin + $0 }
  }
}
