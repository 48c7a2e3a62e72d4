internal import Documents

/// Places the blocks of a style on pages.
/// - Source: docs/spec/33-layout-files.md, rules Y3 and Y4.
struct Typesetter {
  private static let notice = "本件依据账本记录生成，仅供查阅，不是原始凭证，未加盖印章；原件见本文件附件。"
  private static let footerSize = 2.5
  /// The space above a title and above the footer.
  private static let gap = 2.0

  private let style: Style
  private let font: Typeface
  private var pages: [[Mark]] = []
  /// The page that is being filled.
  private var page: [Mark] = []
  /// Where the next row begins.
  private var y: Double
  /// Where the current block begins on this page.
  private var blockTop = 0.0
  /// Where the room for blocks ends.
  private var bottom = 0.0
  private var charactersLeft = RenderingLimits.characters

  private init(_ style: Style, font: Typeface) {
    self.style = style
    self.font = font
    y = style.margin
  }

  /// The pages of a record. Each has a footer that no style can remove.
  static func draw(
    _ data: Outline, in style: Style, font: Typeface
  ) throws(RenderingFault) -> Drawing {
    var setter = Typesetter(style, font: font)
    let tallest = try setter.footer(data, page: RenderingLimits.pages, of: RenderingLimits.pages)
    setter.bottom = style.height - style.margin - tallest.height - gap
    guard setter.bottom > style.margin else { throw .tooLarge }
    for block in style.blocks { try setter.place(block, of: data) }
    var pages = setter.pages + [setter.page]
    for index in pages.indices {
      let footer = try setter.footer(data, page: index + 1, of: pages.count)
      pages[index] += footer.marks(0..<footer.lineCount, at: setter.bottom + gap)
    }
    return Drawing(width: style.width, height: style.height, pages: pages)
  }

  private mutating func footer(
    _ data: Outline, page: Int, of count: Int
  ) throws(RenderingFault) -> Row {
    let status = data["status"] == nil ? "" : "  状态：{status}"
    let words = style.footer ?? "\(Self.notice)\n账本记录：{key}\(status)"
    let size = Self.footerSize
    let cells = [
      Style.Cell(text: words, width: 5, size: size, colour: .black),
      Style.Cell(text: "第\(page)页 共\(count)页", align: .right, size: size, colour: .black),
    ]
    return try measure(cells.map { Table.Cell($0, of: data) })
  }

  private mutating func measure(_ cells: [Table.Cell]) throws(RenderingFault) -> Row {
    charactersLeft -= cells.flatMap(\.pieces).reduce(cells.count) { $0 + $1.unicodeScalars.count }
    guard charactersLeft >= 0 else { throw .tooLarge }
    return Row(cells, style: style, font: font)
  }

  private mutating func place(_ block: Style.Block, of data: Outline) throws(RenderingFault) {
    let table = Table(block, of: data)
    var rows: [Row] = []
    for cells in table.rows { rows.append(try measure(cells)) }
    guard let first = rows.first else { return }
    let head = table.head.isEmpty ? nil : try measure(table.head)
    var title: Row?
    if let text = block.title {
      title = try measure([Table.Cell(Style.Cell(text: text, size: style.size * 1.2), of: data)])
      y += Self.gap
    }
    // A title and heads stay with the first row.
    let heads = (title?.height ?? 0) + (head?.height ?? 0)
    let isCramped = y + heads + first.height(lines: linesTogether(of: first)) > bottom
    if block.startsPage || isCramped, !page.isEmpty { try turnPage() }
    if let title { try place(title, frame: .open) }
    blockTop = y
    if let head { try place(head, frame: block.frame) }
    for row in rows { try place(row, frame: block.frame, under: head) }
    y = max(y, min(blockTop + block.height, bottom))
    close(block.frame)
  }

  /// A short row moves to the next page as a whole; a long one is divided.
  private func linesTogether(of row: Row) -> Int {
    row.height < (bottom - style.margin) / 3 ? row.lineCount : row.linesTogether
  }

  private mutating func place(
    _ row: Row, frame: Style.Frame, under head: Row? = nil
  ) throws(RenderingFault) {
    var rest = 0..<row.lineCount
    while !rest.isEmpty {
      let room = row.lines(in: bottom - y)
      if room < (rest.contains(0) ? linesTogether(of: row) : 1) {
        close(frame)
        try turnPage()
        if let head { try place(head, frame: frame) }
        continue
      }
      let lines = rest.prefix(room)
      page += row.marks(lines, at: y, grid: frame == .grid ? style.colour : nil)
      y += row.height(lines: lines.count)
      rest = rest.dropFirst(room)
    }
  }

  /// Draws the frame around this page's part of a block.
  private mutating func close(_ frame: Style.Frame) {
    guard frame == .box, y > blockTop else { return }
    let width = style.width - 2 * style.margin
    page.append(
      .frame(Box(x: style.margin, y: blockTop, width: width, height: y - blockTop), style.colour))
  }

  private mutating func turnPage() throws(RenderingFault) {
    pages.append(page)
    guard pages.count < RenderingLimits.pages else { throw .tooLarge }
    page = []
    y = style.margin
    blockTop = y
  }
}
