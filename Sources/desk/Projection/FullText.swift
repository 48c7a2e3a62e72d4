/// A text as it is stored and searched for. It needs no dictionary, which would lack most names.
/// - Source: docs/spec/32-projections.md, rule PR5.
struct FullText {
  /// Two Chinese characters, or six digits: fewer digits occur in too many numbers.
  private static let gramBytes = 6
  private static let fullWidthForms: ClosedRange<UInt32> = 0xFF01...0xFF5E
  private static let fullWidthOffset: UInt32 = 0xFEE0

  /// The UTF-8 of what stands between white space, in lower case and normal width.
  let terms: [[UInt8]]
  /// The distinct runs of `gramBytes` within terms that start at a character, as sorted numbers.
  /// A text that contains a term has all of that term's grams.
  let grams: [Int64]

  init(_ text: String) {
    let kept = String(decoding: text.utf8.prefix(Limits.textBytes), as: UTF8.self)
    terms = kept.lowercased().unicodeScalars.map(Self.narrowed)
      .split(whereSeparator: \.properties.isWhitespace).map { $0.flatMap(\.utf8) }
    var grams: Set<Int64> = []
    for term in terms {
      for start in term.indices.dropLast(Self.gramBytes - 1)
      where !UTF8.isContinuation(term[start]) {
        grams.insert(term[start..<start + Self.gramBytes].reduce(0) { $0 << 8 | Int64($1) })
      }
    }
    self.grams = grams.sorted()
  }

  private static func narrowed(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
    fullWidthForms.contains(scalar.value)
      ? Unicode.Scalar(UInt8(scalar.value - fullWidthOffset)) : scalar
  }
}
