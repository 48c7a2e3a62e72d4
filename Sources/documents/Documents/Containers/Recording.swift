/// A sound or video recording whose container states its own length: WAV, AVI, MP4 and its like.
enum Recording {
  private static let headerBytes: Int = 16

  static func begins(_ head: [UInt8]) -> Bool {
    let isRIFF = head.starts(with: "RIFF".utf8) && !head.dropFirst(8).starts(with: "WEBP".utf8)
    return head.count >= headerBytes && (isRIFF || head.dropFirst(4).starts(with: "ftyp".utf8))
  }

  /// Whether the file has all bytes that its container states. Sound and pictures are not decoded.
  static func isWhole(_ source: ByteSource, size: Int) throws(DocumentFault) -> Bool {
    let head = try source.head()
    guard head.starts(with: "RIFF".utf8) else { return try hasAllBoxes(source, size: size) }
    let stated = Array(head[4..<8].reversed()).number(at: 0, bytes: 4)
    return 8 + stated <= size
  }

  /// An MP4 file is a row of boxes, each with its length and name. The box `moov` is its index.
  private static func hasAllBoxes(_ source: ByteSource, size: Int) throws(DocumentFault) -> Bool {
    let next = try source.start()
    var hasIndex = false
    var box = 0
    var window: [UInt8] = []
    var windowEnd = 0
    while box < size {
      while windowEnd < min(box + headerBytes, size) {
        let piece = try next()
        guard !piece.isEmpty else { return false }
        window = window.suffix(headerBytes) + piece
        windowEnd += piece.count
      }
      let header = Array(window.suffix(windowEnd - box).prefix(headerBytes))
      guard let length = length(ofBox: header, rest: size - box) else { return false }
      hasIndex = hasIndex || header.dropFirst(4).starts(with: "moov".utf8)
      box += length
    }
    return hasIndex
  }

  /// The length 0 stands for the rest of the file, and 1 for a longer number after the name.
  private static func length(ofBox header: [UInt8], rest: Int) -> Int? {
    let shortest = 8
    guard header.count >= shortest else { return nil }
    var length = header.number(at: 0, bytes: 4)
    if length == 0 { length = rest }
    if length == 1, header.count == headerBytes { length = header.number(at: 8, bytes: 8) }
    return length >= shortest && length <= rest ? length : nil
  }
}
