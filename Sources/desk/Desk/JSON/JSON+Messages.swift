internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import Workflows

extension JSON {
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

extension UInt64 {
  fileprivate var varint: [UInt8] {
    self < 0x80 ? [UInt8(self)] : [UInt8(self & 0x7f | 0x80)] + (self >> 7).varint
  }
}
