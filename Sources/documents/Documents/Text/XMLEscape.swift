extension Unicode.Scalar {
  /// The scalar as it is written between XML tags. Escape a text by scalars: a `<` with an accent
  /// is another character to Swift, and the same to a parser.
  package var escapedForXML: String {
    switch self {
    case "&": "&amp;"
    case "<": "&lt;"
    case ">": "&gt;"
    default: String(self)
    }
  }
}
