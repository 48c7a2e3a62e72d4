/// A language in which the programs speak to people.
public enum Language: String, CaseIterable, Sendable {
  case english = "en"
  case chinese = "zh"

  /// The language of what is written now. A program binds the one that its user chose. Everything
  /// else is English: logs, files, and what other programs read.
  @TaskLocal public static var current = Language.english

  /// The variable that chooses the language where the command line does not.
  public static let variable = "YILIAN_LANG"

  /// The language that a command line and its environment choose, in this order: the option
  /// `--lang`, `YILIAN_LANG`, and the locale in `LC_ALL`, `LC_MESSAGES` or `LANG`. With `--json` it
  /// is English, since programs read the answer.
  /// - Parameter arguments: Loses `--lang` and its value, which may stand anywhere.
  /// - Throws: The value of `--lang` if it names no language.
  public static func choose(
    _ arguments: inout [String], environment: [String: String]
  ) throws(UnknownLanguage) -> Language {
    let named = try removeOption(from: &arguments)
    guard !arguments.contains("--json") else { return .english }
    if let named { return named }
    let locale = [variable, "LC_ALL", "LC_MESSAGES", "LANG"].lazy
      .compactMap { environment[$0] }.first { !$0.isEmpty }
    return locale?.hasPrefix(chinese.rawValue) == true ? .chinese : .english
  }

  private static func removeOption(
    from arguments: inout [String]
  ) throws(UnknownLanguage) -> Language? {
    guard
      let place = arguments.prefix(while: { $0 != "--" })
        .firstIndex(where: { $0 == "--lang" || $0.hasPrefix("--lang=") })
    else { return nil }
    var name = arguments.remove(at: place)
    if name == "--lang" {
      name = arguments.indices.contains(place) ? arguments.remove(at: place) : ""
    } else {
      name.removeFirst("--lang=".count)
    }
    guard let language = Language(rawValue: name) else { throw UnknownLanguage(name: name) }
    return language
  }
}

/// What `--lang` was given instead of a language.
public struct UnknownLanguage: Error, Hashable {
  public let name: String

  /// What is wrong, and what to do.
  public var words: Words { "--lang is '\(name)': use en or zh" }
}
