/// The look of a kind of record: blocks that follow each other down the pages, in millimetres.
/// - Source: docs/spec/33-layout-files.md, rule Y2.
struct Style {
  /// A row of cells, a table, or the fields of a group.
  struct Block {
    var cells: [Cell] = []
    /// The path of a list; the cells are repeated for each of its elements.
    var each: String?
    /// How many elements stand side by side.
    var across = 1
    /// The path of a group or list that is shown completely, under its own labels.
    var fields: String?
    /// The path of a value without which the block is left out.
    var when: String?
    var title: String?
    var frame = Frame.open
    /// The least height.
    var height = 0.0
    var startsPage = false
  }

  /// A text or QR code in a row.
  struct Cell {
    /// Fixed words, with paths of values in braces.
    var text = ""
    /// The head of its column in a table.
    var head = ""
    /// Its share of the row, relative to the other cells.
    var width = 1.0
    var align = Alignment.left
    var size: Double?
    /// One colour for fixed words and values.
    var colour: Colour?
    /// The side of a QR code that stands in place of the text.
    var qr: Double?
  }

  /// No lines, lines around the block, or lines around each cell.
  enum Frame: String { case open, box, grid }

  enum Alignment: String {
    case left, centre, right

    /// The part of the spare width that stays on the left.
    var share: Double {
      switch self {
      case .left: 0
      case .centre: 0.5
      case .right: 1
      }
    }
  }

  var width = 210.0
  var height = 297.0
  var margin = 12.0
  var font = StandardFont.path
  /// The size of letters.
  var size = 3.2
  /// The colour of fixed words and lines; values are black.
  var colour = Colour.black
  var blocks: [Block] = []
  /// Words in place of a record's footer. Only reports and certificates have them (Y4).
  var footer: String?
}
