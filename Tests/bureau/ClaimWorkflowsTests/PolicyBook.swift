import BuiltinContracts
import Documents
import Testing

@testable import ClaimWorkflows

/// A policy's workbook in memory.
struct PolicyBook {
  private static let usual: String = "基金=统筹|险种=310|累计方式=每次|起付线=800|支付比例=80%"

  private let rows: [[String]]
  /// The lines of the sheet 算例, with commas between their cells.
  var examples: [String] = []

  /// - Parameter rows: Each as `HEADING=TEXT|…`, for the cells that differ from a usual row. A text
  ///   that ends with ↓ is merged with the cell below it.
  init(_ rows: [String]) {
    let all = rows.map { row in
      "\(Self.usual)|\(row)".split(separator: "|").map { $0.split(separator: "=").map(String.init) }
    }
    var seen: Set<String> = []
    let headings = Array(all.joined()).map { $0[0] }.filter { seen.insert($0).inserted }
    let values: [[String]] = all.map { cells in
      headings.map { heading in cells.last { $0[0] == heading }?.dropFirst().first ?? "" }
    }
    self.rows = [headings] + values
  }

  init(cells: [[String]]) { rows = cells }

  static func read(_ bytes: [UInt8]) throws -> PolicyTable {
    let day = try #require(CalendarDate(number: 20_250_101))
    let table = try PolicyTable(ByteSource(bytes), from: day)
    return try #require(table)
  }

  func read() throws -> PolicyTable {
    let visits = examples.map {
      $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    let space = "urn:schemas-microsoft-com:office:spreadsheet"
    let file = """
      <?xml version="1.0"?><Workbook xmlns="\(space)" xmlns:ss="\(space)">\
      \(Self.sheet("政策", rows))\(visits.isEmpty ? "" : Self.sheet("算例", visits))</Workbook>
      """
    return try Self.read(Array(file.utf8))
  }

  func stored() throws -> [PublicationRow] { try read().terms.flatMap(\.table.rows) }

  func fault() throws -> DocumentFault {
    try #require(throws: DocumentFault.self) { _ = try read() }
  }

  private static func sheet(_ name: String, _ rows: [[String]]) -> String {
    let lines = rows.map { row in
      let cells = zip(1..., row).filter { !$1.isEmpty }.map { column, text in
        """
        <Cell ss:Index="\(column)"\(text.hasSuffix("↓") ? #" ss:MergeDown="1""# : "")>\
        <Data ss:Type="String">\(text.filter { $0 != "↓" })</Data></Cell>
        """
      }
      return "<Row>\(cells.joined())</Row>"
    }
    return #"<Worksheet ss:Name="\#(name)"><Table>\#(lines.joined())</Table></Worksheet>"#
  }
}
