internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer

// The contracts' messages as the desk spells them. The JSON of Protocol Buffers has amounts as
// texts, digests in Base64, and leaves out what is zero: integrators stumbled over all three.
extension JSON {
  /// Decodes a proven value. Only fields that are messages can be missing.
  init(_ bytes: ArraySlice<UInt8>, as message: String) {
    let schema = Schema.fields(of: message)
    var found = [[JSON]](repeating: [], count: schema.count)
    var rest = bytes
    while !rest.isEmpty {
      let (tag, number) = (rest.popVarint(), rest.popVarint())
      let hasLength = tag & 7 == 2
      var content = rest.prefix(hasLength ? Int(clamping: number) : 0)
      rest = rest.dropFirst(content.count)
      guard let place = schema.firstIndex(where: { $0.number == tag >> 3 }) else { continue }
      let field = schema[place]
      if hasLength, field.isVarint {
        while !content.isEmpty { found[place].append(JSON(field, content.popVarint(), [])) }
      } else {
        found[place].append(JSON(field, number, content))
      }
    }
    self.init(
      zip(schema, found).compactMap { field, values in
        if field.isRepeated { return (field.name, .list(values)) }
        return (values.last ?? (field.isMessage ? nil : JSON(field, 0, []))).map {
          (field.name, $0)
        }
      })
  }

  private init(_ field: Schema.Field, _ number: UInt64, _ content: ArraySlice<UInt8>) {
    self =
      switch field.type {
      case "string": .text(String(decoding: content, as: UTF8.self))
      case "bytes": .text(Array(content).hex)
      case "bool": .flag(number != 0)
      case "uint32", "uint64": .number(number)
      case "sint64": .integer(Int64(number >> 1) ^ -Int64(number & 1))
      case _ where field.isMessage: JSON(content, as: field.type)
      default: .text(field.parts.first { $0.number == number }?.name ?? "\(number)")
      }
  }

  /// Encodes an object as a message, though not canonically.
  /// - Throws: Which field is unknown, or of another type.
  func encoded(as message: String, at path: String = "") throws(Problem) -> [UInt8] {
    let schema = Schema.fields(of: message)
    try allow(schema.map(\.name), at: path)
    var bytes: [UInt8] = []
    for field in schema {
      let name = path + field.name
      switch (self[field.name] ?? .null, field.isRepeated) {
      case (.null, _): continue
      case (.list(let values), true):
        for value in values { bytes += try value.encoded(as: field, named: name) }
      case (let value, true): throw .invalid(name, value, remedy: "give a list")
      case (let value, false): bytes += try value.encoded(as: field, named: name)
      }
    }
    return bytes
  }

  /// Refuses other fields: one of a wrong name would have no effect, unseen.
  func allow(_ names: [String], at path: String = "") throws(Problem) {
    guard let other = fields.keys.sorted().first(where: { !names.contains($0) }) else { return }
    guard !names.isEmpty else { throw .invalid(path + other, "", remedy: "leave it out") }
    throw .invalid(
      path + other, "", remedy: "leave it out; known here: \(names.joined(separator: ", "))")
  }

  private func encoded(as field: Schema.Field, named name: String) throws(Problem) -> [UInt8] {
    let tag = UInt64(field.number) << 3
    func number(_ value: some BinaryInteger) -> [UInt8] {
      tag.varint + UInt64(truncatingIfNeeded: value).varint
    }
    func content(_ bytes: [UInt8]) -> [UInt8] {
      (tag | 2).varint + UInt64(bytes.count).varint + bytes
    }
    switch (field.type, self) {
    case ("string", .text(let text)): return content(Array(text.utf8))
    case ("bytes", .text(let text)):
      guard let bytes = [UInt8](hex: text) else {
        throw .invalid(name, self, remedy: "give hexadecimal digits")
      }
      return content(bytes)
    case ("bool", .flag(let flag)): return number(flag ? 1 : 0)
    case ("uint32", .integer(let value)) where UInt32(exactly: value) != nil: return number(value)
    case ("uint64", .integer(let value)) where value >= 0: return number(value)
    case ("sint64", .integer(let value)): return number(value << 1 ^ value >> 63)
    case (_, .object) where field.isMessage:
      return content(try encoded(as: field.type, at: name + "."))
    case _ where Schema.isEnumeration(field.type):
      guard let value = field.parts.first(where: { $0.name == text?.uppercased() }) else {
        throw .invalid(name, self, oneOf: field.parts.map(\.name))
      }
      return number(value.number)
    default: throw .invalid(name, self, remedy: "give a value of type \(field.type)")
    }
  }
}

extension Schema.Field {
  var isInteger: Bool { type == "uint32" || type == "uint64" || type == "sint64" }
  var isMessage: Bool { type != "string" && type != "bytes" && !isVarint }
  /// The fields of its message, or the values of its enumeration.
  var parts: [Schema.Field] { Schema.fields(of: type) }
  fileprivate var isVarint: Bool { isInteger || type == "bool" || Schema.isEnumeration(type) }
}

extension ArraySlice<UInt8> {
  fileprivate mutating func popVarint() -> UInt64 {
    var (value, shift): (UInt64, UInt64) = (0, 0)
    while let byte = popFirst() {
      value |= UInt64(byte & 0x7f) << shift
      guard byte >= 0x80 else { break }
      shift += 7
    }
    return value
  }
}

extension UInt64 {
  fileprivate var varint: [UInt8] {
    self < 0x80 ? [UInt8(self)] : [UInt8(self & 0x7f | 0x80)] + (self >> 7).varint
  }
}
