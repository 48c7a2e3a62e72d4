internal import Foundation
public import SwiftProtobuf

/// A message that reads and writes its canonical encoding in one pass.
///
/// `scripts/generate` writes the conformances from the schemas. The library's own coder gives the
/// same bytes and verdicts in three passes, and is the twin of these in tests.
public protocol WireMessage: Message {
  /// Takes the fields that this message has, in order of number.
  mutating func read(from reader: inout WireReader)

  /// Writes the fields in order of number.
  func write(to writer: inout WireWriter)
}

extension WireMessage {
  /// Decodes a message whose bytes are hashed or signed, as `Message.init(strict:limit:counts:)`.
  public init(strict bytes: [UInt8], limit: Int, counts: FieldCounts? = nil) throws(WireFault) {
    try Self.checkSize(of: bytes, limit: limit, counts: counts)
    var reader = WireReader(bytes)
    self.init()
    read(from: &reader)
    guard reader.isAtEnd else { throw Self.fault(of: bytes) }
  }

  /// The canonical encoding.
  public var encoded: [UInt8] {
    var writer = WireWriter()
    writer.fields(of: self)
    return writer.bytes
  }

  /// Why a reader left some of these bytes over.
  public static func fault(of bytes: [UInt8]) -> WireFault {
    (try? Self(serializedBytes: bytes, options: .strict)) == nil
      ? .malformed(message: protoMessageName) : .notCanonical(message: protoMessageName)
  }
}

/// A text by itself: a first contract needs no schema.
extension Google_Protobuf_StringValue: WireMessage {
  public mutating func read(from reader: inout WireReader) { value = reader.string(1) ?? "" }

  public func write(to writer: inout WireWriter) { writer.string(1, value) }
}
