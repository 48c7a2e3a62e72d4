/// The text of a cell, broken into lines that fit a width.
struct Paragraph {
  private struct Letter {
    let scalar: Unicode.Scalar
    let width: Double
    let colour: Colour

    /// Whether it belongs to a number or a word of an alphabet, which stays together if it can.
    var isInWord: Bool { scalar.value < 0x2000 && scalar != " " }
  }

  /// The size of letters; smaller than the style's where not even two would fit.
  let size: Double
  private let width: Double
  private let align: Style.Alignment
  private var lines: [[Letter]] = []
  private var lastLine: [Letter] = []
  private var lastWidth = 0.0

  init(_ cell: Table.Cell, width: Double, style: Style, font: Typeface) {
    self.width = width
    size = min(cell.style.size ?? style.size, width / 2)
    align = cell.style.align
    for (index, piece) in cell.pieces.enumerated() {
      let colour = cell.style.colour ?? (index.isMultiple(of: 2) ? style.colour : .black)
      for scalar in piece.unicodeScalars where scalar != "\r" {
        if scalar == "\n" {
          breakLine(at: lastLine.count)
          continue
        }
        for shown in Self.visible(scalar, in: font) {
          append(Letter(scalar: shown, width: font.advance(shown) * size, colour: colour))
        }
      }
    }
    breakLine(at: lastLine.count)
  }

  var lineCount: Int { lines.count }

  /// One line with its top left at a point; nothing beyond the last line.
  func marks(line: Int, x: Double, y: Double) -> [Mark] {
    guard lines.indices.contains(line) else { return [] }
    var rest = lines[line][...]
    var x = x + (width - Self.width(of: rest)) * align.share
    var marks: [Mark] = []
    while let first = rest.first {
      // Spaces begin no mark: readers of OFD drop them and misplace what follows.
      let isSpace = first.scalar == " "
      let run = rest.prefix { isSpace ? $0.scalar == " " : $0.colour == first.colour }
      let box = Box(x: x, y: y, width: Self.width(of: run), height: size)
      if !isSpace { marks.append(.text(run.map(\.scalar), box, first.colour)) }
      x += box.width
      rest = rest.dropFirst(run.count)
    }
    return marks
  }

  private mutating func append(_ letter: Letter) {
    while lastWidth + letter.width > width, !lastLine.isEmpty {
      let beforeWord = letter.isInWord ? lastLine.lastIndex { !$0.isInWord } : nil
      breakLine(at: beforeWord.map { $0 + 1 } ?? lastLine.count)
    }
    lastLine.append(letter)
    lastWidth += letter.width
  }

  private mutating func breakLine(at index: Int) {
    lines.append(Array(lastLine[..<index]))
    lastLine.removeFirst(index)
    lastWidth = Self.width(of: lastLine[...])
  }

  private static func width(of letters: ArraySlice<Letter>) -> Double {
    letters.reduce(0) { $0 + $1.width }
  }

  /// The character, or its number where it would be invisible or cover another.
  private static func visible(_ scalar: Unicode.Scalar, in font: Typeface) -> [Unicode.Scalar] {
    if scalar.properties.isWhitespace { return [" "] }
    let isControl = [.control, .format, .unassigned].contains(scalar.properties.generalCategory)
    if !isControl, font.glyph(scalar) != 0, font.advance(scalar) > 0 { return [scalar] }
    return Array("[U+\(scalar.value.padded(to: 4, radix: 16))]".unicodeScalars)
  }
}
