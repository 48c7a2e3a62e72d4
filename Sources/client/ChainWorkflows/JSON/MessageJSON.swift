internal import BuiltinContracts
internal import Foundation
package import SwiftProtobuf
package import Wording

extension Message {
  /// Says which field of a JSON text this message refuses, its value, and what the field takes.
  ///
  /// The decoder names no field, so it is asked about one field after the other.
  package static func fault(ofJSON text: [UInt8]) -> Words {
    guard let object = try? JSONSerialization.jsonObject(with: Data(text)) as? [String: Any] else {
      return "the text is not a JSON object"
    }
    let search = FieldSearch { value in
      guard let json = try? JSONSerialization.data(withJSONObject: value) else { return false }
      return (try? Self(jsonUTF8Data: json)) != nil
    }
    return search.fault(in: object, of: protoMessageName, at: "", under: [])
      ?? "a field stands twice, or beside one that excludes it: keep one"
  }
}

/// Finds the field for which a decoder refuses an object.
private struct FieldSearch {
  private static let depthMax: Int = 16

  /// A step from an object into one of its values.
  enum Step {
    case field(String)
    case element
  }

  let decodes: (Any) -> Bool

  /// Whether the decoder takes a value at the end of these steps, with nothing beside it.
  private func accepts(_ value: Any, under steps: [Step]) -> Bool {
    decodes(
      steps.reversed().reduce(value) { (inner, step) -> Any in
        if case .field(let key) = step { return [key: inner] }
        return [inner]
      })
  }

  func fault(
    in object: [String: Any], of message: String, at path: String, under above: [Step]
  ) -> Words? {
    let fields = Schema.fields(of: message)
    for (key, value) in object.sorted(by: { $0.key < $1.key }) {
      let steps = above + [.field(key)]
      if accepts(value, under: steps) { continue }
      let name = path.isEmpty ? key : "\(path).\(key)"
      guard accepts(NSNull(), under: steps) else {
        let known = fields.isEmpty ? message : fields.map(\.name).joined(separator: ", ")
        return path.isEmpty
          ? "there is no field '\(key)': see \(known)"
          : "'\(path)' has no field '\(key)': see \(known)"
      }
      let plain = key.lowercased().filter { $0 != "_" }
      let field = fields.first { $0.name.lowercased() == plain }
      let isList = accepts([Any](), under: steps)
      guard isList else { return fault(of: value, field, at: name, under: steps) }
      guard let values = value as? [Any] else {
        return "'\(name)' is \(shownJSON(value)): give a list"
      }
      guard let index = values.firstIndex(where: { !accepts([$0], under: steps) }) else { continue }
      return fault(of: values[index], field, at: "\(name)[\(index)]", under: steps + [.element])
    }
    return nil
  }

  private func fault(
    of value: Any, _ field: Schema.Field?, at name: String, under steps: [Step]
  ) -> Words? {
    let isMessage = accepts([String: Any](), under: steps)
    if isMessage, let object = value as? [String: Any],
      name.count(where: \.isPunctuation) < Self.depthMax
    {
      return fault(in: object, of: field?.type ?? "the schema", at: name, under: steps)
    }
    let remedy: Words = isMessage ? "give an object" : Self.remedy(field)
    return "'\(name)' is \(shownJSON(value)): \(remedy)"
  }

  private static func remedy(_ field: Schema.Field?) -> Words {
    guard let field else { return "give a value of the type that the schema has for it" }
    if Schema.isEnumeration(field.type) {
      return "use \(Schema.fields(of: field.type).map(\.name).joined(separator: ", "))"
    }
    let name = field.name.lowercased()
    switch field.type {
    case "string": return "give a text in quotes"
    case "bool": return "give true or false"
    case "bytes": return "give Base64 in quotes"
    case _ where name.hasSuffix("fen"): return "give a whole number of fen"
    case _ where name.hasSuffix("date"): return "give the day as a number yyyymmdd"
    case "sint64": return "give a whole number"
    default: return "give a whole number that is not negative"
    }
  }
}

/// A value of a JSON text as it was written, cut if it is long.
package func shownJSON(_ value: Any) -> String {
  if let number = value as? NSNumber, Double(number.description) != nil, !(value is Bool) {
    return number.description
  }
  let options: JSONSerialization.WritingOptions = [.fragmentsAllowed, .withoutEscapingSlashes]
  let json = (try? JSONSerialization.data(withJSONObject: value, options: options)) ?? Data()
  let text = String(decoding: json, as: UTF8.self)
  return text.count <= 80 ? text : text.prefix(80) + "…"
}
