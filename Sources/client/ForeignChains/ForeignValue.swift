internal import Cryptography
internal import Foundation

/// A value of JSON, or of an event's field. Numbers keep their digits.
package indirect enum ForeignValue: Hashable, Sendable {
  case text(String)
  case number(String)
  case flag(Bool)
  /// In JSON as base64.
  case bytes([UInt8])
  case list([ForeignValue])
  case fields([String: ForeignValue])
  case null

  private static let depthMax: Int = 32

  /// `nil` also if an object has a name twice: programs differ on which of the values counts.
  package init?(json bytes: [UInt8]) {
    guard let names = Self.countNames(bytes),
      let value = try? JSONDecoder().decode(Self.self, from: Data(bytes)), value.nameCount == names
    else { return nil }
    self = value
  }

  /// With sorted names, and without blanks.
  package var json: [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array((try? encoder.encode(self)) ?? Data())
  }

  /// A field by its name, or an element by its index.
  package subscript(name: String) -> ForeignValue? {
    switch self {
    case .fields(let fields): fields[name]
    case .list(let list): UInt16(name).flatMap { list.dropFirst(Int($0)).first }
    default: nil
    }
  }

  /// A text, a number or a flag as it is written; bytes if they are UTF-8.
  package var text: String? {
    switch self {
    case .text(let text), .number(let text): text
    case .flag(let flag): "\(flag)"
    case .bytes(let bytes): String(validating: bytes, as: UTF8.self)
    case .list, .fields, .null: nil
    }
  }

  /// Bytes as they are, a text in UTF-8, anything else as JSON.
  package var content: [UInt8] {
    if case .bytes(let bytes) = self { bytes } else { text.map { Array($0.utf8) } ?? json }
  }

  package var elements: [ForeignValue]? { if case .list(let list) = self { list } else { nil } }

  /// The bytes of a text in hexadecimal, with or without `0x`.
  package var hexadecimal: [UInt8]? { text.flatMap { [UInt8](hex: $0.withoutHexMark) } }

  private var nameCount: Int {
    switch self {
    case .fields(let fields): fields.values.reduce(fields.count) { $0 + $1.nameCount }
    case .list(let list): list.reduce(0) { $0 + $1.nameCount }
    default: 0
    }
  }

  /// The names of all objects; `nil` if they lie too deep. The decoder would recurse 512 levels
  /// deep, on a thread with a small stack.
  private static func countNames(_ bytes: [UInt8]) -> Int? {
    var (depth, names, isText, index) = (0, 0, false, 0)
    while index < bytes.count, depth <= depthMax {
      let byte = bytes[index]
      index += isText && byte == 0x5c ? 2 : 1
      if byte == 0x22 { isText.toggle() }
      if !isText, byte | 0x20 == 0x7b { depth += 1 }
      if !isText, byte | 0x20 == 0x7d { depth -= 1 }
      if !isText, byte == 0x3a { names += 1 }
    }
    return depth <= depthMax ? names : nil
  }
}

extension ForeignValue: Codable {
  package init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    if value.decodeNil() {
      self = .null
    } else if let text = try? value.decode(String.self) {
      self = .text(text)
    } else if let flag = try? value.decode(Bool.self) {
      self = .flag(flag)
    } else if let number = try? value.decode(Decimal.self) {
      self = .number("\(number)")
    } else if (try? decoder.unkeyedContainer()) != nil {
      self = .list(try value.decode([ForeignValue].self))
    } else {
      self = .fields(try value.decode([String: ForeignValue].self))
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var value = encoder.singleValueContainer()
    switch self {
    case .text(let text): try value.encode(text)
    case .number(let digits): try value.encode(Decimal(string: digits))
    case .flag(let flag): try value.encode(flag)
    case .bytes(let bytes): try value.encode(Data(bytes))
    case .list(let list): try value.encode(list)
    case .fields(let fields): try value.encode(fields)
    case .null: try value.encodeNil()
    }
  }
}

extension String {
  package var withoutHexMark: String { hasPrefix("0x") ? String(dropFirst(2)) : self }
}
