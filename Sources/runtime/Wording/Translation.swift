/// An entry of a gettext catalogue (`.po`).
struct Translation: Equatable {
  /// `msgctxt`: a scope, followed by `#2`, `#3` … for its further texts.
  private(set) var key = ""
  /// `msgid`: the English text, as the source has it.
  private(set) var english = ""
  /// `msgstr`
  private(set) var chinese = ""

  /// A code, a command and its option, or a type and its member.
  var scope: String { String(key.prefix { $0 != "#" }) }

  var pair: (english: String, chinese: String) { (english, chinese) }

  /// The translated entries of a catalogue, without its header and its obsolete entries.
  static func all(in catalogue: String) -> [Translation] {
    var entries: [Translation] = []
    var entry = Translation()
    var keyword = ""
    let lines = catalogue.utf8.split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    for line in lines {
      if line.isEmpty {
        entries.append(entry)
        entry = Translation()
      }
      guard let quote = line.firstIndex(of: UInt8(ascii: "\"")) else { continue }
      let head = String(decoding: line[..<quote], as: UTF8.self)
      // A string without a keyword continues the one above it.
      if !head.isEmpty { keyword = head }
      let text = unescaped(line[quote...].dropFirst().dropLast())
      switch keyword {
      case "msgctxt ": entry.key += text
      case "msgid ": entry.english += text
      case "msgstr ": entry.chinese += text
      default: break
      }
    }
    return (entries + [entry]).filter { !$0.english.isEmpty && !$0.chinese.isEmpty }
  }

  /// Removes the backslash before a quote or a backslash. Texts have no other escapes.
  private static func unescaped(_ text: Substring.UTF8View) -> String {
    guard text.contains(UInt8(ascii: "\\")) else { return String(decoding: text, as: UTF8.self) }
    var isEscaped = false
    let bytes = text.filter { byte in
      isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      return !isEscaped
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
