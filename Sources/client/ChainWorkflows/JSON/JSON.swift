internal import Foundation

/// A value of JSON. Numbers are whole: amounts are in fen, times in milliseconds.
package enum JSON: Hashable, Sendable {
  case null
  case flag(Bool)
  case integer(Int64)
  case text(String)
  case list([JSON])
  case object([String: JSON])

  package static func number(_ number: some BinaryInteger) -> JSON {
    .integer(Int64(clamping: number))
  }

  package static func texts(_ texts: some Sequence<String>) -> JSON { .list(texts.map(JSON.text)) }

  package static func base64(_ bytes: [UInt8]) -> JSON { .text(Data(bytes).base64EncodedString()) }

  /// - Returns: `nil` if the bytes are no JSON, or have a number that is not whole.
  package static func read(_ bytes: some Sequence<UInt8>) -> JSON? {
    try? JSONDecoder().decode(JSON.self, from: Data(bytes))
  }

  package var text: String? { if case .text(let text) = self { text } else { nil } }

  package var fields: [String: JSON] { if case .object(let fields) = self { fields } else { [:] } }

  package subscript(name: String) -> JSON? {
    @inline(never) get { fields[name] }
    @inline(never) set {
      var fields = fields
      fields[name] = newValue
      self = .object(fields)
    }
  }

  /// The fields of both objects; those of the second win.
  @inline(never)
  package static func + (first: JSON, second: JSON) -> JSON {
    .object(first.fields.merging(second.fields) { $1 })
  }

  package var encoded: [UInt8] { (try? Self.bytes(of: self)) ?? [] }

  package static func bytes(of value: some Encodable) throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array(try encoder.encode(value))
  }
}

extension JSON: Codable {
  /// No request is deeper, and a stranger's must not use up the stack.
  private static let depthMax = 16

  package init(from decoder: any Decoder) throws {
    guard decoder.codingPath.count < Self.depthMax else { throw CocoaError(.coderInvalidValue) }
    let value = try decoder.singleValueContainer()
    self =
      if value.decodeNil() {
        .null
      } else if let text = try? value.decode(String.self) {
        .text(text)
      } else if let number = try? value.decode(Int64.self) {
        .integer(number)
      } else if let flag = try? value.decode(Bool.self) {
        .flag(flag)
      } else if let list = try? value.decode([JSON].self) {
        .list(list)
      } else {
        .object(try value.decode([String: JSON].self))
      }
  }

  package func encode(to encoder: any Encoder) throws {
    var value = encoder.singleValueContainer()
    switch self {
    case .null: try value.encodeNil()
    case .flag(let flag): try value.encode(flag)
    case .integer(let number): try value.encode(number)
    case .text(let text): try value.encode(text)
    case .list(let list): try value.encode(list)
    case .object(let fields): try value.encode(fields)
    }
  }
}

extension JSON: ExpressibleByStringInterpolation, ExpressibleByBooleanLiteral,
  ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
  package init(stringLiteral text: String) { self = .text(text) }
  package init(booleanLiteral flag: Bool) { self = .flag(flag) }
  package init(arrayLiteral list: JSON...) { self = .list(list) }
  package init(dictionaryLiteral fields: (String, JSON)...) { self.init(fields) }
  // Hundreds of literals end here.
  @inline(never)
  package init(_ fields: [(String, JSON)]) { self = .object(Dictionary(fields) { $1 }) }
}
