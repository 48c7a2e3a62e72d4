public import Foundation
public import SwiftProtobuf

/// Writes a canonical encoding: the caller gives fields in order of number, and defaults are left
/// out.
///
/// - Source: docs/spec/01-encoding.md, rule W2.
public struct WireWriter: Sendable {
  /// What was written so far.
  public package(set) var bytes: [UInt8] = []

  /// - Parameter capacity: About how many bytes will be written.
  public init(capacity: Int = 224) { bytes.reserveCapacity(capacity) }

  public mutating func uint64(_ number: Int, _ value: UInt64) {
    guard value != 0 else { return }
    append(varint: UInt64(number << 3))
    append(varint: value)
  }

  public mutating func uint32(_ number: Int, _ value: UInt32) { uint64(number, UInt64(value)) }

  public mutating func sint64(_ number: Int, _ value: Int64) {
    uint64(number, Self.varint(of: value))
  }

  public mutating func bool(_ number: Int, _ value: Bool) { uint64(number, value ? 1 : 0) }

  @inlinable
  public mutating func enumeration(_ number: Int, _ value: some SwiftProtobuf.Enum) {
    uint64(number, UInt64(truncatingIfNeeded: value.rawValue))
  }

  /// - Parameter evenEmpty: For an element of a list or a case of a choice, which have no default.
  public mutating func bytes(_ number: Int, _ value: [UInt8], evenEmpty: Bool = false) {
    value.withUnsafeBufferPointer { delimited(number, $0, evenEmpty) }
  }

  /// As `bytes`, for a part of a longer buffer.
  package mutating func span(_ number: Int, _ value: Span<UInt8>, evenEmpty: Bool = false) {
    value.withUnsafeBufferPointer { delimited(number, $0, evenEmpty) }
  }

  /// As `bytes`, for generated messages.
  public mutating func data(_ number: Int, _ value: Data, evenEmpty: Bool = false) {
    value.withUnsafeBytes { delimited(number, $0.assumingMemoryBound(to: UInt8.self), evenEmpty) }
  }

  /// As `bytes`.
  public mutating func string(_ number: Int, _ value: String, evenEmpty: Bool = false) {
    var value = value
    value.withUTF8 { delimited(number, $0, evenEmpty) }
  }

  /// A field of so many bytes, which `write` appends.
  public mutating func bytes(_ number: Int, count: Int, _ write: (inout [UInt8]) -> Void) {
    append(varint: UInt64(number << 3 | 2))
    append(varint: UInt64(count))
    write(&bytes)
  }

  /// A list of numbers, which is one field.
  public mutating func packed<Value>(_ number: Int, _ values: [Value], _ convert: (Value) -> UInt64)
  {
    guard !values.isEmpty else { return }
    nested(number) { list in for value in values { list.append(varint: convert(value)) } }
  }

  @inlinable
  public mutating func message(_ number: Int, _ message: some WireMessage) {
    nested(number) { $0.fields(of: message) }
  }

  /// Unknown fields come last: who decoded the beginning of a message keeps the rest so.
  @inlinable
  mutating func fields(of message: some WireMessage) {
    message.write(to: &self)
    append(message.unknownFields)
  }

  @usableFromInline
  mutating func append(_ unknown: UnknownStorage) {
    if !unknown.data.isEmpty { bytes += unknown.data.octets }
  }

  /// A message with the fields that `write` gives.
  public mutating func nested(_ number: Int, _ write: (inout Self) -> Void) {
    append(varint: UInt64(number << 3 | 2))
    // Most lengths take one byte. Moving the content for a longer one costs less than measuring.
    var last = bytes.count
    bytes.append(0)
    write(&self)
    var length = bytes.count - last - 1
    while length >= 0x80 {
      bytes.insert(UInt8(truncatingIfNeeded: length) | 0x80, at: last)
      (length, last) = (length >> 7, last + 1)
    }
    bytes[last] = UInt8(length)
  }

  /// The bytes that a field with a number below 16 takes for so much content.
  package static func fieldSize(_ content: Int) -> Int {
    1 + max(1, (Int.bitWidth - content.leadingZeroBitCount + 6) / 7) + content
  }

  /// Lets `write` append fields to the caller's buffer.
  package static func append(to bytes: inout [UInt8], _ write: (inout Self) -> Void) {
    var writer = Self(taking: &bytes)
    write(&writer)
    swap(&writer.bytes, &bytes)
  }

  private init(taking bytes: inout [UInt8]) { swap(&self.bytes, &bytes) }

  /// The varint that stands for a number in a field of its type.
  public static func varint(of value: UInt64) -> UInt64 { value }

  public static func varint(of value: UInt32) -> UInt64 { UInt64(value) }

  public static func varint(of value: Int64) -> UInt64 {
    UInt64(bitPattern: value << 1 ^ value >> 63)
  }

  private mutating func delimited(
    _ number: Int, _ content: UnsafeBufferPointer<UInt8>, _ evenEmpty: Bool
  ) {
    guard evenEmpty || !content.isEmpty else { return }
    bytes(number, count: content.count) { $0.append(contentsOf: content) }
  }

  package mutating func append(varint value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(truncatingIfNeeded: rest))
  }
}
