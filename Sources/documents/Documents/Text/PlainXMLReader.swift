/// Reads the plainest XML in one pass: elements with ASCII names, and text.
///
/// It gives up on attributes, prefixes, references, comments and every fault. `XMLReader` then
/// reads the file, so each refusal has one source.
struct PlainXMLReader {
  private let text: [UInt8]
  private var position: Int = 0
  /// Where the names of the open elements lie.
  private var open: [Range<Int>] = []

  /// Reads valid UTF-8 into a tree.
  /// - Returns: False if the text is for `XMLReader`; the builder is then of no use.
  static func read(_ text: [UInt8], into builder: inout DocumentBuilder) -> Bool {
    var reader = PlainXMLReader(text: text)
    reader.open.reserveCapacity(16)
    reader.skipDeclaration()
    reader.skip { $0.isXMLSpace }
    guard reader.take("<"), reader.readStart(into: &builder) else { return false }
    while !reader.open.isEmpty {
      guard reader.readText(into: &builder), reader.take("<"),
        reader.take("/") ? reader.readEnd(into: &builder) : reader.readStart(into: &builder)
      else { return false }
    }
    reader.skip { $0.isXMLSpace }
    return reader.position == text.count
  }

  private mutating func skipDeclaration() {
    guard text.starts(with: "<?xml ".utf8), let end = text.offset(of: "?>") else { return }
    position = end + 2
  }

  private mutating func readStart(into builder: inout DocumentBuilder) -> Bool {
    let name = skip { $0.isLetter || $0.isDigit || $0 == UInt8(ascii: "_") }
    skip { $0.isXMLSpace }
    let isEmpty = take("/")
    guard !name.isEmpty, !text[name.lowerBound].isDigit, take(">") else { return false }
    do { try builder.start(builder.name(text.span.extracting(name))) } catch { return false }
    if isEmpty { builder.end() } else { open.append(name) }
    return true
  }

  private mutating func readEnd(into builder: inout DocumentBuilder) -> Bool {
    let name = open.removeLast()
    guard position + name.count < text.count else { return false }
    for offset in 0..<name.count where text[position + offset] != text[name.lowerBound + offset] {
      return false
    }
    position += name.count
    builder.end()
    return take(">")
  }

  /// White space alone is no text. XML would turn a carriage return within text into a line feed.
  private mutating func readText(into builder: inout DocumentBuilder) -> Bool {
    let space = skip { $0.isXMLSpace }
    guard !skip(while: { $0 != UInt8(ascii: "<") }).isEmpty else { return true }
    let content = space.lowerBound..<position
    for index in content {
      switch text[index] {
      case 0x09, 0x0A: continue
      case ..<0x20, UInt8(ascii: "&"), UInt8(ascii: ">"): return false
      // U+FFFE and U+FFFF are no characters of XML.
      case 0xEF where text[index...].starts(with: [0xEF, 0xBF]): return false
      default: continue
      }
    }
    builder.text(String(decoding: text[content], as: UTF8.self))
    return true
  }

  private mutating func take(_ sign: Unicode.Scalar) -> Bool {
    guard position < text.count, text[position] == UInt8(ascii: sign) else { return false }
    position += 1
    return true
  }

  @discardableResult
  private mutating func skip(while passes: (UInt8) -> Bool) -> Range<Int> {
    let start = position
    while position < text.count, passes(text[position]) { position += 1 }
    return start..<position
  }
}

extension UInt8 {
  fileprivate var isLetter: Bool { (self | 0x20) &- UInt8(ascii: "a") < 26 }
}
