internal import Foundation

/// Where the fields of a JSON text are. Foundation reads values, but does not name lines.
struct JSONOutline {
  struct Field {
    /// Names and indexes from the top down to this field.
    let path: [String]
    let line: Int
    /// The number, `true`, `false` or `null` as written; `nil` for any other value.
    var literal: String?
  }

  private struct Broken: Error {}

  /// Keeps the recursion short; no file of ours is nested a tenth as deep.
  private static let depthMax = 64

  /// In the order of the text, up to where it breaks.
  private(set) var fields: [Field] = []
  /// The line at which the text stops being JSON; `nil` if it is JSON to its end.
  private(set) var brokenLine: Int?
  private var rest: ArraySlice<UInt8>
  private var line = 1

  init(_ bytes: [UInt8]) {
    // Editors on Windows begin a file with a byte order mark.
    rest = bytes.dropFirst(bytes.starts(with: [0xef, 0xbb, 0xbf]) ? 3 : 0)
    do {
      try readValue(at: [])
      skipSpace()
      if !rest.isEmpty { brokenLine = line }
    } catch {
      brokenLine = line
    }
  }

  /// The field at a path, or else the nearest that contains it.
  func field(at path: [String]) -> Field? { fields.last { path.starts(with: $0.path) } }

  @discardableResult
  private mutating func readValue(at path: [String]) throws(Broken) -> String? {
    guard path.count < Self.depthMax else { throw Broken() }
    if take("{") {
      while !take("}") {
        try readField(at: path + [try readText()])
        guard take(",") || isNext("}") else { throw Broken() }
      }
    } else if take("[") {
      var index = 0
      while !take("]") {
        try readValue(at: path + ["\(index)"])
        guard take(",") || isNext("]") else { throw Broken() }
        index += 1
      }
    } else if isNext("\"") {
      _ = try readText()
    } else {
      return try readLiteral()
    }
    return nil
  }

  private mutating func readField(at path: [String]) throws(Broken) {
    let index = fields.count
    fields.append(Field(path: path, line: line))
    guard take(":") else { throw Broken() }
    let literal = try readValue(at: path)
    fields[index].literal = literal
  }

  private mutating func readText() throws(Broken) -> String {
    guard take("\"") else { throw Broken() }
    var quoted = [UInt8(ascii: "\"")]
    while let byte = rest.popFirst() {
      quoted.append(byte)
      if byte == UInt8(ascii: "\"") { break }
      if byte == UInt8(ascii: "\\"), let escaped = rest.popFirst() { quoted.append(escaped) }
    }
    guard let text = try? JSONDecoder().decode(String.self, from: Data(quoted)) else {
      throw Broken()
    }
    return text
  }

  private mutating func readLiteral() throws(Broken) -> String {
    let bytes = rest.prefix { !",]} \t\r\n".utf8.contains($0) }
    rest = rest.dropFirst(bytes.count)
    let literal = String(decoding: bytes, as: UTF8.self)
    guard literal.wholeMatch(of: #/true|false|null|-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/#) != nil
    else { throw Broken() }
    return literal
  }

  private mutating func take(_ mark: Unicode.Scalar) -> Bool {
    guard isNext(mark) else { return false }
    rest.removeFirst()
    return true
  }

  private mutating func isNext(_ mark: Unicode.Scalar) -> Bool {
    skipSpace()
    return rest.first == UInt8(ascii: mark)
  }

  private mutating func skipSpace() {
    while let byte = rest.first, " \t\r\n".utf8.contains(byte) {
      if byte == UInt8(ascii: "\n") { line += 1 }
      rest.removeFirst()
    }
  }
}
