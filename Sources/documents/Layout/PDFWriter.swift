/// Writes PDF/A-3b (ISO 19005-3, on PDF 1.7) without dates or random identifiers.
/// - Source: docs/spec/33-layout-files.md, rule Y8.
struct PDFWriter {
  private static let pointsPerMillimetre = 72 / 25.4
  private static let fontName = "/YILIAN+Embedded"

  private let drawing: Drawing
  private let scalars: [Unicode.Scalar]
  /// Each character's code in texts. Glyph numbers would not do: characters can share a glyph.
  private let codes: [Unicode.Scalar: String]
  /// Object 1 is the tree of pages; it is filled in after the pages, which name it.
  private var objects: [[UInt8]] = [[]]

  private init(_ drawing: Drawing) {
    self.drawing = drawing
    scalars = drawing.scalars
    codes = Dictionary(
      uniqueKeysWithValues: zip(scalars, 1...).map { ($0, $1.padded(to: 4, radix: 16)) })
  }

  /// The pages with the font and the originals embedded.
  static func file(_ drawing: Drawing, font: Typeface, originals: [NamedFile]) -> [UInt8] {
    var writer = PDFWriter(drawing)
    writer.addPages(font: writer.add(font))
    let entries = [writer.attach(originals), writer.addOutputIntent(), writer.addMetadata(font)]
    let root = writer.add(
      "/Type /Catalog /Pages 1 0 R /Lang (zh-CN)\n\(entries.joined(separator: "\n"))")
    return writer.finished(root: root)
  }

  /// Adds a dictionary, perhaps with a stream, and returns the reference to it.
  private mutating func add(_ entries: String = "", stream: [UInt8]? = nil) -> String {
    if let stream {
      let head = Array("<< \(entries) /Length \(stream.count) >>\nstream\n".utf8)
      objects.append(head + stream + Array("\nendstream".utf8))
    } else {
      objects.append(Array("<< \(entries) >>".utf8))
    }
    return "\(objects.count) 0 R"
  }

  /// Returns the catalogue's entries. The pages were made from the first file.
  private mutating func attach(_ originals: [NamedFile]) -> String {
    guard !originals.isEmpty else { return "" }
    let files = originals.enumerated().map { add($1, as: $0 == 0 ? "Source" : "Supplement") }
    // A name tree is sorted by its keys.
    let names = files.enumerated().map { "(\($0.padded(to: 4, radix: 10))) \($1)" }
    return """
      /AF [\(files.joined(separator: " "))]
      /Names << /EmbeddedFiles << /Names [\(names.joined(separator: " "))] >> >>
      """
  }

  private mutating func add(_ file: NamedFile, as relationship: String) -> String {
    let type = file.mediaType.replacing("/", with: "#2F")
    let bytes = add(
      "/Type /EmbeddedFile /Subtype /\(type) /Params << /Size \(file.bytes.count) >>",
      stream: file.bytes)
    return add(
      """
      /Type /Filespec /F (\(file.name)) /UF (\(file.name)) /AFRelationship /\(relationship)
      /EF << /F \(bytes) /UF \(bytes) >>
      """)
  }

  /// Returns the catalogue's entry.
  private mutating func addOutputIntent() -> String {
    let profile = add("/N 3", stream: ColourProfile.bytes)
    return """
      /OutputIntents [<< /Type /OutputIntent /S /GTS_PDFA1 /DestOutputProfile \(profile)
      /OutputConditionIdentifier (\(ColourProfile.name)) >>]
      """
  }

  /// Adds XMP, and returns the catalogue's entry.
  private mutating func addMetadata(_ font: Typeface) -> String {
    // A style's font may lack even digits, and PDF/A forbids the box that is shown instead.
    let conforms = scalars.allSatisfy { font.glyph($0) != 0 }
    let claim = "<pdfaid:part>3</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance>"
    let packet = """
      <?xpacket begin="\u{FEFF}" id="W5M0MpCehiHzreSzNTczkc9d"?>
      <x:xmpmeta xmlns:x="adobe:ns:meta/">
      <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
      <rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/"
      xmlns:pdf="http://ns.adobe.com/pdf/1.3/">
      <pdf:Producer>Yilian</pdf:Producer>\(conforms ? claim : "")
      </rdf:Description></rdf:RDF></x:xmpmeta>
      <?xpacket end="r"?>
      """
    return "/Metadata \(add("/Type /Metadata /Subtype /XML", stream: Array(packet.utf8)))"
  }

