internal import SwiftProtobuf

// Messages whose only field is a list of transactions, which are hashed as they came.

extension WireMessage {
  /// The message with these encoded elements as its field 1.
  public static func encoded(list elements: [[UInt8]]) -> [UInt8] {
    var writer = WireWriter(capacity: elements.reduce(0) { $0 + $1.count + 5 })
    for element in elements { writer.bytes(1, element, evenEmpty: true) }
    return writer.bytes
  }

  /// Undoes `encoded(list:)`; no element is decoded.
  /// - Throws: `WireFault` for more than `limit` bytes or `most` elements, and for other fields.
  public static func list(in bytes: [UInt8], limit: Int, most: Int) throws(WireFault) -> [[UInt8]] {
    try ranges(ofList: bytes, limit: limit, most: most).map { Array(bytes[$0]) }
  }

  /// Where `list(in:limit:most:)` copies from.
  package static func ranges(
    ofList bytes: [UInt8], limit: Int, most: Int
  ) throws(WireFault) -> [Range<Int>] {
    try checkSize(of: bytes, limit: limit, counts: FieldCounts(most: [1: most]))
    var reader = WireReader(bytes)
    var elements: [Range<Int>] = []
    while let element = reader.range(1, evenEmpty: true) { elements.append(element) }
    guard reader.isAtEnd else { throw .notCanonical(message: protoMessageName) }
    return elements
  }
}
