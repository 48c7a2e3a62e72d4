internal import ArgumentParser
internal import Wording

/// A default command whose first argument is a step, as in `yilian claim review`.
protocol StepCommand: ParsableCommand {
  static var stepNames: [String] { get }
}

/// The commands that a command line begins with.
struct CommandPath {
  /// The command that parses the line.
  let root: any ParsableCommand.Type
  /// The line for the parser.
  private(set) var arguments: [String]
  /// Set if a word is no command.
  private(set) var slip: Words?
  private var command: any ParsableCommand.Type
  private var names: [String] = []

  init(_ given: [String]) {
    root = CommandGroups.root(for: given.first)
    command = root
    arguments = given
    for (place, word) in given.enumerated() where word != "help" {
      let inner = command.configuration.subcommands
      guard !inner.isEmpty, !word.hasPrefix("-") else { break }
      if let next = inner.first(where: {
        ([$0._commandName] + $0.configuration.aliases).contains(word)
      }) {
        command = next
        names.append(next._commandName)
      } else if let step = steps.first(where: { word == $0 || word == Self.hyphenated($0) }) {
        arguments[place] = step
        names.append(step)
        break
      } else {
        slip = slip(at: word)
        break
      }
    }
    // The options of a connection are hidden everywhere else.
    if command == ConnectingTopic.self {
      arguments = [ConnectingTopic._commandName, "--help-hidden"]
    }
  }

  /// The parser's help, with the command's steps and examples.
  func help(around text: String) -> String {
    guard !names.isEmpty else {
      return arguments.contains("--help-hidden") ? text : CommandGroups.overview
    }
    var parts = [text.replacing(/\n+$/, with: "")]
    if !steps.isEmpty, names.last == command._commandName {
      let title: Words = "STEPS, which are used like subcommands:"
      parts.append("\(title)\n  \(steps.map(Self.hyphenated).joined(separator: " "))")
    }
    if names == ["publication", "approve"] {
      let lines: [Words] = [
        "'approve' prints the changed cells, and puts all waiting changes in force.",
        "It needs a publisher or reviewer who made none of them.",
        "A script gives the version of 'yilian publication show' as --based-on.",
        "'yilian publication discard' drops the changes.",
        "After a change for past days, run 'yilian claim correct --year'.",
      ]
      parts.append(lines.map { "\($0)" }.joined(separator: "\n"))
    }
    let examples = CommandExamples.of(names)
    if !examples.isEmpty {
      let title: Words = "EXAMPLES, with YILIAN_DIR set:"
      parts.append((["\(title)"] + examples.map { "  \($0)" }).joined(separator: "\n"))
    }
    return parts.joined(separator: "\n\n")
  }

  private var steps: [String] {
    (command.configuration.defaultSubcommand as? any StepCommand.Type)?.stepNames ?? []
  }

  private func slip(at word: String) -> Words {
    let line = (["yilian"] + names).joined(separator: " ")
    let known =
      command.configuration.subcommands.map { $0._commandName } + steps.map(Self.hyphenated)
    let nearest = known.map { (name: $0, edits: $0.hasPrefix(word) ? 1 : Self.edits(word, $0)) }
      .filter { $0.edits <= max(1, word.count / 3) }.min { $0.edits < $1.edits }
    guard let nearest else { return "'\(word)' is no command of '\(line)': see '\(line) --help'." }
    return "'\(word)' is no command of '\(line)'. Did you mean '\(line) \(nearest.name)'?"
  }

  /// Such as `annul-review`.
  private static func hyphenated(_ step: String) -> String {
    step.map { $0.isUppercase ? "-\($0.lowercased())" : "\($0)" }.joined()
  }

  /// The fewest letters to add, drop, replace or swap with a neighbour.
  private static func edits(_ typed: String, _ name: String) -> Int {
    let (typed, name) = (Array(typed.lowercased().prefix(64)), Array(name))
    var rows = [Array(0...name.count)]
    for (row, letter) in typed.enumerated() {
      var next = [row + 1]
      for (column, wanted) in name.enumerated() {
        let replaced = rows[row][column] + (letter == wanted ? 0 : 1)
        var least = min(replaced, rows[row][column + 1] + 1, next[column] + 1)
        if row > 0, column > 0, letter == name[column - 1], typed[row - 1] == wanted {
          least = min(least, rows[row - 1][column - 1] + 1)
        }
        next.append(least)
      }
      rows.append(next)
    }
    return rows[typed.count][name.count]
  }
}
