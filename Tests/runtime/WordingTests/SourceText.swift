/// A text in a source file, with `{1}`, `{2}` … where values stand.
///
/// Texts that are joined by `+` are one. What is joined to them and is no text is a value.
struct SourceText {
  /// What a text stands in.
  enum Place {
    /// An argument of a call.
    case argument(label: String, of: String)
    /// A value within another text.
    case value
    /// A statement, or what begins a block, by its first line.
    case statement(String)
  }

  let line: Int
  let text: String
  /// Whether the source says that it is of this type.
  let isWords: Bool
  /// Innermost first.
  let places: [Place]

  /// All texts of a source that `swift format` has formatted, in their order.
  static func all(in source: String) -> [SourceText] {
    var reader = SourceReader(source)
    reader.readCode(upTo: nil)
    return reader.texts.sorted { $0.line < $1.line }
  }
}

extension StringProtocol {
  /// Blanks before the text.
  fileprivate var margin: Int { prefix { $0 == " " }.count }
}

/// Reads as much of Swift as is needed to find texts and what they stand in.
private struct SourceReader {
  private let bytes: [UInt8]
  private let lines: [Substring]
  private var place = 0
  private var line = 0
  private var places: [SourceText.Place] = []
  private(set) var texts: [SourceText] = []

  init(_ source: String) {
    bytes = Array(source.utf8)
    lines = source.split(separator: "\n", omittingEmptySubsequences: false)
  }

  private var byte: UInt8? { place < bytes.count ? bytes[place] : nil }

  private func at(_ text: String) -> Bool { bytes[place...].starts(with: text.utf8) }

  private mutating func step(_ count: Int = 1) {
    for _ in 0..<count where place < bytes.count {
      if bytes[place] == UInt8(ascii: "\n") { line += 1 }
      place += 1
    }
  }

  private mutating func skipSpace() { while at(" ") || at("\n") { step() } }

  /// Reads up to one of these characters, or to the end of the file.
  mutating func readCode(upTo ends: String?) {
    while let next = byte {
      if let ends, ends.utf8.contains(next) { return }
      switch next {
      case UInt8(ascii: "/") where at("//"): while byte != nil, !at("\n") { step() }
      case UInt8(ascii: "\""): readTexts()
      case UInt8(ascii: "#") where at("#\""): readTexts()
      case UInt8(ascii: "("): read(.argument(label: "", of: nameBefore), upTo: ")")
      case UInt8(ascii: "["): read(.argument(label: "", of: ""), upTo: "]")
      case UInt8(ascii: "{"):
        places.append(.statement(statement(of: line)))
        read(.statement("\(lines[line])"), upTo: "}")
        places.removeLast()
      case UInt8(ascii: ","):
        setLabel("")
        step()
      case UInt8(ascii: ":"):
        let label = nameBefore
        let start = bytes[..<(place - label.utf8.count)].last { !" \n".utf8.contains($0) }
        if start.map({ "(,".utf8.contains($0) }) == true { setLabel(label) }
        step()
      default: step()
      }
    }
  }

  private mutating func setLabel(_ label: String) {
    guard case .argument(_, let name) = places.last else { return }
    places[places.count - 1] = .argument(label: label, of: name)
  }

  private mutating func read(_ inner: SourceText.Place, upTo end: String) {
    places.append(inner)
    step()
    readCode(upTo: end)
    step()
    places.removeLast()
  }

  /// Texts joined by `+`, as one.
  private mutating func readTexts() {
    let start = line
    // What is compared with a text and is not said.
    let before = bytes[..<place].reversed().drop { " \n".utf8.contains($0) }.prefix(4).reversed()
    let isCompared = ["case", "=="].contains {
      String(decoding: before, as: UTF8.self).hasSuffix($0)
    }
    let isJoined = bytes[..<place].last { !" \n".utf8.contains($0) } == UInt8(ascii: "+")
    var text = isJoined ? "{1}" : ""
    var values = isJoined ? 1 : 0
    while true {
      if at("\"") || at("#\"") {
        readText(into: &text, &values)
      } else {
        values += 1
        text += "{\(values)}"
        readCode(upTo: "+,)]}\n")
      }
      let end = (place, line)
      skipSpace()
      guard at("+ ") else {
        (place, line) = end
        break
      }
      step()
      skipSpace()
    }
    guard !isCompared else { return }
    let statement = SourceText.Place.statement(statement(of: start))
    let block = places.lastIndex { if case .statement = $0 { true } else { false } }
    places.insert(statement, at: block.map { $0 + 1 } ?? 0)
    texts.append(
      SourceText(line: start + 1, text: text, isWords: at(" as Words"), places: places.reversed()))
    places.remove(at: block.map { $0 + 1 } ?? 0)
  }

  /// The first line of the statement of the innermost block to which a line belongs.
  private func statement(of line: Int) -> String {
    var margin = 0
    for case .statement(let header) in places { margin = header.margin + 2 }
    return "\(lines[...line].last { !$0.isEmpty && $0.margin <= margin } ?? "")"
  }

  private mutating func readText(into text: inout String, _ values: inout Int) {
    let isRaw = at("#")
    let quotes = at("\"\"\"") ? "\"\"\"" : isRaw ? "\"#" : "\""
    step(quotes.count)
    var read: [UInt8] = []
    while let next = byte, !at(quotes) {
      if next == UInt8(ascii: "\\"), !isRaw {
        step()
        if at("(") {
          values += 1
          read += Array("{\(values)}".utf8)
          self.read(.value, upTo: ")")
        } else if at("\n") {
          skipSpace()
        } else {
          read.append(at("n") ? UInt8(ascii: "\n") : bytes[place])
          step()
        }
      } else {
        read.append(next)
        step()
      }
    }
    step(quotes.count)
    text += String(decoding: read, as: UTF8.self)
  }

  /// The name, with its dots, that ends here.
  private var nameBefore: String {
    let name = bytes[..<place].reversed().prefix { byte in
      byte == UInt8(ascii: "_") || byte == UInt8(ascii: ".")
        || UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
        || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20
    }
    return String(decoding: name.reversed(), as: UTF8.self)
  }
}
