/// Tells what a file is by what it holds, and reads it.
public struct FileReader: Sendable {
  private let invoices: InvoiceParser

  /// - Parameter invoices: Reads e-invoices, perhaps of a province's dialect.
  public init(invoices: InvoiceParser = InvoiceParser()) {
    self.invoices = invoices
  }

  /// Reads a file of any kind that is known, also an invoice inside an OFD, a PDF or a message.
  ///
  /// It may run programs of the host for seconds, for a PDF or picture.
  /// - Parameter folder: What lies beside it; archives describe other files.
  /// - Throws: `DocumentFault` for a file of another kind, which it names, and for values that are
  ///   wrong or contradict each other.
  public func read(
    _ source: ByteSource, in folder: FileFolder? = nil
  ) throws(DocumentFault) -> FileReading {
    try read(source, in: folder, depth: 0)
  }

  private func read(
    _ source: ByteSource, in folder: FileFolder?, depth: Int
  ) throws(DocumentFault) -> FileReading {
    guard depth < InvoiceParser.depthMax else {
      throw .nestedTooDeep("file", limit: InvoiceParser.depthMax)
    }
    func unpacked(_ file: [UInt8]) throws(DocumentFault) -> FileReading {
      try read(ByteSource(file, choices: source.choices), in: folder, depth: depth + 1)
    }
    let head = try source.head()
    guard !head.isEmpty else { throw .truncated(bytes: 0) }
    if Workbook.mayBegin(with: head), let reading = try workbook(source) { return reading }
    if Self.isWebPage(head) { throw .otherFile("a web page") }
    switch FileForm(head) {
    case .text: return try document(source, folder, depth)
    case .gzip: return try unpacked(GzipFile.contents(of: Self.bytes(of: source)))
    case .unknown:
      // Its beginning tells whether a text is Base64.
      if EmbeddedFiles.file(in: head) != nil,
        let file = EmbeddedFiles.file(in: try Self.bytes(of: source))
      {
        return try unpacked(file)
      }
      return try table(source)
    case .pdf, .picture, .zip: return try invoice(in: Self.bytes(of: source))
    case .other(let form): throw .otherFile("a \(form)")
    }
  }

  // Steps.

  private func document(
    _ source: ByteSource, _ folder: FileFolder?, _ depth: Int
  ) throws(DocumentFault) -> FileReading {
    let bytes = try Self.bytes(of: source)
    let text = try SourceText(bytes)
    var reader = ContentReader(
      try Document(text.bytes, limits: FileLimits.document), notes: Notes(today: invoices.today))
    for note in text.notes { reader.notes.add(note) }
    var checked: [String] = []
    func reading(_ content: FileContent) -> FileReading {
      FileReading(
        content: content, encodingName: text.encodingName, inside: nil, checked: checked,
        notes: reader.notes.list, notesLeftOut: reader.notes.leftOut, unread: reader.unread)
    }
    if let form = try AccountingForm(&reader) { return reading(.accounting(form)) }
    if let package = try ArchivePackage(&reader) {
      if let folder { checked = try package.check(folder, &reader.notes) }
      return reading(.archive(package))
    }
    if var transfer = try ArchiveTransfer(&reader) {
      if let folder { try transfer.complete(from: folder, &reader.notes) }
      return reading(.transfer(transfer))
    }
    if let batch = try PaymentBatch(&reader) { return reading(.payments(batch)) }
    if let content = try reader.nationalMessage() {
      var found = reading(content)
      if case .cataloguePage = content { found.page = reader.pageNumbers }
      return found
    }
    do throws(DocumentFault) {
      return try invoice(in: bytes)
    } catch {
      guard error.isUnknownKind else { throw error }
      if let reading = try carried(by: reader.document, depth) { return reading }
      throw .unknownFile(places: reader.unread.prefix(8).map(\.place))
    }
  }

  /// The only text of a known kind that a message carries; others were looked at for an invoice.
  /// - Throws: Why it is refused, and for several, which would be read in part.
  private func carried(
    by message: Document, _ depth: Int
  ) throws(DocumentFault) -> FileReading? {
    var found: FileReading?
    for file in EmbeddedFiles.find(in: message) {
      switch FileForm(file.bytes) {
      case .text, .gzip: break
      default: continue
      }
      do throws(DocumentFault) {
        var reading = try read(ByteSource(file.bytes), in: nil, depth: depth + 1)
        guard found == nil else { throw .severalMessages(2, file.name) }
        reading.inside = file.name
        found = reading
      } catch {
        guard error.isUnknownFile else { throw error }
      }
    }
    return found
  }

  private func invoice(in bytes: [UInt8]) throws(DocumentFault) -> FileReading {
    switch try invoices.read(bytes) {
    case .invoice(let invoice, let inside):
      FileReading(
        content: .invoice(invoice), encodingName: invoice.writing.encodingName, inside: inside,
        notes: invoice.notes)
    case .named(let invoice):
      FileReading(content: .print(invoice), notes: invoice.notes(on: invoices.today))
    }
  }

  private func workbook(_ source: ByteSource) throws(DocumentFault) -> FileReading? {
    guard let file = try TableFile.read(source, today: invoices.today) else { return nil }
    var tables = KnownTables(file, today: invoices.today)
    if let reading = try tables.reading() { return reading }
    guard let reading = try FileReading(archives: file) else { throw tables.refusal }
    return reading
  }

  private func table(_ source: ByteSource) throws(DocumentFault) -> FileReading {
    let text = try TextSource(source)
    let file = try TableFile(text, today: invoices.today)
    var tables = KnownTables(file, today: invoices.today)
    if let reading = try tables.reading() { return reading }
    if let reading = try FileReading(archives: file) { return reading }
    if let transfer = try ArchiveTransfer(explanation: SourceText(Self.bytes(of: source)).bytes) {
      return FileReading(content: .transfer(transfer), encodingName: text.encodingName)
    }
    throw tables.refusal
  }

  private static func bytes(of source: ByteSource) throws(DocumentFault) -> [UInt8] {
    try source.bytes(most: FileLimits.document.bytes)
  }

  private static func isWebPage(_ head: [UInt8]) -> Bool {
    let text = String(decoding: head.trimmed.prefix(200), as: UTF8.self).lowercased()
    return text.hasPrefix("<!doctype html") || text.hasPrefix("<html")
  }
}
