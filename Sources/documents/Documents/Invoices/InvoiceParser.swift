/// Reads e-invoices of any dialect that it was given.
///
/// A parser is a value without state of its own; several threads may use one at once.
public struct InvoiceParser: Sendable {
  /// Most that a file may cost: some 10,000 lines, more than a year in hospital has.
  public static let limits = DocumentLimits(bytes: 2 << 20, elements: 100_000)

  private static let national: CompiledDialect = CompiledDialect(.national)

  private let dialects: [CompiledDialect]
  let today: CalendarDate?

  /// - Parameters:
  ///   - dialects: Tried in this order, before the national one.
  ///   - today: The day of reading: what has happened later is noted. Without it nothing is.
  public init(dialects: [Dialect] = [], today: CalendarDate? = nil) {
    self.dialects = dialects.map { CompiledDialect($0) } + [Self.national]
    self.today = today
  }

  /// Reads one file of XML or JSON, in the encoding that its bytes have.
  ///
  /// The invoice may be inside the message of a platform. Its amounts are checked: items sum to the
  /// total, a breakdown to its item, ways of payment to the total; a red one names its blue.
  /// - Throws: The first fault found; nothing of a faulty file is returned.
  public func parse(_ bytes: [UInt8]) throws(DocumentFault) -> Invoice {
    let source = try Self.source(bytes)
    let document = try Document(source.bytes, limits: Self.limits)
    var invoice = try invoice(in: document, source)
    invoice.writing.signatures = InvoiceSignature.find(in: document, of: bytes)
    return invoice
  }

  /// Reads one file as far as it can be read, and tells where each value comes from.
  ///
  /// Of an OFD, a PDF or a message it is the first attached text that a dialect matches.
  /// - Throws: Where there is no tree of elements, or no dialect matches.
  public func trace(_ file: [UInt8]) throws(DocumentFault) -> InvoiceTrace {
    try trace(file, within: Allowance(for: file))
  }

  /// Refuses a text that is too large in any encoding before it is decoded.
  static func source(_ bytes: [UInt8]) throws(DocumentFault) -> SourceText {
    let widestBytes = 2 * limits.bytes
    guard bytes.count <= widestBytes else {
      throw .tooLarge(bytes: bytes.count, limit: limits.bytes)
    }
    return try SourceText(bytes)
  }

  func trace(_ file: [UInt8], within allowance: Allowance) throws(DocumentFault) -> InvoiceTrace {
    var refusal = DocumentFault.unreadForm("a file without a text that a dialect matches")
    if case .text = FileForm(file) {
      do {
        return try traceText(file)
      } catch {
        refusal = error
      }
    }
    for carried in try carried(by: file, within: allowance) {
      if let trace = try? traceText(carried.bytes) { return trace }
    }
    throw refusal
  }

  private func traceText(_ bytes: [UInt8]) throws(DocumentFault) -> InvoiceTrace {
    let source = try Self.source(bytes)
    let document = try Document(source.bytes, limits: Self.limits)
    var fields = try fields(of: document)
    do throws(DocumentFault) {
      _ = try Invoice(
        reading: &fields, encodingName: source.encodingName, notes: source.notes)
      return InvoiceTrace(fields, notes: source.notes, fault: nil)
    } catch {
      return InvoiceTrace(fields, notes: source.notes, fault: error)
    }
  }

  private func invoice(
    in document: Document, _ source: SourceText
  ) throws(DocumentFault) -> Invoice {
    var fields = try fields(of: document)
    return try Invoice(reading: &fields, encodingName: source.encodingName, notes: source.notes)
  }

  /// The document as the first dialect that matches reads it.
  private func fields(of document: Document) throws(DocumentFault) -> FieldReader {
    if let form = NamedInvoice(accountingForm: document, today: today) {
      throw .otherKind(
        "the accounting form of \(form.reference.code) \(form.reference.number)",
        remedy: "Record the invoice itself first.")
    }
    if Document.folded(document.name(of: 0)) == "xbrl", document.key("EInvoiceID") != nil {
      // Why it is not a good accounting form says more than what it lacks of an invoice.
      var reader = ContentReader(document, notes: Notes(today: today))
      _ = try AccountingForm(&reader)
    }
    for dialect in dialects {
      guard let fields = try FieldReader(document, dialect, today: today) else { continue }
      // A message may name the invoice that it carries as a file.
      if !fields.items.isEmpty || EmbeddedFiles.find(in: document).isEmpty { return fields }
    }
    if let invoice = TaxInvoice(document) {
      throw .otherKind(invoice.words, remedy: "Two handlers enter it with 'yilian invoice paper'.")
    }
    let placesShown = 8
    let places = document.nodes.indices.lazy
      .filter { !document.nodes[$0].hasElements && !document.text(of: $0).isEmpty }
      .prefix(placesShown).map { document.path(of: $0) }
    throw .unknownKind(places: Array(places))
  }
}
