/// Writes the values of a bank's file in GB18030, and refuses those that would change its form.
struct BankCells: ~Copyable {
  /// Private code points under which older tables keep rare characters, with their two bytes.
  /// Hosts refuse them, or differ in what they write.
  private static let privateCodes: [Unicode.Scalar: UInt16] = [
    "\u{E78D}": 0xA6D9, "\u{E78E}": 0xA6DA, "\u{E78F}": 0xA6DB, "\u{E790}": 0xA6DC,
    "\u{E791}": 0xA6DD, "\u{E792}": 0xA6DE, "\u{E793}": 0xA6DF, "\u{E794}": 0xA6EC,
    "\u{E795}": 0xA6ED, "\u{E796}": 0xA6F3, "\u{E816}": 0xFE51, "\u{E817}": 0xFE52,
    "\u{E818}": 0xFE53, "\u{E81E}": 0xFE59, "\u{E826}": 0xFE61, "\u{E82B}": 0xFE66,
    "\u{E82C}": 0xFE67, "\u{E831}": 0xFE6C, "\u{E832}": 0xFE6D, "\u{E83B}": 0xFE76,
    "\u{E843}": 0xFE7E, "\u{E854}": 0xFE90, "\u{E855}": 0xFE91, "\u{E864}": 0xFEA0,
  ]

  private let encoder: TextDecoder

  /// - Throws: If the host cannot write GB18030.
  init() throws(DocumentFault) {
    guard let encoder = TextDecoder(from: "UTF-8", to: "GB18030") else {
      throw .unknownEncoding(declared: "GB18030", reason: "the host cannot write it")
    }
    self.encoder = encoder
  }

  func written(_ text: String, place: String) throws(DocumentFault) -> [UInt8] {
    var bytes: [UInt8] = []
    var run = ""
    for scalar in text.unicodeScalars {
      guard scalar >= "\u{E78D}", let code = Self.privateCodes[scalar] else {
        run.unicodeScalars.append(scalar)
        continue
      }
      bytes += try converted(run, place: place) + [UInt8(code >> 8), UInt8(code & 0xFF)]
      run = ""
    }
    return try bytes + converted(run, place: place)
  }

  private func converted(_ text: String, place: String) throws(DocumentFault) -> [UInt8] {
    guard !text.isEmpty else { return [] }
    if case .text(let bytes) = encoder.decode(text.utf8) { return bytes }
    let lacking = text.unicodeScalars.first { scalar in
      if case .text = encoder.decode(String(scalar).utf8) { false } else { true }
    }
    throw .unwritable(lacking ?? "?", in: text, place: place)
  }

  /// Banks split lines by bytes, and the second byte of some characters is that of `|`.
  func check(_ cells: [String], in format: BankOrder.Format, place: String) throws(DocumentFault) {
    for cell in cells {
      if let scalar = cell.unicodeScalars.first(where: \.breaksFiles) {
        throw .unwritable(scalar, in: cell, place: place)
      }
      if try written(cell, place: place).contains(UInt8(ascii: "|")), format == .text {
        throw DocumentFault(
          code: "payment.has_separator", place: place, value: cell,
          description: "In GB18030, “\(DocumentFault.clipped(cell))” of \(place) has the byte "
            + "that separates the cells of a text file.",
          remedy: "Use the format icbc or cmb.")
      }
    }
  }
}

extension Unicode.Scalar {
  /// Whether XML forbids it, or some readers end a line at it.
  var breaksFiles: Bool {
    [.control, .lineSeparator, .paragraphSeparator].contains(properties.generalCategory)
      || properties.isNoncharacterCodePoint
  }
}

extension DocumentFault {
  /// A value has a character that no bank's file may have.
  static func unwritable(_ scalar: Unicode.Scalar, in text: String, place: String) -> DocumentFault
  {
    let digits = String(scalar.value, radix: 16, uppercase: true)
    let name = "U+" + String(repeating: "0", count: max(0, 4 - digits.count)) + digits
    return DocumentFault(
      code: "payment.unwritable", place: place, value: text,
      description: "“\(clipped(text))” of \(place) has the character \(name), which a bank's file "
        + "cannot hold.",
      remedy: "Type the value again in the payee table, without that character.")
  }
}