  private mutating func add(_ font: Typeface) -> String {
    let bytes = font.bytes
    let program = add("/Length1 \(bytes.count)", stream: bytes)
    let descriptor = add(
      """
      /Type /FontDescriptor /FontName \(Self.fontName) /Flags 4 /FontBBox [-200 -300 1200 1100]
      /ItalicAngle 0 /Ascent 880 /Descent -120 /CapHeight 700 /StemV 80 /FontFile2 \(program)
      """)
    let glyphs = [0] + scalars.map(font.glyph)
    let map = add(stream: glyphs.flatMap { [$0 >> 8, $0].map(UInt8.init(truncatingIfNeeded:)) })
    let descendant = add(
      """
      /Type /Font /Subtype /CIDFontType2 /BaseFont \(Self.fontName) /FontDescriptor \(descriptor)
      /CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >>
      /CIDToGIDMap \(map) /W [1 [\(scalars.map { font.advance($0) * 1_000 }.written)]]
      """)
    let unicode = add(stream: Array(unicodeMap.utf8))
    return add(
      """
      /Type /Font /Subtype /Type0 /BaseFont \(Self.fontName) /Encoding /Identity-H
      /DescendantFonts [\(descendant)] /ToUnicode \(unicode)
      """)
  }

  /// Lets readers search and copy the text.
  private var unicodeMap: String {
    let pairs = scalars.map { scalar in
      let units = scalar.utf16.map { $0.padded(to: 4, radix: 16) }.joined()
      return "1 beginbfchar <\(codes[scalar, default: ""])> <\(units)> endbfchar"
    }
    return """
      /CIDInit /ProcSet findresource begin 12 dict begin begincmap
      /CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def
      /CMapName /Adobe-Identity-UCS def /CMapType 2 def
      1 begincodespacerange <0000> <FFFF> endcodespacerange
      \(pairs.joined(separator: "\n"))
      endcmap CMapName currentdict /CMap defineresource pop end end
      """
  }

  private mutating func addPages(font: String) {
    let scale = Self.pointsPerMillimetre
    // Pages count millimetres downwards, as the drawing does.
    let start = "\([scale, 0, 0, -scale, 0, drawing.height * scale].written) cm"
    let pages = drawing.pages.map { marks in
      let lines = [start, "\(Drawing.lineWidth) w"] + marks.map(operators)
      let contents = add(stream: Array(lines.joined(separator: "\n").utf8))
      return add(
        """
        /Type /Page /Parent 1 0 R /Contents \(contents) /Resources << /Font << /F \(font) >> >>
        /MediaBox [0 0 \([drawing.width * scale, drawing.height * scale].written)]
        """)
    }
    objects[0] = Array(
      "<< /Type /Pages /Count \(pages.count) /Kids [\(pages.joined(separator: " "))] >>".utf8)
  }

  private func operators(_ mark: Mark) -> String {
    func path(_ box: Box) -> String { "\([box.x, box.y, box.width, box.height].written) re " }
    func ink(_ colour: Colour) -> String { colour.parts.map { $0 / 255 }.written }
    switch mark {
    case .text(let scalars, let box, let colour):
      let origin = [box.x, box.y + box.height * Typeface.ascent].written
      let text = scalars.compactMap { codes[$0] }.joined()
      return "\(ink(colour)) rg BT /F \([box.height].written) Tf "
        + "1 0 0 -1 \(origin) Tm <\(text)> Tj ET"
    case .frame(let box, let colour): return "\(ink(colour)) RG \(path(box))S"
    case .solid(let boxes): return "0 g \(boxes.map(path).joined())f"
    }
  }

  private func finished(root: String) -> [UInt8] {
    // Bytes above 127 in the second line mark the file as binary.
    var file = Array("%PDF-1.7\n%版式\n".utf8)
    var table = "xref\n0 \(objects.count + 1)\n0000000000 65535 f \n"
    for (object, number) in zip(objects, 1...) {
      table += "\(file.count.padded(to: 10, radix: 10)) 00000 n \n"
      file += "\(number) 0 obj\n".utf8
      file += object
      file += "\nendobj\n".utf8
    }
    let id = "<\(file.fingerprint)>"
    table += "trailer\n<< /Size \(objects.count + 1) /Root \(root) /ID [\(id) \(id)] >>\n"
    return file + "\(table)startxref\n\(file.count)\n%%EOF\n".utf8
  }
}
