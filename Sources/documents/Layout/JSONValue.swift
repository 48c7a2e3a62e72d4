internal import FoundationEssentials

/// JSON of any shape.
enum JSONValue: Decodable {
  /// A text, or a number or truth value as text; empty for `null`.
  case text(String)
  case list([JSONValue])
  case object([String: JSONValue])

  /// - Returns: `nil` for what is no JSON, or has too many values or levels.
  init?(_ bytes: some Collection<UInt8>) {
    // Each value but the first follows one of these marks.
    guard bytes.count(where: ",[{".utf8.contains) < RenderingLimits.values,
      let value = try? JSONDecoder().decode(Self.self, from: Data(bytes))
    else { return nil }
    self = value
  }

  init(from decoder: any Decoder) throws {
    guard decoder.codingPath.count <= RenderingLimits.depth else { throw RenderingFault.tooLarge }
    let value = try decoder.singleValueContainer()
    if value.decodeNil() {
      self = .text("")
    } else if let text = try? value.decode(String.self) {
      self = .text(text)
    } else if let flag = try? value.decode(Bool.self) {
      self = .text("\(flag)")
    } else if let number = try? value.decode(Decimal.self) {
      self = .text("\(number)")
    } else if let list = try? value.decode([JSONValue].self) {
      self = .list(list)
    } else {
      self = .object(try value.decode([String: JSONValue].self))
    }
  }
}
