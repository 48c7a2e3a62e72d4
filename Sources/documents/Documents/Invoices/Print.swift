/// All that people see of a PDF file, an OFD document or a picture. It must be one invoice: a file
/// is sealed whole, and a reader of one invoice must not see another.
struct Print {
  /// Most bytes of the text of all pages.
  private static let textBytesMax: Int = 4 << 20
  /// The first pages of a print without data are searched for QR codes whatever their text says.
  private static let firstPageCount: Int = 4
  /// Most time that the search for QR codes in one file takes, before its last picture.
  private static let searchTimeMax: Duration = .seconds(60)

  /// The file's form, such as `PDF without data`.
  private let form: String
  private var pages: [PrintedPage] = []
  /// Why a part of the file was not looked at.
  private(set) var gap: DocumentFault?

  init(picture: [UInt8]) throws(DocumentFault) {
    form = "picture without data"
    pages = [PrintedPage("picture", codes: try QRCodes.read(picture))]
  }

  /// Drawing a page costs a hundred times as much as reading its text. So a page whose text has the
  /// invoice's number is not drawn, unless it is among the first of a print without data.
  /// - Parameter attached: The invoice whose data the file has.
  init(_ file: PDFFile, attached: InvoiceReference?) {
    form = "PDF without data"
    do throws(DocumentFault) {
      try take(try file.texts().enumerated().map { ("page \($0.offset + 1)", $0.element) })
      let start = ContinuousClock.now
      var own = attached
      for index in pages.indices {
        if own == nil, index == Self.firstPageCount { own = try? invoice().reference }
        if let own, pages[index].shows(own) { continue }
        try checkTime(since: start)
        pages[index].codes = try QRCodes.read(file.picture(ofPage: index + 1))
      }
    } catch {
      gap = error
    }
  }

  /// Pictures are not searched if the text of every page has the number of the attached invoice.
  init(_ file: OFDPackage, attached: InvoiceReference?) {
    form = "OFD without data"
    do throws(DocumentFault) {
      let texts = try file.texts()
      try take(texts.map { ($0.name, $0.text) })
      if let attached, zip(texts, pages).allSatisfy({ $0.isTemplate || $1.shows(attached) }) {
        return
      }
      let start = ContinuousClock.now
      for resource in file.resources {
        try checkTime(since: start)
        guard let picture = try file.picture(resource) else { continue }
        pages.append(PrintedPage(resource.name, codes: try QRCodes.read(picture)))
      }
    } catch {
      gap = error
    }
  }

  /// The only invoice that a print without data names.
  func onlyInvoice() throws(DocumentFault) -> NamedInvoice {
    let named: NamedInvoice
    do {
      named = try invoice()
    } catch {
      throw gap ?? error
    }
    let page = pages.first { page in
      page.codes.contains { NamedInvoice(qrCode: $0, form: form)?.reference == named.reference }
    }
    try checkAlone(named.reference, at: (page ?? pages.first { $0.shows(named.reference) })?.place)
    if let gap { throw gap }
    guard let printed = NamedInvoice(print: text, form: form), printed.reference == named.reference
    else { return named }
    if let total = named.totalAmount, let other = printed.totalAmount, other != total,
      !shows(total)
    {
      throw .contradictory("金额合计", ("page", "\(other)"), ("QR code", "\(total)"))
    }
    return named.completed(by: printed)
  }

  /// The visible pages must show the attached invoice, and no other. Its position does not matter:
  /// programs write the texts of a page in any order.
  func check(_ attached: InvoiceFile) throws(DocumentFault) {
    guard case .invoice(let invoice, let name) = attached else {
      return try checkAlone(attached.reference, at: "attachment")
    }
    let place = name ?? "attachment"
    if let printed = NamedInvoice(print: text, form: "page") {
      let values = [
        ("票据代码", printed.reference.code, invoice.code),
        ("票据号码", printed.reference.number, invoice.number),
      ]
      for (title, other, own) in values where text.utf8.offset(of: own) == nil {
        throw .contradictory(title, ("page", other), (place, own))
      }
      if !shows(invoice.totalAmount) {
        let other = printed.totalAmount.map { "\($0)" } ?? "another"
        throw .contradictory("金额合计", ("page", other), (place, "\(invoice.totalAmount)"))
      }
    }
    try checkAlone(invoice.reference, at: place)
  }

  // Steps.

  private var text: String { pages.map(\.text).joined(separator: "\n") }

  /// Whether the digits of an amount are anywhere in the text.
  private func shows(_ amount: Fen) -> Bool {
    let digits = String("\(amount)".drop { $0 == "-" })
    return text.utf8.filter { $0 != UInt8(ascii: ",") }.offset(of: digits) != nil
  }

  private mutating func take(_ texts: [(place: String, text: String)]) throws(DocumentFault) {
    let bytes = texts.reduce(0) { $0 + $1.text.utf8.count }
    guard bytes <= Self.textBytesMax else {
      throw .expandsTooFar("print", what: "\(bytes) bytes of text", limit: "\(Self.textBytesMax)")
    }
    pages = texts.map { PrintedPage($0.place, text: $0.text) }
  }

  private func checkTime(since start: ContinuousClock.Instant) throws(DocumentFault) {
    guard start.duration(to: .now) > Self.searchTimeMax else { return }
    throw DocumentFault(
      code: "document.expands_too_far", place: "print", value: "too many pictures",
      description: "The print has more pages or pictures than are searched for QR codes in a "
        + "minute.",
      remedy: "Save only the pages of the invoice, or give its XML.")
  }

  /// The first invoice that a QR code names, or else the text.
  private func invoice() throws(DocumentFault) -> NamedInvoice {
    let codes = pages.flatMap(\.codes)
    for code in codes {
      if let invoice = NamedInvoice(qrCode: code, form: form) { return invoice }
    }
    // An OFD document may have its titles on a template, and a PDF file a cover.
    let prints = pages.prefix(Self.firstPageCount).filter { $0.firstReference != nil }
    for text in [text] + prints.map(\.text) {
      if let invoice = NamedInvoice(print: text, form: form) { return invoice }
    }
    for page in prints {
      if let first = page.firstReference { try Self.check(page, isOf: first, at: nil) }
    }
    let isTax = codes.contains { $0.hasPrefix("01,") } || text.contains("价税合计")
    if isTax {
      throw .otherKind(
        "the print of a tax invoice", remedy: "Two handlers enter it with 'yilian invoice paper'.")
    }
    let unclear = NamedInvoice.unclear(inPrint: text)
    throw unclear.isEmpty
      ? .unreadForm("a document in which no code and number of an e-invoice were found")
      : .unclearPrint(form, unclear)
  }

  private func checkAlone(_ own: InvoiceReference, at place: String?) throws(DocumentFault) {
    for page in pages { try Self.check(page, isOf: own, at: place) }
  }

  /// - Parameter place: Where the invoice was found; `nil` for this page.
  private static func check(
    _ page: PrintedPage, isOf own: InvoiceReference, at place: String?
  ) throws(DocumentFault) {
    guard let other = page.invoice(besides: own) else { return }
    throw .severalInvoices(
      places: ["\(place ?? page.place) (\(own.words))", "\(page.place) (\(other))"])
  }
}
