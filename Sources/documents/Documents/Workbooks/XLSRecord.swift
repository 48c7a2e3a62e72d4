/// A record of an .xls workbook (MS-XLS), with the records that continue it. Reading consumes it.
struct XLSRecord {
  enum Kind: Int {
    case formula = 0x06
    case end = 0x0A
    case comment = 0x1C
    case dateSystem = 0x22
    case password = 0x2F
    case font = 0x31
    case continuation = 0x3C
    case columns = 0x7D
    case sheet = 0x85
    case shortNumbers = 0xBD
    case richText = 0xD6
    case style = 0xE0
    case mergedCells = 0xE5
    case sharedTexts = 0xFC
    case sharedText = 0xFD
    case number = 0x203
    case text = 0x204
    case flagOrError = 0x205
    case formulaText = 0x207
    case row = 0x208
    case shortNumber = 0x27E
    case format = 0x41E
    case begin = 0x809
  }

  /// `nil` for a record that says nothing of values.
  let kind: Kind?
  /// The fonts of the last text, each with its first character.
  private(set) var runs: [(start: Int, font: Int)] = []
  private var bytes: ArraySlice<UInt8>
  private var continuations: ArraySlice<ArraySlice<UInt8>> = []

  /// Takes the next record off a stream.
  init(from stream: inout ArraySlice<UInt8>) throws(DocumentFault) {
    kind = Kind(rawValue: stream.number(at: 0, bytes: 2))
    bytes = try Self.body(from: &stream)
    while stream.number(at: 0, bytes: 2) == Kind.continuation.rawValue {
      let body = try Self.body(from: &stream)
      if !body.isEmpty { continuations.append(body) }
    }
  }

  /// Bytes before the next continuation.
  var count: Int { bytes.count }

  var isAtEnd: Bool { bytes.isEmpty && continuations.isEmpty }

  /// Takes a number of at most four bytes.
  mutating func number(_ count: Int) throws(DocumentFault) -> Int {
    if bytes.isEmpty { try advance() }
    guard bytes.count >= count else { throw Self.short }
    defer { bytes = bytes.dropFirst(count) }
    return bytes.number(at: 0, bytes: count)
  }

  mutating func eightBytes() throws(DocumentFault) -> UInt64 {
    try UInt64(number(4)) | UInt64(number(4)) << 32
  }

  mutating func skip(_ count: Int) throws(DocumentFault) {
    var left = count
    while left > bytes.count {
      left -= bytes.count
      try advance()
    }
    bytes = bytes.dropFirst(left)
  }

  /// Takes a text after its length. Each continuation says anew whether a character has one byte
  /// or two.
  mutating func text(lengthBytes: Int = 2) throws(DocumentFault) -> String {
    let length = try number(lengthBytes)
    runs = []
    // Some writers end an empty text here.
    guard length > 0 || !isAtEnd else { return "" }
    var flags = try number(1)
    let runsCount = flags & 8 == 0 ? 0 : try number(2)
    let pronunciationBytes = flags & 4 == 0 ? 0 : try number(4)
    var units: [UInt16] = []
    while units.count < length {
      // Some writers leave half a character before a continuation.
      if bytes.count == 1, flags & 1 == 1 { bytes = [] }
      if bytes.isEmpty { flags = try number(1) }
      if !bytes.isEmpty { units.append(UInt16(try number(1 + flags & 1))) }
    }
    for _ in 0..<runsCount { try runs.append((number(2), number(2))) }
    try skip(pronunciationBytes)
    return String(decoding: units, as: UTF16.self)
  }

  private mutating func advance() throws(DocumentFault) {
    guard let next = continuations.popFirst() else { throw Self.short }
    bytes = next
  }

  private static let short: DocumentFault = .damagedWorkbook("a record is too short")

  private static func body(
    from stream: inout ArraySlice<UInt8>
  ) throws(DocumentFault) -> ArraySlice<UInt8> {
    let end = 4 + stream.number(at: 2, bytes: 2)
    guard stream.count >= end else { throw .damagedWorkbook("its end is missing") }
    defer { stream = stream.dropFirst(end) }
    return stream.prefix(end).dropFirst(4)
  }
}
