package import BuiltinContracts
internal import Cryptography
internal import Wire

// The contracts' messages as the desk spells them. The JSON of Protocol Buffers has amounts as
// texts, digests in Base64, and leaves out what is zero: integrators stumbled over all three.
extension JSON {
  /// Decodes a proven value. Only fields that are messages can be missing.
  package init(_ bytes: ArraySlice<UInt8>, as message: String) {
    let schema = Schema.fields(of: message)
    var valuesByField = [[JSON]](repeating: [], count: schema.count)
    var unread = bytes
    while let tag = unread.popVarint(), let number = unread.popVarint() {
      // A tag has the wire type in its three lowest bits, and the field's number above them.
      let hasLength = tag & 7 == 2
      var content = unread.prefix(hasLength ? Int(clamping: number) : 0)
      unread = unread.dropFirst(content.count)
      guard let index = schema.firstIndex(where: { $0.number == tag >> 3 }) else { continue }
      let field = schema[index]
      if hasLength, field.isVarint {
        while let value = content.popVarint() {
          valuesByField[index].append(JSON(field, value, []))
        }
      } else {
        valuesByField[index].append(JSON(field, number, content))
      }
    }
    self.init(
      zip(schema, valuesByField).compactMap { field, values in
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
}

extension Schema.Field {
  package var isInteger: Bool { type == "uint32" || type == "uint64" || type == "sint64" }
  package var isMessage: Bool { type != "string" && type != "bytes" && !isVarint }
  /// The fields of its message, or the values of its enumeration.
  package var parts: [Schema.Field] { Schema.fields(of: type) }
  fileprivate var isVarint: Bool { isInteger || type == "bool" || Schema.isEnumeration(type) }
}
