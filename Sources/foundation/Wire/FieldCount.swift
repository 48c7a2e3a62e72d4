/// How many fields of each number an encoded message may have, and the messages inside it.
///
/// Two bytes can be a field that takes a hundred once it is decoded, so who accepts large messages
/// of strangers counts first.
public struct FieldCounts: Sendable {
  // One or two each, which are compared faster than a number is hashed.
  private let most: [(key: UInt64, value: Int)]
  private let inner: [(key: UInt64, value: FieldCounts)]

  /// - Parameters:
  ///   - most: Of repeated fields, by number. Any other is there once at most.
  ///   - inner: Of fields whose messages have repeated fields, by number.
  public init(most: [UInt64: Int] = [:], inner: [UInt64: FieldCounts] = [:]) {
    self.most = Array(most)
    self.inner = Array(inner)
  }

  /// Whether the bytes have no more fields, and those in order of number, as W2 wants them.
  /// Decodes nothing.
  public func allow(_ bytes: [UInt8]) -> Bool { (try? check(bytes, of: "")) != nil }

  /// Counts without decoding anything.
  /// - Parameter message: The name under which faults are told.
  /// - Throws: `tooMany` for what is repeated too often, `notCanonical` for fields that are not in
  ///   order of number or come again, `malformed` for what is no message.
  public func check(_ bytes: [UInt8], of message: String) throws(WireFault) {
    try check(bytes, in: 0..<bytes.count, of: message)
  }

  package func check(
    _ bytes: [UInt8], in range: Range<Int>, of message: String
  ) throws(WireFault) {
    var fields = EncodedFields(bytes, in: range)
    var (last, count, limit): (UInt64, Int, Int?) = (0, 0, nil)
    var within: FieldCounts?
    while let field = try fields.next(of: message) {
      if field.number != last || count == 0 {
        guard field.number >= last else { throw .notCanonical(message: message) }
        (last, count, limit) = (field.number, 0, most.first { $0.key == field.number }?.value)
        within = inner.first { $0.key == field.number }?.value
      }
      count += 1
      guard count <= limit ?? 1 else {
        guard let limit else { throw .notCanonical(message: message) }
        throw .tooMany(message: message, field: last, limit: limit)
      }
      if field.isDelimited, let within {
        try within.check(bytes, in: field.content, of: message)
      }
    }
  }
}
