/// Reads a workbook of Office Open XML (ECMA-376): a ZIP archive of XML parts.
struct XLSXFile {
  /// Most bytes of all parts, unpacked: a full sheet of some forty columns.
  private static let unpackedBytesMax: Int = 2 << 30
  private static let usualMainPart: String = "xl/workbook.xml"
  private static let rootLinks: String = "_rels/.rels"

  private let archive: ZIPArchive
  /// The parts that were not read yet, by their names in lower case.
  private var parts: [String: ZIPArchive.Entry]
  private var unpackedBytesLeft: Int

  /// Whether an archive with these entries is one spreadsheet's file, in any form.
  static func isSpreadsheet(_ entries: [ZIPArchive.Entry]) -> Bool {
    let names = entries.map { key(of: $0.name) }
    let hasSheet = names.contains { name in
      name.hasSuffix(".xml") && (name.contains("workbook") || name.contains("sheet"))
    }
    return names.contains(usualMainPart) || names.contains(rootLinks) && hasSheet
      || otherForm(entries) != nil
  }

  private static func key(of part: String) -> String {
    part.lowercased().replacing("\\", with: "/")
  }

  /// - Returns: `nil` for another archive, and for one that cannot be opened.
  static func read(_ bytes: [UInt8]) throws(DocumentFault) -> Workbook? {
    guard let archive = try? ZIPArchive(bytes, title: "workbook"),
      let entries = try? archive.entries()
    else {
      // The list of entries is at the end, and the first ones still tell what was cut.
      let start = bytes.prefix(1 << 16)
      guard ["xl/w", "xl/_rels", "_rels/.rels"].contains(where: { start.offset(of: $0) != nil })
      else {
        return nil
      }
      throw .damagedWorkbook("its list of parts is missing")
    }
    guard isSpreadsheet(entries) else { return nil }
    if let form = otherForm(entries) { throw .otherWorkbook(form) }
    var file = XLSXFile(
      archive: archive,
      parts: Dictionary(entries.map { (key(of: $0.name), $0) }) { first, _ in first },
      unpackedBytesLeft: min(unpackedBytesMax, (1 << 20) + bytes.count * ZIPArchive.Limits().ratio))
    return try file.workbook(WorkbookBudget(fileBytes: bytes.count))
  }

  private static func otherForm(_ entries: [ZIPArchive.Entry]) -> String? {
    let names = Set(entries.lazy.map(\.name))
    if names.contains("xl/workbook.bin") { return "a binary workbook (.xlsb)" }
    return names.isSuperset(of: ["mimetype", "content.xml"]) ? "an OpenDocument file" : nil
  }

  private mutating func workbook(_ budget: WorkbookBudget) throws(DocumentFault) -> Workbook {
    let root = Index(in: [])
    if parts[Self.rootLinks] != nil { try read(Self.rootLinks, into: root) }
    let main = root.partsByType["officeDocument"] ?? Self.usualMainPart
    let path = main.split(separator: "/")
    let index = Index(in: path.dropLast())
    try read(main, into: index)
    try read(
      (path.dropLast() + ["_rels", "\(path.last ?? "").rels"]).joined(separator: "/"), into: index)
    let styles = Styles()
    if let part = index.partsByType["styles"] { try read(part, into: styles) }
    styles.formats.countsFrom1904 = index.countsFrom1904
    let strings = Strings(budget)
    if let part = index.partsByType["sharedStrings"] { try read(part, into: strings) }
    var workbook = Workbook()
    for sheet in index.sheets {
      guard !sheet.isHidden else {
        workbook.add(hidden: sheet.name)
        continue
      }
      let cells = XLSXSheet(
        SheetBuilder(sheet.name, budget), texts: strings.texts, formats: styles.formats,
        isUncalculated: index.isUncalculated)
      try read(index.partsByID[sheet.id] ?? sheet.name, into: cells)
      workbook.add(try cells.builder.finish())
    }
    if parts.keys.contains(where: { $0.contains("/comments") }) { workbook.noteComments() }
    return workbook
  }

