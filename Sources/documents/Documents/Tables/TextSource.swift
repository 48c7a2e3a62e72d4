/// A large text that is read in pieces, with its encoding.
///
/// The encoding is one for all of the text, and known when all of it was seen: a few Chinese
/// characters in GB18030 can pass for UTF-8.
public struct TextSource: Sendable {
  let bytes: ByteSource
  /// `UTF-8`, `GB18030`, `UTF-16LE`, `UTF-16BE`, `UTF-32LE` or `UTF-32BE`.
  public let encodingName: String
  /// A line feed; a carriage return in texts that have no other sign, as old programs write them.
  let lineEnd: UInt8

  /// Reads all bytes once.
  /// - Throws: `DocumentFault` for bytes that are no text, and for a line beyond
  ///   `LineReader.lineBytesMax`.
  public init(_ bytes: ByteSource) throws(DocumentFault) {
    self.bytes = bytes
    encodingName = try Self.encoding(of: bytes)
    lineEnd = try Self.lineEnd(of: bytes)
  }

  private static func lineEnd(of bytes: ByteSource) throws(DocumentFault) -> UInt8 {
    let next = try bytes.start()
    var hasReturn = false
    while true {
      let piece = try next()
      if piece.isEmpty { return hasReturn ? 0x0D : 0x0A }
      if piece.contains(0x0A) { return 0x0A }
      hasReturn = hasReturn || piece.contains(0x0D)
    }
  }

  private static func encoding(of bytes: ByteSource) throws(DocumentFault) -> String {
    let next = try bytes.start()
    var lines: [UInt8] = []
    while true {
      let piece = try next()
      lines += piece
      // A mark may come in two pieces.
      guard lines.count >= ByteOrderMark.bytesMax || piece.isEmpty else { continue }
      if let mark = ByteOrderMark.of(lines), mark.isWide { return mark.encodingName }
      // Whole lines, so that no character is cut.
      guard
        let end = piece.isEmpty
          ? lines.endIndex : lines.lastIndex(where: { $0 == 0x0A || $0 == 0x0D }).map({ $0 + 1 })
      else {
        guard lines.count <= LineReader.lineBytesMax else {
          throw .valueTooLong(
            place: "a line", bytes: lines.count, limit: LineReader.lineBytesMax)
        }
        continue
      }
      let name = try SourceText.encodingName(of: Array(lines[..<end]))
      guard name == "UTF-8", !piece.isEmpty else { return name }
      lines.removeFirst(end)
    }
  }
}
