/// The bytes that some programs write before a text, and that tell its encoding.
struct ByteOrderMark {
  /// The length of the longest mark.
  static let bytesMax: Int = 4

  /// UTF-32LE comes before UTF-16LE, whose mark begins its own.
  private static let all: [ByteOrderMark] = [
    ByteOrderMark(bytes: [0xEF, 0xBB, 0xBF], encodingName: "UTF-8"),
    ByteOrderMark(bytes: [0xFF, 0xFE, 0, 0], encodingName: "UTF-32LE"),
    ByteOrderMark(bytes: [0, 0, 0xFE, 0xFF], encodingName: "UTF-32BE"),
    ByteOrderMark(bytes: [0xFF, 0xFE], encodingName: "UTF-16LE"),
    ByteOrderMark(bytes: [0xFE, 0xFF], encodingName: "UTF-16BE"),
  ]

  let bytes: [UInt8]
  let encodingName: String

  /// Whether the text is in UTF-16 or UTF-32.
  var isWide: Bool { encodingName != "UTF-8" }

  /// The mark with which a text begins, if it has one.
  static func of(_ text: [UInt8]) -> ByteOrderMark? {
    all.first { text.starts(with: $0.bytes) }
  }
}
