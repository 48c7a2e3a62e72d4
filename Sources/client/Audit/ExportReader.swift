internal import LedgerModel
internal import Wire

/// Reads the fields of an export's file one at a time, so that the file need not fit into memory.
struct ExportReader {
  /// The bytes of a length below the limit.
  private static let lengthBytesMax: Int = 5

  private let next: () throws -> [UInt8]
  private var unread: ArraySlice<UInt8> = []

  /// - Parameter next: Gives the next piece of the file, and an empty one at its end.
  init(_ next: @escaping () throws -> [UInt8]) { self.next = next }

  /// The next field, which must have this number; `nil` at the end of the file.
  mutating func field(_ number: UInt8) throws -> [UInt8]? {
    guard let tag = try take(1).first else { return nil }
    guard tag == number << 3 | 2 else { throw Self.malformed }
    let length = try length()
    guard length <= AuditLimits.partBytes else { throw AuditFault.tooLarge }
    let content = try take(length)
    guard content.count == length else { throw Self.malformed }
    return content
  }

  static let malformed: AuditFault = .malformed(field: "yilian.audit.v1.Export")

  /// A varint in its shortest form. No field of an export is empty.
  private mutating func length() throws -> Int {
    var length = 0
    for place in 0..<Self.lengthBytesMax {
      guard let byte = try take(1).first, byte != 0 else { break }
      length |= Int(byte & 0x7f) << (7 * place)
      if byte < 0x80 { return length }
    }
    throw Self.malformed
  }

  /// Fewer bytes only where the file ends.
  private mutating func take(_ count: Int) throws -> [UInt8] {
    var taken: [UInt8] = []
    while taken.count < count {
      if unread.isEmpty { unread = try next()[...] }
      if unread.isEmpty { break }
      let part = unread.prefix(count - taken.count)
      unread = unread.dropFirst(part.count)
      taken += part
    }
    return taken
  }
}
