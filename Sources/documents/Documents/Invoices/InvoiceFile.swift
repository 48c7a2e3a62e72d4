/// What a file turned out to be, whatever is around it.
public enum InvoiceFile: Sendable, Hashable {
  /// An invoice with its data, and in which file of a container that was found.
  case invoice(Invoice, inside: String?)
  /// A further file of an invoice.
  case named(NamedInvoice)

  /// Whether another file says the same of an invoice.
  func isSame(as other: InvoiceFile) -> Bool {
    guard case .invoice(let one, _) = self, case .invoice(let another, _) = other else {
      return self == other
    }
    return one.isSame(as: another)
  }

  /// The code and number of the invoice.
  public var reference: InvoiceReference {
    switch self {
    case .invoice(let invoice, _): invoice.reference
    case .named(let invoice): invoice.reference
    }
  }
}

extension InvoiceParser {
  /// Most files inside each other: a message with an OFD with its XML needs 3.
  static let depthMax = 4

  /// Reads a file of any form: XML or JSON, also as a text inside a message; OFD and PDF with the
  /// invoice attached; and prints without data, which name an invoice by their QR code or text.
  ///
  /// It may run programs of the host for seconds: not for threads that others wait for.
  /// - Throws: `isOtherKind` holds for what is no medical e-invoice.
  public func read(_ file: [UInt8]) throws(DocumentFault) -> InvoiceFile {
    try read(file, named: nil, depth: 0)
  }

  private func read(
    _ file: [UInt8], named name: String?, depth: Int
  ) throws(DocumentFault) -> InvoiceFile {
    guard depth < Self.depthMax else {
      throw .nestedTooDeep(name ?? "file", limit: Self.depthMax)
    }
    guard !file.isEmpty else { throw .truncated(bytes: 0) }
    switch FileForm(file) {
    case .text: return try readText(file, named: name, depth: depth)
    case .zip: return try readOFD(file, depth: depth)
    case .pdf: return try readPDF(file, depth: depth)
    case .picture:
      let codes = try QRCodes.read(file)
      return .named(try Self.print(codes, text: { "" }, form: "picture"))
    case .other(let form): throw .unreadForm("a \(form)")
    case .gzip: return try read(GzipFile.contents(of: file), named: name, depth: depth + 1)
    case .unknown:
      guard let carried = EmbeddedFiles.file(in: file) else {
        throw .unreadForm("a file of no known form")
      }
      return try read(carried, named: name, depth: depth + 1)
    }
  }

  private func readText(
    _ file: [UInt8], named name: String?, depth: Int
  ) throws(DocumentFault) -> InvoiceFile {
    let refusal: DocumentFault
    do {
      return .invoice(try parse(file), inside: name)
    } catch {
      guard error.isOtherKind else { throw error }
      refusal = error
    }
    let document = try Document(SourceText(file).bytes, limits: Self.limits)
    if let named = NamedInvoice(accountingForm: document, today: today) {
      try FieldReader.checkKind(
        code: named.reference.code, name: named.bareInvoice?.name ?? "医疗")
      return .named(named)
    }
    if let found = try only(of: EmbeddedFiles.find(in: document), depth: depth) { return found }
    throw refusal
  }

  /// The files in a file, of which one may have the invoice's data.
  func carried(by file: [UInt8]) throws(DocumentFault) -> [(name: String, bytes: [UInt8])] {
    switch FileForm(file) {
    case .text: EmbeddedFiles.find(in: try Document(SourceText(file).bytes, limits: Self.limits))
    case .zip: try OFDPackage(file)?.attachments() ?? []
    case .pdf: try PDFFile(file).attachments()
    default: []
    }
  }

  private func readOFD(_ file: [UInt8], depth: Int) throws(DocumentFault) -> InvoiceFile {
    guard let package = try OFDPackage(file) else {
      throw .unreadForm("a ZIP archive inside another file")
    }
    if let found = try only(of: package.attachments(), depth: depth) {
      try Self.check(found, against: (try? package.text()) ?? "")
      return found
    }
    var codes: [String] = []
    for picture in try package.pictures() where codes.isEmpty { codes = try QRCodes.read(picture) }
    return .named(
      try Self.print(codes, text: { () throws(DocumentFault) in try package.text() }, form: "OFD"))
  }

  private func readPDF(_ file: [UInt8], depth: Int) throws(DocumentFault) -> InvoiceFile {
    let document = try PDFFile(file)
    // A container in a container costs too much.
    let texts = try document.attachments().filter {
      if case .text = FileForm($0.bytes) { true } else { false }
    }
    if let found = try only(of: texts, depth: depth) {
      try Self.check(found, against: (try? document.text()) ?? "")
      return found
    }
    let codes = try QRCodes.read(document.picture())
    return .named(
      try Self.print(codes, text: { () throws(DocumentFault) in try document.text() }, form: "PDF"))
  }

  /// The only invoice among files, or else the first that one of them names.
  /// - Returns: `nil` where all are something else.
  /// - Throws: `severalInvoices`, or why an invoice is refused if there is no good one.
  private func only(
    of files: [(name: String, bytes: [UInt8])], depth: Int
  ) throws(DocumentFault) -> InvoiceFile? {
    var invoices: [InvoiceFile] = []
    var named: InvoiceFile?
    var refusal: DocumentFault?
    for file in files {
      do throws(DocumentFault) {
        let found = try read(file.bytes, named: file.name, depth: depth + 1)
        if case .invoice = found { invoices.append(found) } else { named = named ?? found }
      } catch {
        if !error.isUnknownKind { refusal = refusal ?? error }
      }
    }
    guard invoices.dropFirst().allSatisfy({ $0.isSame(as: invoices[0]) }) else {
      throw .severalInvoices(places: files.map(\.name))
    }
    if let invoice = invoices.first { return invoice }
    if let refusal { throw refusal }
    return named
  }

  /// What is attached must stand on the pages that people see. Where on them is no matter: programs
  /// write the texts of a page in any order.
  private static func check(
    _ found: InvoiceFile, against page: String
  ) throws(DocumentFault) {
    guard case .invoice(let invoice, let name) = found,
      let printed = NamedInvoice(print: page, form: "page")
    else { return }
    let shown = page.withoutWideLetters.replacing(",", with: "")
    let total = "\(invoice.totalAmount)"
    let values = [
      ("票据代码", printed.reference.code, invoice.code),
      ("票据号码", printed.reference.number, invoice.number),
      ("金额合计", printed.totalAmount.map { "\($0)" } ?? "another", total),
    ]
    for (title, other, attached) in values
    where !shown.contains(attached.drop { $0 == "-" }) {
      throw .contradictory(title, ("page", other), (name ?? "attachment", attached))
    }
  }

  /// The invoice that a print names by its QR code, or else its text.
  private static func print(
    _ codes: [String], text: () throws(DocumentFault) -> String, form: String
  ) throws(DocumentFault) -> NamedInvoice {
    let form = "\(form) without data"
    for code in codes {
      if let invoice = NamedInvoice(qrCode: code, form: form) { return invoice }
    }
    let text = try text()
    if let invoice = NamedInvoice(print: text, form: form) { return invoice }
    // `01,10,code,number,amount,date,…`
    let isTax = codes.contains { $0.hasPrefix("01,") } || text.contains("价税合计")
    if isTax { throw .otherKind("the print of a tax invoice", remedy: "Use it as a tax invoice.") }
    let unclear = NamedInvoice.unclear(inPrint: text)
    throw unclear.isEmpty
      ? .unreadForm("a document in which no code and number of an e-invoice were found")
      : .unclearPrint(form, unclear)
  }
}