  private mutating func read(_ part: String, into listener: any XMLListener) throws(DocumentFault) {
    guard let entry = parts.removeValue(forKey: Self.key(of: part)) else {
      throw .damagedWorkbook("the part \(part) is missing")
    }
    guard entry.bytes <= unpackedBytesLeft else {
      throw .largeWorkbook("\(entry.bytes) bytes in \(part)")
    }
    unpackedBytesLeft -= Int(entry.bytes)
    let next = try archive.pieces(of: entry, most: Int(entry.bytes))
    try XMLStream.read(next, named: part, into: listener)
  }

  /// The main part and its relationships: which sheets there are, and where.
  private final class Index: XMLListener {
    private(set) var sheets: [(name: String, id: String, isHidden: Bool)] = []
    private(set) var partsByID: [String: String] = [:]
    private(set) var partsByType: [String: String] = [:]
    private(set) var countsFrom1904: Bool = false
    private(set) var isUncalculated: Bool = false
    private let folder: [Substring]

    init(in folder: [Substring]) {
      self.folder = folder
    }

    func start(_ element: XMLStream.Element) throws(DocumentFault) {
      switch element.name {
      case "workbookPr": countsFrom1904 = countsFrom1904 || element.isSet("date1904")
      case "calcPr": isUncalculated = element.isSet("fullCalcOnLoad")
      case "sheet":
        let name = DocumentFault.clipped(element["name"] ?? "")
        sheets.append((name, element["id"] ?? "", (element["state"] ?? "visible") != "visible"))
      case "Relationship":
        let target = element["Target"] ?? ""
        var path = target.hasPrefix("/") ? [] : folder
        for step in target.split(whereSeparator: "/\\".contains) where step != "." {
          if step == ".." { _ = path.popLast() } else { path.append(step) }
        }
        let part = path.joined(separator: "/")
        partsByID[element["Id"] ?? ""] = part
        partsByType[String(element["Type"]?.split(separator: "/").last ?? "")] = part
      default: break
      }
      let most = WorkbookBudget.sheetsMax
      guard sheets.count <= most, partsByID.count + partsByType.count <= 4 * most else {
        throw .largeWorkbook("more than \(most) sheets")
      }
    }
  }

  private final class Styles: XMLListener {
    var formats: CellFormats = CellFormats()
    /// The same elements stand in other lists too, for named and conditional styles.
    private var isInFormats: Bool = false
    private var isInStyles: Bool = false
    private var isInFonts: Bool = false
    private var isStruck: Bool = false
    private var rules: Int = 0

    func start(_ element: XMLStream.Element) throws(DocumentFault) {
      let number = element["numFmtId"].flatMap { Int($0) } ?? 0
      switch element.name {
      case "numFmts": isInFormats = true
      case "cellXfs": isInStyles = true
      case "numFmt" where isInFormats:
        formats.define(format: number, as: element["formatCode"] ?? "")
      case "xf" where isInStyles:
        try formats.addStyle(withFormat: number, font: element["fontId"].flatMap { Int($0) } ?? 0)
      case "fonts": isInFonts = true
      case "font", "dxf": isStruck = false
      case "strike": isStruck = element.isOn
      default: break
      }
    }

    func end(_ name: XMLStream.Name, text: [UInt8]) {
      if "numFmts" ~= name { isInFormats = false }
      if "cellXfs" ~= name { isInStyles = false }
      if "fonts" ~= name { isInFonts = false }
      if "font" ~= name, isInFonts { formats.addFont(isStruck: isStruck) }
      guard "dxf" ~= name, rules < WorkbookBudget.formatsMax else { return }
      if isStruck { formats.strikingRules.insert(rules) }
      rules += 1
    }
  }

  private final class Strings: XMLListener {
    private(set) var texts: SharedTexts = SharedTexts()
    private let budget: WorkbookBudget
    private var runs: TextRuns = TextRuns()

    init(_ budget: WorkbookBudget) {
      self.budget = budget
    }

    func start(_ element: XMLStream.Element) { runs.start(element) }

    func end(_ name: XMLStream.Name, text: [UInt8]) throws(DocumentFault) {
      guard "si" ~= name else { return try runs.end(name, text: text) }
      try texts.append(runs.text, mark: runs.mark, budget)
      runs.clear()
    }
  }
}
