/// The text of a file in UTF-8, and the encoding that it came in.
///
/// The bytes tell the encoding: their mark, then whether they are UTF-8, else GB18030, which
/// contains GBK and GB2312. What the file declares counts only where the bytes can be read in two
/// ways.
struct SourceText {
  /// Valid UTF-8 without a byte order mark.
  let bytes: [UInt8]
  /// `UTF-8`, `GB18030`, `UTF-16LE`, `UTF-16BE`, `UTF-32LE` or `UTF-32BE`.
  let encodingName: String
  /// That the file declares another encoding, if it does.
  let notes: [Note]

  init(_ file: [UInt8]) throws(DocumentFault) {
    let declared = Self.declaredEncoding(of: file)
    if declared.map({ Family($0) }) != .chinese, let bytes = Self.bytesAsLetters(in: file) {
      let text = try SourceText(bytes)
      (self.bytes, encodingName) = (text.bytes, text.encodingName)
      notes = [
        Note(
          place: "encoding", value: "UTF-8",
          meaning: "each byte was written as a character; the bytes are \(encodingName)")
      ]
      return
    }
    (bytes, encodingName) = try Self.decode(file, declared: declared)
    let isPlain = bytes.count == file.count && bytes.allSatisfy { $0 < 0x80 }
    if let declared, !isPlain, Family(declared) != Family(encodingName) {
      notes = [Note(place: "encoding", value: declared, meaning: "the bytes are \(encodingName)")]
    } else {
      notes = []
    }
  }

  /// The encoding of a part of a text.
  static func encodingName(of part: [UInt8]) throws(DocumentFault) -> String {
    try decode(part, declared: nil).encodingName
  }

  /// Encodings that are read alike.
  private enum Family: Equatable {
    case utf8, chinese, wide
    /// Written by programs that never looked at the bytes.
    case latin
    case other

    init(_ name: String) {
      switch name.uppercased() {
      case "UTF-8", "UTF8": self = .utf8
      case "GB18030", "GBK", "GB2312", "GB_2312-80", "CP936", "MS936", "WINDOWS-936", "X-GBK",
        "EUC-CN", "GB18030-2000":
        self = .chinese
      case let name where name.hasPrefix("UTF-16") || name.hasPrefix("UTF-32"): self = .wide
      case "ISO-8859-1", "LATIN1", "US-ASCII", "ASCII", "WINDOWS-1252", "ANSI": self = .latin
      default: self = .other
      }
    }
  }

  private static func decode(
    _ file: [UInt8], declared: String?
  ) throws(DocumentFault) -> (bytes: [UInt8], encodingName: String) {
    let mark = ByteOrderMark.of(file)
    let unmarked = file.dropFirst(mark?.bytes.count ?? 0)
    if let name = mark?.isWide == true ? mark?.encodingName : wideEncoding(of: file) {
      return (try decode(unmarked, from: name, declared: declared), name)
    }
    // Programs in C write the zero bytes that end their strings, old ones the sign of a file's end.
    let ended = unmarked.droppingLast { $0 == 0x1A }
    let body = ended.contains(0) ? ended.filter { $0 != 0 }[...] : ended
    let family = declared.map { Family($0) }
    do {
      let span = try UTF8Span(validating: body.span)
      if mark != nil || span.isKnownASCII || family != .chinese || hasLongCharacters(body) {
        return (body.count == file.count ? file : Array(body), "UTF-8")
      }
    } catch {
      if isDamagedUTF8(body) {
        let isCut = error.kind == .truncatedScalar && error.byteOffsets.upperBound == body.count
        throw isCut
          ? .truncated(bytes: file.count)
          : .unknownEncoding(
            declared: declared, reason: "byte \(error.byteOffsets.lowerBound) is not valid UTF-8")
      }
    }
    if family == .other {
      throw .unknownEncoding(declared: declared, reason: "that encoding is not read")
    }
    return (try decode(body, from: "GB18030", declared: declared), "GB18030")
  }

