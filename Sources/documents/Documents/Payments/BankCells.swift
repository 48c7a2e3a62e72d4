/// Writes the values of a bank's file in GB18030, and refuses those that would change its form.
struct BankCells: ~Copyable {
  private let encoder: TextDecoder

  /// - Throws: If the host cannot write GB18030.
  init() throws(DocumentFault) {
    guard let encoder = TextDecoder(from: "UTF-8", to: "GB18030") else {
      throw .unknownEncoding(declared: "GB18030", reason: "the host cannot write it")
    }
    self.encoder = encoder
  }

  func written(_ text: String, place: String) throws(DocumentFault) -> [UInt8] {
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
