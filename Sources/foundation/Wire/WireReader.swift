public import Foundation
public import SwiftProtobuf

/// Reads the fields of a canonical encoding, which the caller asks for in order of number.
///
/// Each method takes the next field if it has the number and type asked for and is written in the
/// one way that W2 allows. Otherwise it answers `nil` and takes nothing. So whatever is unknown,
/// out of order, repeated, padded or cut off is left over, and `isAtEnd` alone is the verdict.
/// - Source: docs/spec/01-encoding.md, rule W2.
public struct WireReader: Sendable {
  /// Messages within messages, the outermost included.
  static let depthMax = 16

  private let input: [UInt8]
  /// Where the next field begins.
  public private(set) var position: Int
  /// Of the message that is being read.
  private var end: Int
  private var depth = 1

  public init(_ bytes: [UInt8], from start: Int = 0) {
    (input, position, end) = (bytes, start, bytes.count)
  }

  /// Reads a message that lies within a longer buffer.
  package init(_ bytes: [UInt8], in range: Range<Int>) {
    (input, position, end) = (bytes, range.lowerBound, range.upperBound)
  }

  /// Whether all bytes were taken.
  public var isAtEnd: Bool { position == end }

  public mutating func uint64(_ number: Int) -> UInt64? { scalar(number, Self.uint64(of:)) }

  public mutating func uint32(_ number: Int) -> UInt32? { scalar(number, Self.uint32(of:)) }

  public mutating func sint64(_ number: Int) -> Int64? { scalar(number, Self.sint64(of:)) }

  public mutating func bool(_ number: Int) -> Bool? { scalar(number) { $0 == 1 ? true : nil } }

  /// A case of an enumeration, be it one that the schema does not know.
  @inlinable
  public mutating func enumeration<Case: SwiftProtobuf.Enum>(_ number: Int, _: Case.Type) -> Case? {
    int32(number).flatMap { Case(rawValue: Int($0)) }
  }

  @usableFromInline
  mutating func int32(_ number: Int) -> Int32? {
    scalar(number) { Int32(exactly: Int64(bitPattern: $0)) }
  }

  /// - Parameter evenEmpty: For an element of a list or a case of a choice, which have no default.
  public mutating func bytes(_ number: Int, evenEmpty: Bool = false) -> [UInt8]? {
    delimited(number, evenEmpty) { [UInt8]($0) }
  }

  /// Where `bytes` would copy from.
  package mutating func range(_ number: Int, evenEmpty: Bool = false) -> Range<Int>? {
    guard let content = content(of: number), evenEmpty || !content.isEmpty else { return nil }
    position = content.upperBound
    return content
  }

  /// All elements of a list of bytes, or of messages that stay encoded.
  public mutating func list(_ number: Int) -> [[UInt8]] {
    var elements: [[UInt8]] = []
    while let element = bytes(number, evenEmpty: true) { elements.append(element) }
    return elements
  }

  /// As `bytes`, for generated messages.
  public mutating func data(_ number: Int, evenEmpty: Bool = false) -> Data? {
    delimited(number, evenEmpty) { Data(buffer: $0) }
  }

  /// As `bytes`, if they are UTF-8.
  public mutating func string(_ number: Int, evenEmpty: Bool = false) -> String? {
    delimited(number, evenEmpty) { bytes in
      bytes.allSatisfy { $0 < 0x80 }
        ? String(decoding: bytes, as: UTF8.self) : String(validating: bytes, as: UTF8.self)
    }
  }

  /// A list of numbers, which is one field.
  public mutating func packed<Value>(_ number: Int, _ convert: (UInt64) -> Value?) -> [Value]? {
    nested(number) { list in
      var values: [Value] = []
      while let next = list.varint(at: list.position), let value = convert(next.value) {
        values.append(value)
        list.position = next.end
      }
      return values.isEmpty ? nil : values
    }
  }

  @inlinable
  public mutating func message<Inner: WireMessage>(_ number: Int, _: Inner.Type) -> Inner? {
    nested(number) { reader in
      var message = Inner()
      message.read(from: &reader)
      return message
    }
  }

  /// A message, if `read` takes all its fields.
  @inlinable
  public mutating func nested<Value>(_ number: Int, _ read: (inout Self) -> Value?) -> Value? {
    guard let outer = enter(number) else { return nil }
    let value = read(&self)
    return leave(to: outer, isRead: value != nil) ? value : nil
  }

  /// - Returns: What was unread before.
  @usableFromInline
  mutating func enter(_ number: Int) -> Range<Int>? {
    guard depth < Self.depthMax, let content = content(of: number) else { return nil }
    defer { (position, end, depth) = (content.lowerBound, content.upperBound, depth + 1) }
    return position..<end
  }

  /// - Returns: Whether the field is taken.
  @usableFromInline
  mutating func leave(to outer: Range<Int>, isRead: Bool) -> Bool {
    let isTaken = isRead && isAtEnd
    if !isTaken { position = outer.lowerBound }
    (end, depth) = (outer.upperBound, depth - 1)
    return isTaken
  }

  /// The number that a varint stands for in a field of this type; `nil` if it is too large.
  public static func uint64(of varint: UInt64) -> UInt64? { varint }

  public static func uint32(of varint: UInt64) -> UInt32? { UInt32(exactly: varint) }

  public static func sint64(of varint: UInt64) -> Int64? { Int64(varint >> 1) ^ -Int64(varint & 1) }

  private mutating func scalar<Value>(_ number: Int, _ convert: (UInt64) -> Value?) -> Value? {
    guard let field = varint(afterTag: number << 3), field.value != 0,
      let value = convert(field.value)
    else { return nil }
    position = field.end
    return value
  }

  private mutating func delimited<Value>(
    _ number: Int, _ evenEmpty: Bool, _ convert: (UnsafeBufferPointer<UInt8>) -> Value?
  ) -> Value? {
    guard let content = content(of: number), evenEmpty || !content.isEmpty,
      let value = input.withUnsafeBufferPointer({ convert($0.extracting(content)) })
    else { return nil }
    position = content.upperBound
    return value
  }

  private func content(of number: Int) -> Range<Int>? {
    guard let length = varint(afterTag: number << 3 | 2), length.value <= UInt64(end - length.end)
    else { return nil }
    return length.end..<length.end + Int(length.value)
  }

  private func varint(afterTag tag: Int) -> (value: UInt64, end: Int)? {
    guard let found = varint(at: position), found.value == UInt64(tag) else { return nil }
    return varint(at: found.end)
  }

  private func varint(at start: Int) -> (value: UInt64, end: Int)? {
    input.span.varint(at: start, before: end)
  }
}
