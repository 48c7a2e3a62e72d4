import Foundation
import Synchronization
import Testing

@testable import Documents

@Suite("Tables of any length")
struct TableTests {
  private static let gb18030 = String.Encoding(rawValue: 0x8000_0632)

  @Test("Rows have the same cells, however the text is written, encoded and cut into pieces")
  func everyCombination() throws {
    for seed in 0..<400 as Range<UInt64> {
      var habits = Habits(seed: seed)
      let columns = habits.number(3...12)
      let rows = (0..<habits.number(4...30)).map { row in
        (0..<columns).map { column in Self.cell(row, column, columns, &habits) }
      }
      let lineEnd = habits.pick(["\n", "\r\n"])
      let lines = rows.map { row in
        row.map { $0 ?? habits.pick(["", "null", "NULL"]) }.joined(separator: "\t")
      }
      let text = lines.joined(separator: lineEnd) + habits.pick([lineEnd, ""])
      let bytes = try habits.encoded(text)
      let source = ByteSource(bytes, pieceBytes: habits.pick([1, 2, 7, 64, 1 << 16]))
      var reader = try RowReader(TextSource(source), columns: columns)
      for (number, row) in rows.enumerated() {
        let read = try #require(try reader.next(), "seed \(seed), row \(number)")
        #expect((0..<columns).map { read[$0] } == row, "seed \(seed), row \(number)")
      }
      #expect(try reader.next() == nil, "seed \(seed)")
    }
  }

  /// The first cell is a code. Others may be empty or have line breaks.
  private static func cell(
    _ row: Int, _ column: Int, _ columns: Int, _ habits: inout Habits
  ) -> String? {
    if column == 0 { return "XZ\(row)" }
    return habits.pick([nil, "甲", "示例药片", "第一行\n第二行", "㛃 10mg", "a\n\nb", "1", "2", "3"])
  }

  @Test("Cells that a program left out at the end of a row are empty")
  func shortRows() throws {
    var reader = try RowReader(Self.source("a\tb\tc\nd\ne\tf\tg\nh\ti\n"), columns: 3)
    var rows: [[String?]] = []
    while let row = try reader.next() { rows.append((0..<3).map { row[$0] }) }
    // A line without separators continues the cell above it.
    #expect(rows == [["a", "b", "c\nd"], ["e", "f", "g"], ["h", "i", nil]])
  }

  @Test("A tab in a cell and the end of a cut file are refused with their line")
  func badRows() {
    #expect(fault(of: "a\tb\tc\nd\te\tf\tg\n")?.place == "line 2")
    #expect(fault(of: "a\tb\tc\td\ne\tf\tg\n")?.place == "line 1")
    #expect(fault(of: "a\t\"b\tc\"\td\ne\tf\tg\n") == nil)
    #expect(fault(of: "a\tb\tc\nd\te")?.code == "document.truncated")
    #expect(fault(of: "a\tb\tc\nd\te\tf") == nil)
  }

  @Test("Lines that end with a carriage return alone are lines")
  func carriageReturns() throws {
    for piece in [1, 5, 100] {
      let text = Array("a\tb\tc\rd\te\tf\r".utf8)
      var reader = try RowReader(TextSource(ByteSource(text, pieceBytes: piece)), columns: 3)
      #expect(try reader.next()?[2] == "c")
      #expect(try reader.next()?[0] == "d")
      #expect(try reader.next() == nil)
    }
  }

  @Test("A table may have a header, in the names of the interface or of forms")
  func headers() throws {
    let line = "9901S1\t1\t2\t30.00\t20.00\t10.00\t0\tnull\n"
    for header in [
      "setl_id\tmdtrt_id\tpsn_no\tmedfee_sumamt\tfund_pay_sumamt\tacct_pay\trefd_setl_flag\texp\n",
      "结算ID\t就诊ID\t人员编号\t医疗费总额\t基金支付总额\t个人账户支出\t退费结算\t扩展\n", "",
    ] {
      let file = ByteSource(Array((header + line).utf8))
      guard case .settlements(let table) = try FileReader().read(file).content else {
        Issue.record("no settlements below \(header)")
        continue
      }
      var lines = try table.lines()
      let first = try #require(try lines.next())
      #expect(first.settlement == "9901S1" && first.fund == Fen(rawValue: 2_000))
      #expect(try lines.next() == nil)
    }
  }

  @Test("A row of many long lines is refused before it fills memory")
  func longRow() {
    let line = String(repeating: "x", count: 1 << 19)
    let fault = fault(of: "a\tb" + String(repeating: "\n" + line, count: 4) + "\tc\n")
    #expect(fault?.code == "document.value_too_long" && fault?.place == "the row on line 1")
  }

  private func fault(of text: String) -> DocumentFault? {
    do throws(DocumentFault) {
      var reader = try RowReader(Self.source(text), columns: 3)
      while try reader.next() != nil {}
      return nil
    } catch {
      return error
    }
  }

  private static func source(_ text: String) throws(DocumentFault) -> TextSource {
    try TextSource(ByteSource(Array(text.utf8)))
  }

  @Test("No more of a file is in memory than a row and a piece")
  func bounded() throws {
    let piece = Array(String(repeating: "9902S1\t1\t100.00\n", count: 500).utf8)
    let pieces = 200
    let given = Mutex(0)
    let source = ByteSource { () throws(DocumentFault) in
      given.withLock { $0 = 0 }
      return { () throws(DocumentFault) in
        given.withLock { count in
          count += 1
          return count > pieces ? [] : piece
        }
      }
    }
    var reader = try RowReader(TextSource(source), columns: 3)
    var rows = 0
    while try reader.next() != nil {
      rows += 1
      #expect(given.withLock { $0 } <= rows / 500 + 2)
    }
    #expect(rows == 500 * pieces)
  }

  @Test("A line without an end is refused before it fills the memory")
  func endlessLine() {
    let source = ByteSource { () throws(DocumentFault) in
      { () throws(DocumentFault) in [UInt8](repeating: 0x61, count: 1 << 16) }
    }
    #expect(throws: DocumentFault.self) { _ = try TextSource(source) }
  }
}
