/// Measured cells side by side. All share one line height, so a page can end after any line.
struct Row {
  private enum Content {
    case text(Paragraph)
    case code(QRCode, Box)
  }

  /// The space between a cell's edge and its text, sideways and above.
  private static let padding = (x: 1.2, y: 0.6)
  private static let lineSpacing = 1.45

  private var cells: [(x: Double, width: Double, inset: Double, content: Content)] = []
  private var lineHeight: Double
  /// The first lines, beside a QR code, which must stay on one page.
  private(set) var linesTogether = 1
  private(set) var lineCount = 1

  init(_ filled: [Table.Cell], style: Style, font: Typeface) {
    let unit = (style.width - 2 * style.margin) / filled.reduce(0) { $0 + $1.style.width }
    let sizes = filled.map { $0.style.size ?? style.size }
    lineHeight = (sizes.max() ?? style.size) * Self.lineSpacing
    var x = style.margin
    for cell in filled {
      let width = cell.style.width * unit
      let inset = min(Self.padding.x, width / 4)
      cells.append((x, width, inset, measure(cell, width: width - 2 * inset, style, font)))
      x += width
    }
  }

  var height: Double { height(lines: lineCount) }

  func height(lines: Int) -> Double { Double(lines) * lineHeight + 2 * Self.padding.y }

  /// How many lines fit into a height.
  func lines(in height: Double) -> Int { Int((height - 2 * Self.padding.y) / lineHeight) }

  /// Some lines from a height downwards, with frames around the cells if `grid` has a colour.
  func marks(_ lines: Range<Int>, at y: Double, grid: Colour? = nil) -> [Mark] {
    var marks: [Mark] = []
    for (x, width, inset, content) in cells {
      if let grid {
        marks.append(
          .frame(Box(x: x, y: y, width: width, height: height(lines: lines.count)), grid))
      }
      switch content {
      case .text(let paragraph):
        let top = y + Self.padding.y + (lineHeight - paragraph.size) / 2
        for (index, line) in lines.enumerated() {
          marks += paragraph.marks(line: line, x: x + inset, y: top + Double(index) * lineHeight)
        }
      case .code(let code, var square):
        square.x += x + inset
        square.y += y
        if lines.contains(0) { marks.append(.solid(code.boxes(in: square))) }
      }
    }
    return marks
  }

  private mutating func measure(
    _ cell: Table.Cell, width: Double, _ style: Style, _ font: Typeface
  ) -> Content {
    guard let wanted = cell.style.qr, let code = QRCode(cell.pieces.joined()) else {
      let paragraph = Paragraph(cell, width: width, style: style, font: font)
      lineCount = max(lineCount, paragraph.lineCount)
      return .text(paragraph)
    }
    let side = min(wanted, width)
    linesTogether = max(linesTogether, Int((side / lineHeight).rounded(.up)))
    lineCount = max(lineCount, linesTogether)
    let x = (width - side) * cell.style.align.share
    return .code(code, Box(x: x, y: Self.padding.y, width: side, height: side))
  }
}
