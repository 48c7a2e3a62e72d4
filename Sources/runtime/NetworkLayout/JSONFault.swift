internal import Foundation

/// What is wrong with a JSON file that people write, and in which line.
enum JSONFault: Error, CustomStringConvertible {
  case notJSON(line: Int)
  case notUTF8
  case missing(path: [String])
  case unknown(JSONOutline.Field, meant: String?)
  case repeated(JSONOutline.Field)
  case wrongType(JSONOutline.Field)
  case other(String)

  var description: String {
    switch self {
    case .notJSON(let line):
      "line \(line): this is not JSON: check commas, quotes and brackets here and in the line above"
    case .notUTF8: "its encoding is not UTF-8, but perhaps GBK: save the file as UTF-8"
    case .missing(let path): "\(path.joined(separator: ".")) is missing"
    case .unknown(let field, let meant?):
      "line \(field.line): there is no field '\(field.name)': write '\(meant)'"
    case .unknown(let field, nil):
      "line \(field.line): there is no field '\(field.name)': correct its name, or remove it"
    case .repeated(let field):
      "line \(field.line): '\(field.name)' is given twice: remove one"
    case .wrongType(let field):
      "line \(field.line): the value of '\(field.name)' has the wrong type: write text in "
        + "quotes, whole numbers without, and lists in brackets"
    case .other(let reason): reason
    }
  }
}

extension JSONOutline {
  /// Reads a value from a text that has each field once, and no field that the value lacks.
  static func decode<Value: Codable>(
    _ type: Value.Type, from bytes: [UInt8]
  ) throws(JSONFault) -> Value {
    guard String(validating: bytes, as: UTF8.self) != nil else { throw .notUTF8 }
    let outline = JSONOutline(bytes)
    if let line = outline.brokenLine { throw .notJSON(line: line) }
    let (value, known): (Value, Any)
    do {
      value = try JSONDecoder().decode(type, from: Data(bytes))
      known = try JSONSerialization.jsonObject(with: try JSONEncoder().encode(value))
    } catch {
      throw outline.fault(error)
    }
    // A field that was not taken over would have no effect, unseen.
    var seen: Set<[String]> = []
    for field in outline.fields {
      guard seen.insert(field.path).inserted else { throw .repeated(field) }
      guard !has(known, field.path[...]) else { continue }
      // What is `nil` is not encoded.
      let names = names(in: value)
      guard field.literal == "null", names.contains(field.path.last ?? "") else {
        throw .unknown(field, meant: names.first(where: field.isMisspelling))
      }
    }
    return value
  }

  private func fault(_ error: any Error) -> JSONFault {
    switch error {
    case DecodingError.keyNotFound(let key, let context):
      let (parent, name) = (context.path, key.stringValue)
      let misspelt = fields.first { $0.path.dropLast() == parent[...] && $0.isMisspelling(name) }
      return misspelt.map { .unknown($0, meant: name) } ?? .missing(path: parent + [name])
    case DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context):
      return field(at: context.path).map { .wrongType($0) } ?? .notJSON(line: 1)
    case DecodingError.dataCorrupted(let context) where context.codingPath.isEmpty:
      // Foundation does not say which number is no whole one.
      let fraction = fields.first { $0.literal.map { Double($0) != nil && Int($0) == nil } == true }
      return fraction.map { .wrongType($0) } ?? .other("\(error)")
    default: return .other("\(error)")
    }
  }

  private static func has(_ document: Any, _ path: ArraySlice<String>) -> Bool {
    guard let step = path.first else { return true }
    if let fields = document as? [String: Any] {
      return fields[step].map { has($0, path.dropFirst()) } ?? false
    }
    guard let items = document as? [Any], let index = Int(step), items.indices.contains(index)
    else { return true }
    return has(items[index], path.dropFirst())
  }

  /// The names of a value's properties, also of those that are `nil`, and of all within them.
  private static func names(in value: Any) -> [String] {
    let mirror = Mirror(reflecting: value)
    let own = mirror.displayStyle == .struct ? mirror.children.compactMap(\.label) : []
    return own + mirror.children.flatMap { names(in: $0.value) }
  }
}

extension JSONOutline.Field {
  /// Its path without indexes: the line says which item is meant.
  fileprivate var name: String { path.filter { Int($0) == nil }.joined(separator: ".") }

  /// Whether this field's name differs from another only by case and one wrong, missing or extra
  /// letter, or two swapped ones. Short names that differ by a letter are other words.
  fileprivate func isMisspelling(_ name: String) -> Bool {
    guard let own = path.last, own != name else { return false }
    let changes = Array(own.lowercased()).difference(from: Array(name.lowercased()))
    return changes.count <= (name.count > 4 ? 2 : 1)
  }
}

extension DecodingError.Context {
  fileprivate var path: [String] { codingPath.map { $0.intValue?.description ?? $0.stringValue } }
}
