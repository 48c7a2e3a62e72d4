/// A part of a workbook, as faults and notes name it.
enum SheetPlace: CustomStringConvertible {
  case sheet(String)
  /// Rows count from 1, and columns from 0.
  case row(Int, sheet: String)
  case column(Int, sheet: String)
  case cell(column: Int, row: Int, sheet: String)

  var description: String {
    switch self {
    case .sheet(let name): "sheet \(name)"
    case .row(let row, let sheet): "sheet \(sheet), row \(row)"
    case .column(let column, let sheet): "sheet \(sheet), column \(Self.letters(of: column))"
    case .cell(let column, let row, let sheet): "cell \(sheet)!\(Self.letters(of: column))\(row)"
    }
  }

  /// `A` to `Z`, then `AA`.
  static func letters(of column: Int) -> String {
    let last = String(Unicode.Scalar(UInt8(ascii: "A") + UInt8(column % 26)))
    return column < 26 ? last : letters(of: column / 26 - 1) + last
  }
}

extension Note {
  /// About a whole sheet.
  init(sheet: String, meaning: String) {
    self.init(place: "\(SheetPlace.sheet(sheet))", value: "", meaning: meaning)
  }
}
