/// The lines of a text of any size and encoding, in bounded memory.
public struct TextLines: ~Copyable {
  private var reader: LineReader

  /// Looks at the text once to find its encoding.
  public init(_ source: ByteSource) throws(DocumentFault) {
    reader = try LineReader(try TextSource(source))
  }

  /// The next line in UTF-8, without its break, or `nil` at the end.
  public mutating func next() throws(DocumentFault) -> [UInt8]? {
    try reader.line().map { Array($0) }
  }
}
