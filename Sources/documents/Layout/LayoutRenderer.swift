public import Documents

/// Creates layout files (版式文件): a record as pages, with its originals and a font embedded.
/// - Source: docs/spec/33-layout-files.md.
public struct LayoutRenderer: Sendable {
  /// A format of layout files; its raw value ends their names.
  public enum Format: String, CaseIterable, Sendable { case pdf, ofd }

  private let styles: String?
  private let invoices: InvoiceParser

  /// Reads nothing yet: style and font are read for each layout file.
  /// - Parameters:
  ///   - styles: A folder whose files `KIND.json` replace the built-in styles.
  ///   - invoices: Reads the originals of invoices.
  public init(styles: String? = nil, invoices: InvoiceParser = InvoiceParser()) {
    (self.styles, self.invoices) = (styles, invoices)
  }

  /// Creates a layout file. The same arguments give the same bytes. It blocks its thread.
  /// - Parameters:
  ///   - originals: The record's opened files, the main one first.
  ///   - kind: `invoice`, `settlement`, `archive` or `statement`.
  ///   - key: The record's key, printed on each page.
  ///   - status: Words printed on each page, such as 红冲; may be empty.
  ///   - format: The format to write.
  public func render(
    _ originals: [[UInt8]], kind: String, key: String, status: String, as format: Format
  ) throws(RenderingFault) -> [UInt8] {
    try render(originals, kind: kind, key: key, status: status, published: nil, as: format)
  }

  /// The built-in style of a kind as JSON; `nil` if the kind has no layout files.
  package static func builtInStyle(of kind: String) -> String? {
    PrintedForm(rawValue: kind)?.style
  }

  /// Refuses a style that no layout file could have.
  package static func check(published: (name: String, json: [UInt8])) throws(RenderingFault) {
    _ = try StyleReader.style(published: published)
  }

  /// - Parameter published: The style of a publication. A file in the folder comes before it.
  /// - Parameter documents: Those of an archive, each with the place that keeps it.
  package func render(
    _ originals: [[UInt8]], kind: String, key: String, status: String,
    published: (name: String, json: [UInt8])?, documents: [Outline] = [], as format: Format
  ) throws(RenderingFault) -> [UInt8] {
    let (drawing, font, files) = try draw(
      originals, kind: kind, key: key, status: status, published: published, documents: documents)
    let subset = try font.subset(drawing.scalars)
    return switch format {
    case .pdf: PDFWriter.file(drawing, font: subset, originals: files)
    case .ofd: try OFDWriter.file(drawing, font: subset, originals: files)
    }
  }

  /// The pages that `render` writes with the same arguments. It blocks its thread.
  package func preview(
    _ originals: [[UInt8]], kind: String, key: String, status: String,
    published: (name: String, json: [UInt8])?, documents: [Outline] = []
  ) throws(RenderingFault) -> Preview {
    let pages = try draw(
      originals, kind: kind, key: key, status: status, published: published, documents: documents)
    return Preview(pages.drawing)
  }

  private func draw(
    _ originals: [[UInt8]], kind: String, key: String, status: String,
    published: (name: String, json: [UInt8])?, documents: [Outline]
  ) throws(RenderingFault) -> (drawing: Drawing, font: Typeface, files: [NamedFile]) {
    guard let form = PrintedForm(rawValue: kind) else { throw .unknownKind(kind) }
    guard originals.count <= RenderingLimits.originals,
      originals.reduce(0, { $0 + $1.count }) <= RenderingLimits.originalBytes
    else { throw .tooLarge }
    let style = try StyleReader.style(
      of: kind, in: styles, published: published, builtIn: form.style)
    guard let content = form.content(of: originals, invoices) else {
      throw .unreadableOriginal(kind: kind)
    }
    let files = zip(originals, 1...).map { NamedFile(original: $0, number: $1) }
    let listed = files.map { Outline(texts: ["name": $0.name, "size": "\($0.bytes.count)"]) }
    let data = Outline(Outline(texts: ["key": key, "status": status]).entries + content.entries)
      .with("originals", .list(listed)).with("documents", .list(documents))

    let font = try Typeface(path: style.font)
    return (try Typesetter.draw(data, in: style, font: font), font, files)
  }
}
