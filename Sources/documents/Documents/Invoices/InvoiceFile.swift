/// What a file turned out to be, whatever is around it.
public indirect enum InvoiceFile: Sendable, Hashable {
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
  /// Most attached PDF files, OFD documents and pictures that are searched for other invoices.
  private static let containersMax: Int = 4

  /// Reads a file of any form: XML or JSON, also as a text inside a message; OFD and PDF with the
  /// invoice attached; and prints without data, which name an invoice by their QR code or text.
  ///
  /// It may run programs of the host for seconds: not for threads that others wait for.
  /// - Throws: `isOtherKind` holds for what is no medical e-invoice.
  public func read(_ file: [UInt8]) throws(DocumentFault) -> InvoiceFile {
    try read(file, named: nil, Nesting(allowance: Allowance(for: file)))
  }

  /// The place of a file inside the one that is read.
  private struct Nesting {
    let allowance: Allowance
    var depth: Int = 0

    var deeper: Nesting { Nesting(allowance: allowance, depth: depth + 1) }
  }

  private func read(
    _ file: [UInt8], named name: String?, _ nesting: Nesting
  ) throws(DocumentFault) -> InvoiceFile {
    guard nesting.depth < Self.depthMax else {
      throw .nestedTooDeep(name ?? "file", limit: Self.depthMax)
    }
    guard !file.isEmpty else { throw .truncated(bytes: 0) }
    switch FileForm(file) {
    case .text: return try readText(file, named: name, nesting)
    case .zip: return try readOFD(file, nesting)
    case .pdf: return try readPDF(file, nesting)
    case .picture: return .named(try Print(picture: file).onlyInvoice())
    case .other(let form): throw .unreadForm("a \(form)")
    case .gzip:
      let unpacked = try GzipFile.contents(of: file, within: nesting.allowance)
      return try read(unpacked, named: name, nesting.deeper)
    case .unknown:
      guard let carried = EmbeddedFiles.file(in: file) else {
        throw .unreadForm("a file of no known form")
      }
      return try read(carried, named: name, nesting.deeper)
    }
  }

  private func readText(
    _ file: [UInt8], named name: String?, _ nesting: Nesting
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
    if let found = try only(of: EmbeddedFiles.find(in: document), nesting) { return found }
    throw refusal
  }

  /// The files in a file, of which one may have the invoice's data.
  func carried(by file: [UInt8], within allowance: Allowance) throws(DocumentFault)
    -> [(name: String, bytes: [UInt8])]
  {
    switch FileForm(file) {
    case .text: EmbeddedFiles.find(in: try Document(Self.source(file).bytes, limits: Self.limits))
    case .zip: try OFDPackage(file, within: allowance)?.attachments() ?? []
    case .pdf: try PDFFile(file).attachments(within: allowance)
    default: []
    }
  }

  private func readOFD(_ file: [UInt8], _ nesting: Nesting) throws(DocumentFault) -> InvoiceFile {
    guard let package = try OFDPackage(file, within: nesting.allowance) else {
      throw .unreadForm("a ZIP archive inside another file")
    }
    return try read(attachments: package.attachments(), nesting) {
      Print(package, attached: $0)
    }
  }

  private func readPDF(_ file: [UInt8], _ nesting: Nesting) throws(DocumentFault) -> InvoiceFile {
    let document = try PDFFile(file)
    return try read(attachments: document.attachments(within: nesting.allowance), nesting) {
      Print(document, attached: $0)
    }
  }

  /// The invoice that is attached as a text, or else the one that the pages name.
  private func read(
    attachments: [(name: String, bytes: [UInt8])], _ nesting: Nesting,
    print: (InvoiceReference?) -> Print
  ) throws(DocumentFault) -> InvoiceFile {
    func isText(_ file: (name: String, bytes: [UInt8])) -> Bool {
      if case .text = FileForm(file.bytes) { true } else { false }
    }
    let attached = try only(of: attachments.filter(isText), nesting)
    let print = print(attached?.reference)
    if let attached { try print.check(attached) }
    var found = if let attached { attached } else { InvoiceFile.named(try print.onlyInvoice()) }
    // A container in a container costs too much to go deeper.
    let containers = attachments.filter { !isText($0) }
    for file in containers.prefix(nesting.depth == 0 ? Self.containersMax : 0) {
      try check(file, isOf: found.reference, nesting)
    }
    if let gap = print.gap, case .invoice(var invoice, let name) = found {
      invoice.writing.notes.append(
        Note(place: gap.place, value: gap.value, meaning: "not searched for other invoices"))
      found = .invoice(invoice, inside: name)
    }
    return found
  }

  /// Refuses an attached container that has another invoice.
  private func check(
    _ file: (name: String, bytes: [UInt8]), isOf own: InvoiceReference, _ nesting: Nesting
  ) throws(DocumentFault) {
    let other: InvoiceReference
    do {
      other = try read(file.bytes, named: file.name, nesting.deeper).reference
    } catch {
      if error.isSeveral || nesting.allowance.isExceeded { throw error }
      return
    }
    guard other != own else { return }
    throw .severalInvoices(places: ["file (\(own.words))", "\(file.name) (\(other.words))"])
  }

  /// The only invoice among files, or else the only one that they name.
  /// - Returns: `nil` where all are something else.
  /// - Throws: `severalInvoices`, or why an invoice is refused if there is no good one.
  private func only(
    of files: [(name: String, bytes: [UInt8])], _ nesting: Nesting
  ) throws(DocumentFault) -> InvoiceFile? {
    var invoices: [InvoiceFile] = []
    var named: [InvoiceFile] = []
    var refusal: DocumentFault?
    // An invoice with a fault is somebody's as well.
    var refusedNumbers: [String] = []
    for file in files {
      do throws(DocumentFault) {
        let found = try read(file.bytes, named: file.name, nesting.deeper)
        if case .invoice = found { invoices.append(found) } else { named.append(found) }
      } catch {
        if error.isSeveral || nesting.allowance.isExceeded { throw error }
        guard !error.isUnknownKind else { continue }
        refusal = refusal ?? error
        let taken = (try? trace(file.bytes, within: nesting.allowance).taken) ?? []
        refusedNumbers += taken.filter { $0.field == "number" }.map(\.value.withoutWideLetters)
      }
    }
    guard let first = invoices.first ?? (refusal == nil ? named.first : nil) else {
      if let refusal { throw refusal }
      return nil
    }
    let number = first.reference.number.trimmingPrefix(/0+/)
    guard invoices.allSatisfy({ $0.isSame(as: first) }),
      named.allSatisfy({ $0.reference == first.reference }),
      refusedNumbers.allSatisfy({ $0.trimmingPrefix(/0+/) == number })
    else { throw .severalInvoices(places: files.map(\.name)) }
    return first
  }
}
