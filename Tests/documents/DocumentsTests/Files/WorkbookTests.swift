import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("Workbooks")
struct WorkbookTests {
  @Test("Each cell is read as it is shown", arguments: ["cells.xlsx", "cells.xls"])
  func cells(_ name: String) throws {
    let workbook = try #require(try Workbook.read(Fixtures.bytes("tables/\(name)")))
    #expect(workbook.sheets.map(\.name) == ["值", "长"])
    #expect(workbook.notes.map(\.place) == ["sheet 隐藏"])
    let rows = workbook.sheets[0].rows
    #expect(
      rows.map { $0[0] } == [
        "170.97", "88.00", "-1234.50", "10%", "12.5%", "2025-01-13", "2025-10-09 08:30:00",
        "0719279514", "123456789012345", "9.9000000000002E+15", "0.3", "示例人甲", "#DIV/0!",
        rows[13][0], "1.5万", "12$", "a \"b\"", "1",
      ])
    #expect(rows[13][0].flatMap(Bool.init(written:)) == true)
    #expect(rows.last?.texts() == ["1", "2", "3.5"])
    #expect(fault { try rows[12].value(at: 0, named: "金额") }?.place == "cell 值!A13, 金额")
    // In an .xls file these go on over several records.
    let long = (1...4).map { String(repeating: $0 % 2 == 1 ? "药" : "x", count: 3_000) + "\($0)" }
    #expect(workbook.sheets[1].rows.map { $0[0] } == long)
  }

  @Test(
    "Stored numbers keep 15 digits",
    arguments: [
      ("170.96999999999999", "170.97"), ("1.23456789012E+11", "123456789012"), ("-0.0", "0"),
      ("0.99999999999999989", "1"), ("1e-3", "0.001"), ("1200", "1200"), (".5", "0.5"),
      ("9.9E+18", "9.9E+18"), ("9900000000000000202", "9.9E+18"), ("1E15", "1.0E+15"),
    ])
  func numbers(_ stored: String, _ text: String) {
    #expect(StoredNumber(stored)?.text() == text)
  }

  @Test("A unit in a format stays in the text", arguments: ["[$USD] 0.00", "0\"美元\"", "0\"分\""])
  func units(_ code: String) {
    let text = NumberFormat(code: code).text(of: "12", countsFrom1904: false)
    #expect(text != nil && text.flatMap(Fen.init(yuan:)) == nil)
  }

  @Test("A workbook may count days from 1904")
  func oldMac() throws {
    let file = try Self.xlsx(
      #"<row><c s="1"><v>44208</v></c></row>"#, #"<workbookPr date1904="1"/>"#)
    #expect(try Workbook.read(file)?.sheets[0].rows[0][0] == "2025-01-13")
  }

  @Test("Runs of a text are joined, without its pronunciation and with its escapes")
  func runs() throws {
    let runs = "<r><t>示</t></r><r><t>例_x000A_</t></r><rPh><t>shi</t></rPh><r><t>_x005F_x1</t></r>"
    let file = try Self.xlsx(#"<row><c r="C1" t="inlineStr"><is>\#(runs)</is></c></row>"#)
    #expect(try Workbook.read(file)?.sheets[0].rows[0][2] == "示例\n_x1")
  }

  @Test("A formula without a stored value is refused where it is read, and only there")
  func formulas() throws {
    let rows = try #require(try Workbook.read(Fixtures.bytes("tables/cells-uncalculated.xlsx")))
      .sheets[0].rows
    #expect(fault { try rows[10].value(at: 0, named: "金额") }?.value == "=0.1+0.2")
    let names = Self.row(["进账单号", "受理单号", "收款人", "收款账号", "金额", "备注"])
    func table(_ amount: String, _ remark: String = "") throws -> [UInt8] {
      let first = Self.row(["P1", "C1", "示例人甲", "9900000000000201"]).replacing("</row>", with: "")
      return try Self.xlsx(
        names + first + amount + remark + "</row>", #"<calcPr fullCalcOnLoad="1"/>"#)
    }
    let stored = try table("<c><f>1+1</f><v>2</v></c>", "<c><f>A1</f></c>")
    #expect(try PayeeTable(stored).total == Fen(rawValue: 200))
    // Some writers store 0 for each formula, and ask the spreadsheet to calculate.
    for cell in ["<c><f>1+1</f></c>", "<c><f>1+1</f><v/></c>", "<c><f>1+1</f><v>0</v></c>"] {
      let file = try table(cell)
      let found = fault { try PayeeTable(file) }
      #expect(found?.code == "table.formula_without_value" && found?.place == "cell 表!E2, 金额")
    }
  }

  @Test("One amount that is merged over two rows is not paid twice")
  func mergedAmount() throws {
    let rows = [
      ["进账单号", "受理单号", "收款人", "收款账号", "金额"], ["P1", "C1", "甲", "9900000000000201", "5"],
      ["P2", "C2", "乙", "9900000000000202"],
    ]
    let file = try Self.xlsx(rows.map(Self.row).joined(), after: #"<mergeCell ref="E2:E3"/>"#)
    #expect(fault { try PayeeTable(file) }?.code == "table.merged_number")
  }

  @Test("Encrypted, cut and foreign workbooks are refused by name")
  func refusals() throws {
    func code(_ bytes: [UInt8]) -> String? {
      fault { try FileReader().read(ByteSource(bytes)) }?.code
    }
    #expect(try code(Fixtures.bytes("tables/encrypted.xlsx")) == "document.encrypted")
    var old = try Fixtures.bytes("tables/payees.xls")
    // The record of the date system becomes that of a password.
    old[try #require(old.firstRange(of: [0x22, 0, 2, 0])).lowerBound] = 0x2F
    #expect(code(old) == "document.encrypted")
    for name in ["provincial-list.xlsx", "provincial-list.xls"] {
      let file = try Fixtures.bytes("tables/\(name)")
      for length in stride(from: 200, to: file.count - 512, by: 97) {
        #expect(code(Array(file[..<length])) == "document.damaged", "\(name): \(length)")
      }
    }
    let open = try MadeUpArchive.zip([("mimetype", [1]), ("content.xml", [1])])
    #expect(fault { try FileReader().read(ByteSource(open)) }?.remedy.contains(".xlsx") == true)
    #expect(code(Array("<html><table><tr><td>1".utf8)) == "document.truncated")
    #expect(code(Array("<Workbook/>".utf8)) == "file.unknown_kind")
  }

  @Test("Bombs are refused before they fill the memory")
  func bombs() throws {
    let long = "<si><t>\(String(repeating: "x", count: 30_000))</t></si>"
    let attributes = (0..<50_000).map { " a\($0)='1'" }.joined()
    let bombs = try [
      Self.xlsx(String(repeating: "<row/>", count: 2_000_000)),
      Self.xlsx(String(repeating: #"<row><c t="s"><v>0</v></c></row>"#, count: 5_000), texts: long),
      Self.xlsx(#"<row><c r="XFD1"><v>1</v></c></row>"#),
    ]
    for file in bombs {
      #expect(fault { try Workbook.read(file) }?.code == "document.expands_too_far")
    }
    for cells in ["<row\(attributes)/>", String(repeating: "<a>", count: 100), "<row>&x;</row>"] {
      let file = try Self.xlsx(cells)
      #expect(fault { try Workbook.read(file) }?.code == "document.damaged")
    }
    let typed = try Self.xlsx("", before: "<!DOCTYPE a [<!ENTITY x 'y'>]>")
    #expect(fault { try Workbook.read(typed) } == .doctypeRefused(offset: 0))
  }

  /// Cells of text.
  static func row(_ cells: [String]) -> String {
    "<row>\(cells.map { #"<c t="inlineStr"><is><t>\#($0)</t></is></c>"# }.joined())</row>"
  }

  /// A workbook with the sheet 表. Style 1 is that of dates.
  static func xlsx(
    _ rows: String, _ settings: String = "", texts: String = "", before: String = "",
    after: String = ""
  ) throws -> [UInt8] {
    let links = ["worksheet", "styles", "sharedStrings"].map {
      #"<Relationship Id="\#($0)" Type="t/\#($0)" Target="\#($0).xml"/>"#
    }
    let parts = [
      ("workbook.xml", #"<workbook>\#(settings)<sheet name="表" id="worksheet"/></workbook>"#),
      ("_rels/workbook.xml.rels", "<Relationships>\(links.joined())</Relationships>"),
      ("styles.xml", #"<cellXfs><xf/><xf numFmtId="14"/></cellXfs>"#),
      ("sharedStrings.xml", "<sst>\(texts)</sst>"),
      ("worksheet.xml", "\(before)<worksheet><sheetData>\(rows)</sheetData>\(after)</worksheet>"),
    ]
    return try MadeUpArchive.zip(parts.map { ("xl/\($0)", Array($1.utf8)) })
  }

  private func fault<Value>(_ body: () throws -> Value) -> DocumentFault? {
    do {
      _ = try body()
      return nil
    } catch {
      return error as? DocumentFault
    }
  }
}

@Suite("Mutilated workbooks")
struct WorkbookMutationTests {
  @Test("Changed bytes of an .xls file give its entries or a fault with a remedy")
  func changedBytes() throws {
    let whole = try Fixtures.bytes("tables/provincial-list.xls")
    var generator = SeededGenerator(seed: 97)
    var refused = 0
    let cases = 1_500
    for _ in 0..<cases {
      var file = whole
      for _ in 0..<4 {
        file[Int.random(in: 4..<file.count, using: &generator)] = .random(
          in: 0...255, using: &generator)
      }
      do throws(DocumentFault) {
        _ = try Workbook.read(file)
      } catch {
        refused += 1
        #expect(!error.remedy.isEmpty)
      }
    }
    #expect(refused > 0 && refused < cases)
  }
}
