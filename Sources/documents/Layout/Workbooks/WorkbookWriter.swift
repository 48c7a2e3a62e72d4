/// Writes .xlsx workbooks (ECMA-376) in memory, without dates or random identifiers.
/// - Source: docs/spec/33-layout-files.md, rules Y9 and Y10.
package enum WorkbookWriter {
  /// The media type of the files.
  package static let contentType: String = "\(types).sheet"
  /// XML of all sheets, which bounds the memory: over a million usual cells.
  static let bytesMax: Int = 128 << 20

  static let namespace: String = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
  static let declaration: String = #"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#
  private static let types: String = "application/vnd.openxmlformats-officedocument.spreadsheetml"
  private static let packaging: String = "http://schemas.openxmlformats.org/package/2006"
  private static let relations: String =
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

  /// A workbook with these sheets. The same sheets give the same bytes. It blocks its thread.
  package static func file(_ sheets: [Worksheet]) throws(WorkbookFault) -> [UInt8] {
    try checkNames(of: sheets)
    var styles = CellStyles()
    var room = bytesMax
    var parts: [NamedFile] = []
    for (sheet, number) in zip(sheets, 1...) {
      let bytes = try sheet.xml(styles: &styles, bytesMax: room)
      room -= bytes.count
      parts.append(NamedFile(name: "xl/worksheets/sheet\(number).xml", bytes: bytes))
    }
    let targets = (1...sheets.count).map { ("worksheet", "worksheets/sheet\($0).xml") }
    let frame = [
      part("[Content_Types].xml", contentTypes(of: parts)),
      part("_rels/.rels", relationships([("officeDocument", "xl/workbook.xml")])),
      part("xl/workbook.xml", list(of: sheets)),
      part("xl/_rels/workbook.xml.rels", relationships(targets + [("styles", "styles.xml")])),
      part("xl/styles.xml", styles.xml),
    ]
    do { return try ZIPWriter.pack(frame + parts) } catch { throw .packingFailed }
  }

  private static func checkNames(of sheets: [Worksheet]) throws(WorkbookFault) {
    guard !sheets.isEmpty else { throw .badSheet("") }
    var taken: Set<String> = []
    for name in sheets.map(\.name) {
      guard 1...31 ~= name.utf16.count, taken.insert(name.lowercased()).inserted,
        !name.utf8.contains(where: { $0 < 0x20 || #"[]:*?/\'"#.utf8.contains($0) })
      else { throw .badSheet(name) }
    }
  }

  private static func part(_ name: String, _ xml: String) -> NamedFile {
    NamedFile(name: name, bytes: Array((declaration + xml).utf8))
  }

  private static func contentTypes(of sheets: [NamedFile]) -> String {
    let parts = [("xl/workbook.xml", "sheet.main"), ("xl/styles.xml", "styles")]
    let overrides = (parts + sheets.map { ($0.name, "worksheet") }).map { name, type in
      #"<Override PartName="/\#(name)" ContentType="\#(types).\#(type)+xml"/>"#
    }
    return """
      <Types xmlns="\(packaging)/content-types"><Default Extension="rels" \
      ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
      <Default Extension="xml" ContentType="application/xml"/>\(overrides.joined())</Types>
      """
  }

  private static func relationships(_ targets: [(type: String, path: String)]) -> String {
    let entries = zip(targets, 1...).map {
      #"<Relationship Id="rId\#($1)" Type="\#(relations)/\#($0.type)" Target="\#($0.path)"/>"#
    }
    return #"<Relationships xmlns="\#(packaging)/relationships">\#(entries.joined())"#
      + "</Relationships>"
  }

  private static func list(of sheets: [Worksheet]) -> String {
    let entries = zip(sheets, 1...).map {
      #"<sheet name="\#($0.name.escapedForWorkbook)" sheetId="\#($1)" r:id="rId\#($1)"/>"#
    }
    return """
      <workbook xmlns="\(namespace)" xmlns:r="\(relations)"><bookViews><workbookView/></bookViews>\
      <sheets>\(entries.joined())</sheets></workbook>
      """
  }
}
