extension DocumentFault {
  /// The file is something else than a medical fiscal e-invoice.
  /// - Parameter what: What it is, with its values.
  public static func otherKind(_ what: String, remedy: String) -> DocumentFault {
    DocumentFault(
      code: "invoice.other_kind", place: "file", value: what,
      description: "The file is not a medical e-invoice, but \(what).", remedy: remedy)
  }

  /// Nothing in the file is known; `places` lists the first elements.
  public static func unknownKind(places: [String]) -> DocumentFault {
    let elements = places.isEmpty ? "none" : places.joined(separator: ", ")
    return DocumentFault(
      code: "invoice.unknown_kind", place: "file", value: elements,
      description: "The file has no known element of an e-invoice; its first ones are: "
        + "\(clipped(elements, to: 400)).",
      remedy: "Check the file, or describe these elements in a dialect.")
  }

  /// Whether the file was read, but is no medical e-invoice.
  public var isOtherKind: Bool { code == "invoice.other_kind" || isUnknownKind }

  /// Whether the file has more than one invoice.
  var isSeveral: Bool { code == "invoice.several" }

  /// Whether nobody here can tell what the file is.
  var isUnknownKind: Bool {
    ["invoice.unknown_kind", "document.form_unread"].contains(code)
  }

  /// A print without a QR code has titles whose values cannot be told.
  static func unclearPrint(_ form: String, _ titles: [String]) -> DocumentFault {
    let titles = titles.joined(separator: ", ")
    return DocumentFault(
      code: "invoice.print_unclear", place: form, value: titles,
      description:
        "The print has no clear \(titles): no value beside the title, and not exactly one "
        + "that looks like it.",
      remedy: "Give the invoice's XML or OFD, or a picture that shows its QR code.")
  }

  /// One file has more than one invoice.
  public static func severalInvoices(places: [String]) -> DocumentFault {
    DocumentFault(
      code: "invoice.several", place: places.last ?? "file",
      value: places.joined(separator: ", "),
      description: "The file has more than one invoice: at \(places.joined(separator: ", ")).",
      remedy: "Save each invoice as a file of its own: a reader of one must not see the others.")
  }

  /// The type of the payer is none of the `known` texts.
  public static func unknownPayerType(
    place: String, value: String, known: [String]
  ) -> DocumentFault {
    DocumentFault(
      code: "invoice.payer_type_unknown", place: place, value: value,
      description: "\(place) is not a known type of payer: “\(clipped(value))”.",
      remedy: "Write one of: \(known.joined(separator: ", ")).")
  }

  /// The amounts are in another currency than yuan.
  public static func otherCurrency(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "invoice.other_currency", place: place, value: value,
      description: "\(place) is \(value): the amounts are not in yuan.",
      remedy: "Ask the issuer for an invoice in yuan.")
  }

  /// A line of the breakdown belongs to an item that the invoice does not have.
  public static func orphanedLine(place: String, code: String?, name: String?) -> DocumentFault {
    let item = [code, name].compactMap { $0 }.joined(separator: " ")
    return DocumentFault(
      code: "invoice.auxiliary_item_orphaned", place: place, value: item,
      description: "\(place) belongs to the item “\(clipped(item))”, which the invoice lacks.",
      remedy: "Ask the issuer for an invoice that has this item.")
  }

  /// Parts do not make their whole.
  /// - Parameters:
  ///   - place: Of the whole.
  ///   - parts: What the parts are.
  public static func sumDiffers(
    place: String, value: String, parts: String, sum: DecimalNumber
  ) -> DocumentFault {
    DocumentFault(
      code: "invoice.sum_differs", place: place, value: value,
      description: "\(place) is \(value), but \(parts) make \(sum.yuan).",
      remedy: "Ask the issuer which amount is right, and for an invoice with sums that agree.")
  }

  /// An invoice that reverses another has a positive total.
  public static func redNotNegative(place: String, total: Fen, related: String) -> DocumentFault {
    DocumentFault(
      code: "invoice.red_not_negative", place: place, value: "\(total)",
      description: "\(place) is \(total), but \(related) names an invoice that this one reverses.",
      remedy: "Ask the issuer whether it is a red invoice, whose amounts are negative.")
  }

  /// The total is negative and no invoice is named that this one reverses.
  public static func redWithoutBlue(place: String, total: Fen, sought: String) -> DocumentFault {
    DocumentFault(
      code: "invoice.red_without_blue", place: place, value: "\(total)",
      description: "\(place) is \(total), but \(sought) names no invoice that this one reverses.",
      remedy: "Ask the issuer for a red invoice that names the invoice it reverses.")
  }
}
