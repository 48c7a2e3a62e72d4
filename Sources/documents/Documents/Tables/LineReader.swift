/// Reads the lines of a large text, in bounded memory.
struct LineReader: ~Copyable {
  /// Most bytes of a line.
  static let lineBytesMax = 1 << 20

  private let encodingName: String
  private let lineEnd: UInt8
  private let next: ByteSource.Next
  /// `nil` for UTF-8.
  private let decoder: TextDecoder?
  /// Text that no line was made of yet begins at `place`.
  private var text: [UInt8] = []
  private var place = 0
  /// Bytes of a character whose end is in the next piece.
  private var rest: [UInt8] = []
  private var isStarted = false
  private var isAtEnd = false
  /// Whether the last line that was read has a line break.
  private(set) var isEnded = true

  init(_ source: TextSource) throws(DocumentFault) {
    next = try source.bytes.start()
    (encodingName, lineEnd) = (source.encodingName, source.lineEnd)
    decoder = encodingName == "UTF-8" ? nil : TextDecoder(from: encodingName)
  }

  /// The next line without its break, or `nil` at the end.
  mutating func line() throws(DocumentFault) -> ArraySlice<UInt8>? {
    var searched = place
    while true {
      if let end = text[searched...].firstIndex(of: lineEnd) {
        defer { place = end + 1 }
        isEnded = true
        return text[place..<end].last == 0x0D ? text[place..<(end - 1)] : text[place..<end]
      }
      guard !isAtEnd else { break }
      guard text.count - place <= Self.lineBytesMax else {
        throw .valueTooLong(place: "a line", bytes: text.count - place, limit: Self.lineBytesMax)
      }
      text.removeFirst(place)
      place = 0
      searched = text.count
      try fill()
    }
    guard place < text.count else { return nil }
    defer { place = text.count }
    isEnded = false
    return text[place...]
  }

  /// Adds the next piece to the text.
  private mutating func fill() throws(DocumentFault) {
    let piece = try next()
    isAtEnd = piece.isEmpty
    var bytes = rest + piece
    if !isStarted {
      // A mark may come in two pieces.
      guard bytes.count >= ByteOrderMark.bytesMax || isAtEnd else {
        rest = bytes
        return
      }
      isStarted = true
      if let mark = ByteOrderMark.of(bytes) {
        bytes.removeFirst(mark.bytes.count)
      }
    }
    switch decode(bytes) {
    case .text(let decoded):
      text += decoded
      rest = []
    case .incomplete(let decoded, let offset):
      text += decoded
      rest = Array(bytes[offset...])
      if isAtEnd { throw .truncated(bytes: offset) }
    case .invalid(let offset):
      throw .unknownEncoding(declared: nil, reason: "byte \(offset) is not valid \(encodingName)")
    }
  }

  private func decode(_ bytes: [UInt8]) -> TextDecoder.Result {
    switch decoder {
    case .some(let decoder): decoder.decode(bytes)
    case .none: .text(bytes)
    }
  }
}
