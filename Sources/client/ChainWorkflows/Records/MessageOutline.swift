internal import BuiltinContracts
internal import Cryptography
package import Documents
internal import Foundation
package import SwiftProtobuf

extension Outline {
  /// How values are written.
  package enum Style {
    /// As `yilian KIND import` takes them: the JSON form of Protocol Buffers.
    case json
    /// Amounts in yuan, days with their dashes, codes with what they mean.
    case people
  }

  /// A message's fields in the order of its schema, under the names that forms have for them. What
  /// is not set is left out.
  package init(_ message: any Message, _ style: Style, without left: Set<String> = []) throws {
    let json = try JSONSerialization.jsonObject(with: try message.jsonUTF8Data() as Data)
    self.init(json as? [String: Any] ?? [:], type(of: message).protoMessageName, style, left)
  }

  private init(_ values: [String: Any], _ message: String, _ style: Style, _ left: Set<String> = [])
  {
    self.init(
      Schema.fields(of: message).filter { !left.contains($0.name) }.compactMap { field in
        guard let value = values[field.name] ?? field.unsaid(in: message, style) else {
          return nil
        }
        return Entry(
          key: style == .json ? field.name : field.shortName,
          label: field.label, value: Value(value, field, style))
      })
  }
}

extension Outline.Value {
  fileprivate init(_ value: Any, _ field: Schema.Field, _ style: Outline.Style) {
    switch value {
    case let values as [Any] where values.allSatisfy { $0 is [String: Any] }:
      self = .list(
        values.compactMap { ($0 as? [String: Any]).map { Outline($0, field.type, style) } })
    case let values as [Any]:
      let words = values.map { Self($0, field, style).words ?? "" }
      self = .text(words.joined(separator: ", "))
    case let value as [String: Any]: self = .group(Outline(value, field.type, style))
    case let value as NSNumber where field.type == "bool": self = .flag(value.boolValue)
    case let value as NSNumber where style == .json: self = .count(value.intValue)
    case _ where style == .json: self = .text("\(value)")
    default: self = Self(forPeople: "\(value)", field)
    }
  }

  private init(forPeople value: String, _ field: Schema.Field) {
    if field.isFen, let fen = Int64(value) {
      self = .text("\(Fen(rawValue: fen))")
    } else if field.isDate, let day = Int(value) {
      let date = CalendarDate(year: day / 10_000, month: day / 100 % 100, day: day % 100)
      self = .text(date.map { "\($0)" } ?? value)
    } else if field.name.hasSuffix("Bp"), let share = Int64(value) {
      self = .text("\(Fen(rawValue: share)) %")
    } else if field.name.hasSuffix("Ms"), let time = UInt64(value) {
      self = .text(isoTime(time))
    } else if field.type == "bytes", let bytes = Data(base64Encoded: value) {
      self = .text([UInt8](bytes).hex)
    } else {
      let meaning = Schema.label(of: value, in: field.type)
      self = .code(value, meaning: meaning.isEmpty ? nil : meaning)
    }
  }
}

extension Schema.Field {
  /// The value of a field whose absence says something that a reader must see.
  fileprivate func unsaid(in message: String, _ style: Outline.Style) -> Any? {
    if message.hasSuffix(".Check"), type == "bool" { return NSNumber(value: false) }
    guard style == .people else { return nil }
    guard let text = name == "years" ? "永久" : usual else { return nil }
    return text
  }

  fileprivate var isFen: Bool { type == "sint64" && (name == "fen" || name.hasSuffix("Fen")) }

  fileprivate var isDate: Bool { type == "uint32" && name.lowercased().hasSuffix("date") }

  /// Without the unit that people are shown the value in.
  fileprivate var shortName: String {
    if isFen, name == "fen" { return "amount" }
    return isFen ? String(name.dropLast(3)) : name.hasSuffix("Bp") ? String(name.dropLast(2)) : name
  }
}
