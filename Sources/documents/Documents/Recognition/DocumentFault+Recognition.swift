extension DocumentFault {
  /// A file of a known kind that is not read.
  static func otherFile(_ kind: String) -> DocumentFault {
    DocumentFault(
      code: "file.other_kind", place: "file", value: kind,
      description: "The file is \(kind).",
      remedy: "Give the data itself: XML, JSON, a workbook, CSV, OFD, PDF or ZIP.")
  }

  /// A table has as many columns as a known one, and other values.
  static func unlikeTable(of call: String, columns: Int, _ fault: DocumentFault) -> DocumentFault {
    DocumentFault(
      code: "file.unknown_kind", place: fault.place, value: fault.value,
      description:
        "The file is a table with \(columns) columns, as call \(call) has them, but with "
        + "other values. \(fault.description)",
      remedy: "\(fault.remedy) If it is another table, name its columns in the first row.")
  }

  /// The same fault with what the file is, if only the reader of invoices does not know it.
  public func naming(_ file: [UInt8]) -> DocumentFault {
    guard isUnknownKind else { return self }
    let kind: String
    do {
      let found = try FileReader().read(ByteSource(file)).content.kind
      kind = "\(found.words) (\(found.label))"
    } catch {
      guard !error.isUnknownFile else { return self }
      kind = "one with a fault (\(error.code))"
    }
    return DocumentFault(
      code: "invoice.other_kind", place: "file", value: kind,
      description: "The file is not a medical e-invoice, but of another kind: \(kind).",
      remedy: "`yilian read` shows its content.")
  }

  /// Whether nobody here knows the kind of the file.
  package var isUnknownFile: Bool { code == "file.unknown_kind" || code == "file.other_kind" }

  /// Nothing in the file is known; `places` lists the first elements.
  package static func unknownFile(places: [String]) -> DocumentFault {
    let elements = places.isEmpty ? "no elements" : places.joined(separator: ", ")
    return DocumentFault(
      code: "file.unknown_kind", place: "file", value: elements,
      description: "The file is of no known kind"
        + (places.isEmpty ? "." : "; its first elements are: \(clipped(elements, to: 400))."),
      remedy: "See docs/guides/formats.md for the supported formats.")
  }
}
