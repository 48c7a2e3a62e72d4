extension DocumentFault {
  // The file.

  /// The file is longer than `DocumentLimits.bytes`.
  public static func tooLarge(bytes: Int, limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.too_large", place: "file", value: "\(bytes) bytes",
      description: "The file has \(bytes) bytes; at most \(limit) are read.",
      remedy: "Check that the file is the right one; no such document is so large.")
  }

  /// The file ends before its text does.
  public static func truncated(bytes: Int) -> DocumentFault {
    DocumentFault(
      code: "document.truncated", place: "file", value: "\(bytes) bytes",
      description: "The file ends after \(bytes) bytes, in the middle of its text.",
      remedy: "Fetch the file again from where it was issued; its end is missing.")
  }

  /// The text is not well-formed. Line and column count from 1; the column is approximate.
  public static func malformed(
    _ format: String, line: Int, column: Int, reason: String
  ) -> DocumentFault {
    DocumentFault(
      code: "document.malformed", place: format,
      value: "line \(line), column \(column): \(reason)",
      description:
        "The file is not well-formed \(format) at line \(line), column \(column): \(reason).",
      remedy: "Fetch the file again, or ask its issuer for a well-formed one.")
  }

  /// The bytes are text in no encoding that is in use.
  public static func unknownEncoding(declared: String?, reason: String) -> DocumentFault {
    DocumentFault(
      code: "document.encoding_unknown", place: "encoding", value: reason,
      description: "The file is neither UTF-8 nor GB18030: \(reason)"
        + (declared.map { "; it declares \(clipped($0))." } ?? "."),
      remedy: "Fetch the file again, or convert it to UTF-8.")
  }

  // What a document never needs and an attacker does.

  /// The file has a document type declaration.
  public static func doctypeRefused(offset: Int) -> DocumentFault {
    DocumentFault(
      code: "document.doctype_refused", place: "doctype", value: "<!DOCTYPE at byte \(offset)",
      description: "The file has a document type declaration at byte \(offset).",
      remedy: "Remove the <!DOCTYPE …> declaration; do not trust the file's source.")
  }

  /// The file uses an entity other than the five of XML.
  public static func entityRefused(name: String) -> DocumentFault {
    DocumentFault(
      code: "document.entity_refused", place: "entity", value: name,
      description: "The file uses the entity “\(clipped(name))”.",
      remedy: "Write the text itself in its place; only amp, lt, gt, quot and apos are allowed.")
  }

  /// The file has a processing instruction or an inclusion, which may refer to other files.
  public static func externalReferenceRefused(what: String) -> DocumentFault {
    DocumentFault(
      code: "document.external_reference_refused", place: "external reference", value: what,
      description: "The file has \(clipped(what)), which may refer to other files.",
      remedy: "Remove the processing instruction or inclusion.")
  }

  /// Elements are nested deeper than `DocumentLimits.depth`.
  public static func tooDeep(element: String, limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.too_deep", place: element, value: "deeper than \(limit) elements",
      description: "The element \(clipped(element)) is nested deeper than \(limit) elements.",
      remedy: "Check that the file is the right one; no such document is nested so deeply.")
  }

  /// The file has more elements and attributes than `DocumentLimits.elements`.
  public static func tooManyElements(limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.too_many_elements", place: "elements", value: "more than \(limit)",
      description: "The file has more than \(limit) elements and attributes.",
      remedy: "Check that the file is one document and not a batch.")
  }

  /// A text in XML has more different names than any document needs.
  static func tooManyNames(limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.too_many_elements", place: "names", value: "more than \(limit)",
      description: "The file has more than \(limit) different names of elements and attributes.",
      remedy: "Check that the file is one document and not a batch.")
  }

  /// An element has more attributes than `DocumentLimits.attributes`.
  public static func tooManyAttributes(limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.too_many_attributes", place: "attributes", value: "more than \(limit)",
      description: "An element of the file has more than \(limit) attributes.",
      remedy: "Check that the file is the right one; no such document has so many attributes.")
  }

  /// The name of an element or attribute is longer than `DocumentLimits.nameBytes`.
  public static func nameTooLong(_ name: String, limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.name_too_long", place: clipped(name, to: 32),
      value: "\(name.utf8.count) bytes",
      description: "The name \(clipped(name, to: 32)) has \(name.utf8.count) bytes; at most "
        + "\(limit) are read.",
      remedy: "Check that the file is the right one; no such document has such long names.")
  }

  // Values. `place` is the path of the element.

  /// A needed value is absent or empty.
  /// - Parameter sought: Where it was looked for.
  public static func missing(_ what: String, sought: [String]) -> DocumentFault {
    DocumentFault(
      code: "document.value_missing", place: sought.first ?? what, value: "nothing",
      description: "The file has no \(what): nothing at \(sought.joined(separator: " or ")).",
      remedy: "Ask the issuer for a file that has it.")
  }

  /// Two places of one value contradict each other.
  public static func contradictory(
    _ what: String, _ first: (place: String, value: String),
    _ second: (place: String, value: String)
  ) -> DocumentFault {
    DocumentFault(
      code: "document.contradictory", place: second.place, value: second.value,
      description: "The file has two different values of \(what): “\(clipped(first.value))” at "
        + "\(first.place) and “\(clipped(second.value))” at \(second.place).",
      remedy: "Ask the issuer which one is right, and for a file that has it once.")
  }

  /// An element has others inside where a text belongs.
  public static func notText(place: String) -> DocumentFault {
    DocumentFault(
      code: "document.not_text", place: place, value: "elements inside",
      description: "\(place) has elements inside where a text belongs.",
      remedy: "Ask the issuer for a file with a text there.")
  }

  /// A value is longer than its kind allows.
  public static func valueTooLong(place: String, bytes: Int, limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.value_too_long", place: place, value: "\(bytes) bytes",
      description: "\(place) has \(bytes) bytes; at most \(limit) are read.",
      remedy: "Shorten it to at most \(limit) bytes of UTF-8.")
  }

  /// A text is no amount of money, or not clearly one.
  public static func malformedAmount(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.amount_malformed", place: place, value: value,
      description: "\(place) is not a clear amount in yuan: “\(clipped(value))”.",
      remedy: "Write yuan with at most two decimals, such as 1234.50.")
  }

  /// A text is no decimal number.
  public static func malformedNumber(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.number_malformed", place: place, value: value,
      description: "\(place) is not a decimal number: “\(clipped(value))”.",
      remedy: "Write digits, with a point before decimals, such as 2 or 0.5.")
  }

  /// A text is no day of the calendar, or not clearly one.
  public static func malformedDate(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.date_malformed", place: place, value: value,
      description: "\(place) is not a clear calendar date: “\(clipped(value))”.",
      remedy: "Write the day as yyyyMMdd or yyyy-MM-dd.")
  }

  /// A text is no code: it has characters that codes do not have, or too many.
  public static func malformedCode(place: String, value: String, allowed: String) -> DocumentFault {
    DocumentFault(
      code: "document.code_malformed", place: place, value: value,
      description: "\(place) is not a code: “\(clipped(value))”.",
      remedy: "Write \(allowed).")
  }
}
