internal import Documents

/// Writes OFD (GB/T 33190-2016) without dates or random identifiers.
struct OFDWriter {
  private static let fontID = 1

  private let drawing: Drawing
  private let font: Typeface
  private var files: [NamedFile] = []
  private var lastID = fontID

  private init(_ drawing: Drawing, font: Typeface) {
    self.drawing = drawing
    self.font = font
  }

  /// The pages with the font and the originals embedded.
  static func file(
    _ drawing: Drawing, font: Typeface, originals: [NamedFile]
  ) throws(RenderingFault) -> [UInt8] {
    var writer = OFDWriter(drawing, font: font)
    let identifier = (originals.first?.bytes ?? []).fingerprint
    writer.add(
      "OFD.xml", root: "OFD", attributes: #" Version="1.0" DocType="OFD""#,
      """
      <ofd:DocBody><ofd:DocInfo><ofd:DocID>\(identifier)</ofd:DocID>
      <ofd:Creator>Yilian</ofd:Creator></ofd:DocInfo>
      <ofd:DocRoot>Doc_0/Document.xml</ofd:DocRoot></ofd:DocBody>
      """)
    writer.addFont()
    writer.add(originals)
    writer.addDocument()
    return try ZIPWriter.pack(writer.files)
  }

  private var pageBox: String { [0, 0, drawing.width, drawing.height].written }

  private mutating func nextID() -> Int {
    lastID += 1
    return lastID
  }

  private mutating func add(_ name: String, root: String, attributes: String = "", _ body: String) {
    let text = """
      <?xml version="1.0" encoding="UTF-8"?>
      <ofd:\(root) xmlns:ofd="http://www.ofdspec.org/2016"\(attributes)>\(body)</ofd:\(root)>
      """
    files.append(NamedFile(name: name, bytes: Array(text.utf8)))
  }

  private mutating func addFont() {
    add(
      "Doc_0/PublicRes.xml", root: "Res", attributes: #" BaseLoc="Res""#,
      """
      <ofd:Fonts><ofd:Font ID="\(Self.fontID)" FontName="Embedded" FamilyName="楷体">
      <ofd:FontFile>font.ttf</ofd:FontFile></ofd:Font></ofd:Fonts>
      """)
    files.append(NamedFile(name: "Doc_0/Res/font.ttf", bytes: font.bytes))
  }

  private mutating func add(_ originals: [NamedFile]) {
    var list = ""
    for file in originals {
      files.append(NamedFile(name: "Doc_0/Attachs/\(file.name)", bytes: file.bytes))
      list += """
        <ofd:Attachment ID="\(nextID())" Name="\(file.name)" Format="\(file.nameExtension)">
        <ofd:FileLoc>/Doc_0/Attachs/\(file.name)</ofd:FileLoc></ofd:Attachment>
        """
    }
    add("Doc_0/Attachs/Attachments.xml", root: "Attachments", list)
  }

  private mutating func addDocument() {
    let area = "<ofd:PhysicalBox>\(pageBox)</ofd:PhysicalBox>"
    var pages = ""
    for (index, marks) in drawing.pages.enumerated() {
      let name = "Pages/Page_\(index)/Content.xml"
      pages += "<ofd:Page ID=\"\(nextID())\" BaseLoc=\"\(name)\"/>"
      let objects = marks.map { object($0, id: nextID()) }.joined(separator: "\n")
      add(
        "Doc_0/\(name)", root: "Page",
        """
        <ofd:Area>\(area)</ofd:Area>
        <ofd:Content><ofd:Layer ID="\(nextID())">\(objects)</ofd:Layer></ofd:Content>
        """)
    }
    add(
      "Doc_0/Document.xml", root: "Document",
      """
      <ofd:CommonData><ofd:MaxUnitID>\(lastID)</ofd:MaxUnitID><ofd:PageArea>\(area)</ofd:PageArea>
      <ofd:PublicRes>PublicRes.xml</ofd:PublicRes></ofd:CommonData><ofd:Pages>\(pages)</ofd:Pages>
      <ofd:Attachments>Attachs/Attachments.xml</ofd:Attachments>
      """)
  }

  private func object(_ mark: Mark, id: Int) -> String {
    switch mark {
    case .text(let scalars, let box, let colour):
      let size = box.height
      // Readers cut at the boundary, so it leaves room for tails of letters.
      let boundary = [box.x, box.y, box.width + size / 4, size * 1.25].written
      return """
        <ofd:TextObject ID="\(id)" Boundary="\(boundary)" Font="\(Self.fontID)" \
        Size="\([size].written)"><ofd:FillColor Value="\(colour.parts.written)"/>\
        \(textCodes(scalars, size: size))</ofd:TextObject>
        """
    case .frame(let box, let colour):
      return """
        <ofd:PathObject ID="\(id)" Boundary="\(pageBox)" LineWidth="\(Drawing.lineWidth)">\
        <ofd:StrokeColor Value="\(colour.parts.written)"/>\(Self.path([box]))</ofd:PathObject>
        """
    case .solid(let boxes):
      return """
        <ofd:PathObject ID="\(id)" Boundary="\(pageBox)" Stroke="false" Fill="true">\
        <ofd:FillColor Value="0 0 0"/>\(Self.path(boxes))</ofd:PathObject>
        """
    }
  }

  /// The standard escapes a space as `\0020`, but some readers print escapes as they stand. So a
  /// run has no space, and ends after a backslash: all readers then show the same.
  private func textCodes(_ scalars: [Unicode.Scalar], size: Double) -> String {
    var codes = ""
    var rest = scalars[...]
    var x = 0.0
    while !rest.isEmpty {
      let word = rest.prefix { $0 != " " && $0 != "\\" }
      let taken = rest.prefix(word.count + 1)
      let run = taken.last == " " ? word : taken
      if !run.isEmpty {
        let steps = run.dropLast().map { font.advance($0) * size }
        let deltas = steps.isEmpty ? "" : " DeltaX=\"\(steps.written)\""
        codes += """
          <ofd:TextCode X="\([x].written)" Y="\([size * Typeface.ascent].written)"\(deltas)>\
          \(run.map(\.escapedForXML).joined())</ofd:TextCode>
          """
      }
      x += taken.reduce(0) { $0 + font.advance($1) * size }
      rest = rest.dropFirst(taken.count)
    }
    return codes
  }

  private static func path(_ boxes: [Box]) -> String {
    let outlines = boxes.map { box in
      let (right, bottom) = (box.x + box.width, box.y + box.height)
      let corners = [[box.x, box.y], [right, box.y], [right, bottom], [box.x, bottom]]
      return "M \(corners.map(\.written).joined(separator: " L ")) C"
    }
    return "<ofd:AbbreviatedData>\(outlines.joined(separator: " "))</ofd:AbbreviatedData>"
  }
}
