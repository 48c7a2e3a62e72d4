extension String {
  /// Without white space around it, also that of East Asian keyboards and what cannot be seen.
  var withoutSpaceAround: String {
    guard let first = utf8.first, let last = utf8.last else { return "" }
    // Ends of ASCII that are no space are by far the most common.
    if 0x21...0x7E ~= first, 0x21...0x7E ~= last { return self }
    let scalars = unicodeScalars
    guard let start = scalars.firstIndex(where: { !$0.isSpaceAround }),
      let end = scalars.lastIndex(where: { !$0.isSpaceAround })
    else { return "" }
    let isWhole = start == startIndex && scalars.index(after: end) == endIndex
    return isWhole ? self : String(scalars[start...end])
  }

  /// With ordinary letters, digits and signs for the wide ones of East Asian keyboards.
  package var withoutWideLetters: String {
    guard utf8.contains(where: { $0 >= 0x80 }) else { return self }
    var narrow = String.UnicodeScalarView()
    for scalar in unicodeScalars {
      switch scalar.value {
      case 0xFF01...0xFF5E: narrow.append(Unicode.Scalar(scalar.value - 0xFEE0) ?? scalar)
      case 0x3000, 0xA0: narrow.append(" ")
      case 0x2212, 0x2013, 0x2014: narrow.append("-")
      default: narrow.append(scalar)
      }
    }
    return String(narrow)
  }
}

extension Unicode.Scalar {
  /// White space and what cannot be seen.
  fileprivate var isSpaceAround: Bool {
    switch value {
    case 0...0x20, 0x7F...0xA0, 0x1680, 0x2000...0x200F, 0x2028...0x202F, 0x205F...0x2060, 0x3000,
      0xFEFF:
      true
    default: false
    }
  }
}
