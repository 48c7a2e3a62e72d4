import Documents
import Foundation
import FoundationXML
import Testing

@testable import Layout

@Suite("Writing workbooks") struct WorkbookWriterTests {
  @Test(
    "A text stays a text, whatever it looks like",
    arguments: [
      "0719279514", "4600202540855208204489", "=1+1", "@A1", " a <&> \"b\" ", "a\r\nb\tc", "䶮𠅤",
      "]]>", "_x", "a_x0041",
    ])
  func text(_ text: String) throws {
    #expect(try stored(.text(text)) == ["inlineStr", "49", text])
  }

  @Test(
    "What XML cannot hold is escaped, and so is a text that looks like an escape",
    arguments: [
      ("\0\u{1B}\u{FFFF}", "_x0000__x001B__xFFFF_"), ("_x0041_", "_x005F_x0041_"),
      ("_x41_", "_x005F_x41_"), ("_x0041\u{1}", "_x005F_x0041_x0001_"),
    ])
  func escapes(_ text: String, _ escaped: String) throws {
    #expect(try stored(.text(text)) == ["inlineStr", "49", escaped])
  }

  @Test("Numbers keep their digits, as text where a spreadsheet would round them")
  func numbers() throws {
    #expect(try stored(.number(8_640, decimals: 2)) == ["", "0.00", "86.40"])
    #expect(try stored(.number(-5, decimals: 2)) == ["", "0.00", "-0.05"])
    #expect(try stored(.number(0)) == ["", "0", "0"])
    #expect(try stored(.number(99_999_999_999_999)) == ["", "0", "99999999999999"])
    #expect(try stored(.number(100_000_000_000_000)) == ["inlineStr", "49", "100000000000000"])
    #expect(try stored(.number(.min, decimals: 2)).last == "-92233720368547758.08")
  }

  @Test("Days and times are serial numbers, or text where spreadsheets have no such day")
  func dates() throws {
    func day(_ number: UInt32) throws -> [String] {
      try stored(.date(#require(CalendarDate(number: number))))
    }
    #expect(try day(20_250_810) == ["", #"yyyy\-mm\-dd"#, "45879"])
    #expect(try [day(19_000_301).last, day(99_991_231).last] == ["61", "2958465"])
    #expect(try day(19_000_228) == ["inlineStr", "49", "1900-02-28"])
    #expect(try stored(.time(ms: 1_754_805_600_000)).last == "45879.2500000000")
    #expect(try stored(.time(ms: .max)) == ["inlineStr", "49", "\(Int64.max)"])
  }

  @Test("A template has bold frozen headings, widths, and text columns for what is typed")
  func template() throws {
    let columns = [Worksheet.Column("身份证号", width: 22)] + (1...27).map { Worksheet.Column("\($0)") }
    let sheets = [Worksheet("申报 & 说明", columns: columns), Worksheet("b", columns: [.init("c")])]
    let file = try WorkbookWriter.file(sheets)
    let book = try Parts(file)
    #expect(try book.values("workbook", "//sheet/@name") == ["申报 & 说明", "b"])
    #expect(try book.values("worksheets/sheet2", "//t") == ["c"])
    #expect(try book.values("worksheets/sheet1", "//pane[@ySplit=1]/@state") == ["frozen"])
    #expect(try book.values("worksheets/sheet1", "//c/@r").suffix(3) == ["Z1", "AA1", "AB1"])
    #expect(try book.values("worksheets/sheet1", "//col[1]/@width") == ["22"])
    #expect(try book.format(of: "//col[1]/@style") == "49")
    let font = try book.style(of: "//c[1]/@s", "fontId")
    #expect(try book.values("styles", "//font[\(font) + 1]/b").count == 1)
    #expect(try WorkbookWriter.file(sheets) == file)
  }

  @Test("What a spreadsheet could not open is refused by name")
  func refusals() {
    let column = Worksheet.Column("a")
    for names in [[], [""], ["a/b"], [String(repeating: "a", count: 32)], ["a", "A"]] {
      #expect(throws: WorkbookFault.badSheet(names.last ?? "")) {
        try WorkbookWriter.file(names.map { Worksheet($0, columns: [column]) })
      }
    }
    #expect(throws: WorkbookFault.badSheet("a")) {
      try WorkbookWriter.file([Worksheet("a", columns: [column], rows: [[.number(1), .number(2)]])])
    }
    #expect(throws: WorkbookFault.longText(cell: "A2")) {
      try stored(.text(String(repeating: "𠅤", count: 16_384)))
    }
    #expect(throws: WorkbookFault.tooLarge) {
      var styles = CellStyles()
      let rows = Array(repeating: [Worksheet.Cell.number(1)], count: 100)
      _ = try Worksheet("a", columns: [column], rows: rows).xml(styles: &styles, bytesMax: 2_000)
    }
  }

  /// The type, number format and value that a workbook has for a cell.
  private func stored(_ cell: Worksheet.Cell) throws -> [String] {
    let book = try Parts(
      WorkbookWriter.file([Worksheet("a", columns: [.init("a")], rows: [[cell]])]))
    return try [
      book.values("worksheets/sheet1", "//c[@r='A2']/@t").joined(),
      book.format(of: "//c[@r='A2']/@s"), book.values("worksheets/sheet1", "//c[@r='A2']").joined(),
    ]
  }
}

/// The parts of a workbook, unpacked by Python and parsed by Foundation.
private struct Parts {
  private let scratch: Scratch

  init(_ file: [UInt8]) throws {
    scratch = try Scratch("a.xlsx", file)
    try scratch.run("/usr/bin/python3 -m zipfile -e a.xlsx .")
  }

  func values(_ part: String, _ path: String) throws -> [String] {
    let xml = String(decoding: try scratch.read("xl/\(part).xml"), as: UTF8.self)
    return try XMLDocument(xmlString: xml.replacing(" xmlns=", with: " main="))
      .nodes(forXPath: path).map { $0.stringValue ?? "" }
  }

  func style(of path: String, _ attribute: String) throws -> String {
    let style = try values("worksheets/sheet1", path).joined()
    return try values("styles", "//cellXfs/xf[\(style) + 1]/@\(attribute)").joined()
  }

  /// The code of a format of ours, or the number of a built-in one.
  func format(of path: String) throws -> String {
    let number = try style(of: path, "numFmtId")
    return try values("styles", "//numFmt[@numFmtId=\(number)]/@formatCode").first ?? number
  }
}