  private static func decode(
    _ body: ArraySlice<UInt8>, from name: String, declared: String?
  ) throws(DocumentFault) -> [UInt8] {
    guard let decoder = TextDecoder(from: name) else {
      throw .unknownEncoding(declared: name, reason: "this host cannot read it")
    }
    switch decoder.decode(body) {
    case .text(let text): return text
    case .incomplete: throw .truncated(bytes: body.count)
    case .invalid(let offset):
      throw .unknownEncoding(declared: declared, reason: "byte \(offset) is not valid \(name)")
    }
  }

  /// UTF-16 and UTF-32 without a mark, told by the zero bytes around `<`.
  private static func wideEncoding(of file: [UInt8]) -> String? {
    if file.starts(with: [0x3C, 0, 0, 0]) { return "UTF-32LE" }
    if file.starts(with: [0, 0, 0, 0x3C]) { return "UTF-32BE" }
    if file.starts(with: [0x3C, 0]) { return "UTF-16LE" }
    if file.starts(with: [0, 0x3C]) { return "UTF-16BE" }
    return nil
  }

  /// The encoding in `<?xml … encoding="…"?>`, or `nil` where there is none.
  private static func declaredEncoding(of file: [UInt8]) -> String? {
    let longestDeclaration = 256
    // In UTF-16 there are zero bytes between.
    let head = file.prefix(longestDeclaration).filter { $0 != 0 }
    guard let start = head.offset(of: "<?xml"), let end = head[start...].offset(of: "?>"),
      let key = head[start..<end].offset(of: "encoding")
    else { return nil }
    let quotes = [UInt8(ascii: "\""), UInt8(ascii: "'")]
    let rest = head[(key + "encoding".utf8.count)..<end]
    guard let open = rest.firstIndex(where: { quotes.contains($0) }),
      let close = rest[(open + 1)...].firstIndex(of: rest[open])
    else { return nil }
    return String(decoding: rest[(open + 1)..<close], as: UTF8.self)
  }

  /// The bytes of a Chinese text that a program took for Latin letters and wrote in UTF-8.
  /// - Returns: `nil` for any other text, such as a Latin name.
  private static func bytesAsLetters(in file: [UInt8]) -> [UInt8]? {
    // Letters up to U+00FF have two bytes, the first of them C2 or C3.
    guard file.contains(where: { $0 >= 0x80 }), file.allSatisfy({ $0 < 0xC4 }) else { return nil }
    var bytes: [UInt8] = []
    var rest = file[...]
    while let first = rest.popFirst() {
      guard first >= 0x80 else {
        bytes.append(first)
        continue
      }
      guard first >= 0xC2, let next = rest.popFirst(), next & 0xC0 == 0x80 else { return nil }
      bytes.append(first << 6 | next & 0x3F)
    }
    let letters = bytes.split { $0 < 0x80 }
    // Four Chinese characters; a word with accents is shorter.
    guard letters.joined().count >= 8 else { return nil }
    let isUTF8 = letters.allSatisfy { String(validating: $0, as: UTF8.self) != nil }
    // Pairs of bytes as in GB2312.
    let isChinese = letters.allSatisfy { run in
      run.count.isMultiple(of: 2) && run.allSatisfy { $0 >= 0xA1 }
    }
    return isUTF8 || isChinese ? bytes : nil
  }

  /// Whether valid UTF-8 has characters of three bytes, as Chinese ones are. Pairs of bytes in GBK
  /// can pass for characters of two bytes, but hardly for these.
  private static func hasLongCharacters(_ body: ArraySlice<UInt8>) -> Bool {
    body.contains { $0 >= 0xE0 }
  }

  /// Whether most of what is not ASCII is well-formed UTF-8 of three bytes: GB18030 would make
  /// wrong characters of it without a complaint.
  private static func isDamagedUTF8(_ body: ArraySlice<UInt8>) -> Bool {
    var (whole, other) = (0, 0)
    var rest = body
    while let first = rest.first {
      let isWhole =
        0xE0...0xEF ~= first && rest.dropFirst().prefix(2).count { 0x80...0xBF ~= $0 } == 2
      if isWhole { whole += 1 } else if first >= 0x80 { other += 1 }
      rest = rest.dropFirst(isWhole ? 3 : 1)
    }
    return whole > other
  }
}
