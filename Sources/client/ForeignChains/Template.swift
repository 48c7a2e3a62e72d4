internal import Cryptography
internal import Documents
internal import Foundation

// A template is JSON whose texts name fields of a record: docs/spec/38-foreign-chains.md.

extension ForeignValue {
  private enum Filter: String, CaseIterable {
    case base64, hex, json, fen, yuan, date, number, optional
    case toBase64 = "to-base64"
  }

  private enum Piece {
    case literal(String)
    case field(path: String, [Filter])
  }

  /// This template with the values of a record.
  package func filled(from record: ForeignValue) throws(ForeignFault) -> ForeignValue {
    switch self {
    case .text(let text): return try Self.fill(text, from: record)
    case .list(let list):
      return .list(try list.map { (item) throws(ForeignFault) in try item.filled(from: record) })
    case .fields(let fields):
      if let each = fields["$each"], let form = fields["as"] {
        guard let items = try each.filled(from: record).elements else {
          throw ForeignFault(.mapping, "$each \(each.text ?? "") is not a list")
        }
        return .list(try items.map { (item) throws(ForeignFault) in try form.filled(from: item) })
      }
      var filled: [String: ForeignValue] = [:]
      for (name, template) in fields.sorted(by: { $0.key < $1.key }) {
        let value = try template.filled(from: record)
        if value != .null { filled[name] = value }
      }
      return .fields(filled)
    case .number, .flag, .bytes, .null: return self
    }
  }

  /// Refuses a template that no record can fill.
  func checkTemplate() throws(ForeignFault) {
    switch self {
    case .text(let text): _ = try Self.pieces(of: text)
    case .list(let list): for item in list { try item.checkTemplate() }
    case .fields(let fields): for name in fields.keys.sorted() { try fields[name]?.checkTemplate() }
    case .number, .flag, .bytes, .null: break
    }
  }

  /// Whether filling leaves it as it is.
  var isLiteral: Bool { !(text ?? "{").contains("{") }

  private static func fill(_ text: String, from record: Self) throws(ForeignFault) -> Self {
    let pieces = try pieces(of: text)
    var result = ""
    for piece in pieces {
      switch piece {
      case .literal(let literal): result += literal
      case .field(let path, let filters):
        let value = try record.value(at: path, filters)
        guard pieces.count > 1 else { return value }
        guard let part = value == .null ? "" : value.text else {
          throw ForeignFault(.mapping, "\(path) is not a text or a number")
        }
        result += part
      }
    }
    return .text(result)
  }

  private static func pieces(of text: String) throws(ForeignFault) -> [Piece] {
    var pieces: [Piece] = []
    var rest = text[...]
    while let open = rest.firstIndex(of: "{") {
      if open > rest.startIndex { pieces.append(.literal(String(rest[..<open]))) }
      guard let close = rest[open...].firstIndex(of: "}") else {
        throw ForeignFault(.trustRoot, "the template '\(text)' lacks a }")
      }
      let words = rest[open..<close].dropFirst().components(separatedBy: "|")
      let filters = words.dropFirst().compactMap(Filter.init)
      guard filters.count == words.count - 1 else {
        let known = Filter.allCases.map(\.rawValue).joined(separator: ", ")
        throw ForeignFault(.trustRoot, "the template '\(text)' has a filter other than \(known)")
      }
      pieces.append(.field(path: words[0], filters))
      rest = rest[close...].dropFirst()
    }
    return rest.isEmpty ? pieces : pieces + [.literal(String(rest))]
  }

  private func value(at path: String, _ filters: [Filter]) throws(ForeignFault) -> Self {
    var value = self
    for name in path.split(separator: ".") { value = value[String(name)] ?? .null }
    if filters.contains(.optional), value == .null || value == .text("") { return .null }
    guard value != .null else { throw ForeignFault(.mapping, "the field \(path) is missing") }
    for filter in filters {
      guard let converted = value.converted(by: filter) else {
        // A field may hold a whole file, and with it names.
        let shown = value.text.flatMap { $0.utf8.count <= 24 ? "'\($0)'" : nil } ?? "a value"
        throw ForeignFault(.mapping, "\(path) is \(shown) that '\(filter.rawValue)' cannot read")
      }
      value = converted
    }
    return value
  }

  private func converted(by filter: Filter) -> Self? {
    switch filter {
    case .base64: text.flatMap { Data(base64Encoded: $0) }.map { .bytes(Array($0)) }
    case .toBase64: .text(Data(content).base64EncodedString())
    case .hex: hexadecimal.map(Self.bytes)
    case .json: Self(json: content)
    case .fen: text.flatMap { Fen(yuan: $0) }.map { .number("\($0.rawValue)") }
    case .yuan: text.flatMap { Int64($0) }.map { .text("\(Fen(rawValue: $0))") }
    case .date: text.flatMap { WrittenDate($0) }.map { .number("\($0.date.number)") }
    case .number: text.flatMap { Int64($0) }.map { .number("\($0)") }
    case .optional: self
    }
  }
}
