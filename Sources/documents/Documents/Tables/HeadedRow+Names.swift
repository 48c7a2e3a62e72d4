extension HeadedRow {
  /// The name of a person, an institution, a bank or a city.
  ///
  /// A short table in GB18030 can be valid UTF-8 too, and its names then read as other letters and
  /// signs. No identity document or licence has those, so such a name is refused.
  package func properName(_ column: TableColumn) throws(DocumentFault) -> String? {
    guard let name = try text(column) else { return nil }
    guard name.isInChineseOrLatin else { throw .unreadableName(name, place: place(of: column)) }
    return name
  }
}

extension String {
  /// Whether the text has a Chinese character, or is spelt in Latin letters as a passport is.
  fileprivate var isInChineseOrLatin: Bool {
    let others = unicodeScalars.filter { !$0.isASCII }
    if others.isEmpty || others.contains(where: \.properties.isIdeographic) { return true }
    let hasPlainLetter = unicodeScalars.contains { $0.isASCII && $0.properties.isAlphabetic }
    return hasPlainLetter && others.allSatisfy(\.isInLatinNames)
  }
}

extension Unicode.Scalar {
  /// Whether it is a Latin letter, an accent, or punctuation that people type in a name.
  fileprivate var isInLatinNames: Bool {
    switch self {
    case "\u{C0}"..."\u{24F}", "\u{1E00}"..."\u{1EFF}": properties.isAlphabetic
    case "\u{300}"..."\u{36F}", "\u{A0}", "·", "・": true
    // Dashes and quotation marks, and the punctuation and wide letters of a Chinese keyboard.
    case "\u{2010}"..."\u{2027}", "\u{3000}"..."\u{3002}", "\u{FF01}"..."\u{FF5E}": true
    default: false
    }
  }
}

extension DocumentFault {
  fileprivate static func unreadableName(_ name: String, place: String) -> DocumentFault {
    DocumentFault(
      code: "document.name_unreadable", place: place, value: name,
      description: "\(place) has letters or signs that no Chinese or Latin name has: "
        + "“\(clipped(name))”. The file's encoding is the likely cause.",
      remedy: "Save the file as UTF-8 or as a workbook. Write a name in Chinese or Latin letters.")
  }
}
