import Testing

@testable import Documents

@Suite("Tables that people saved from a spreadsheet")
struct SpreadsheetTests {
  private static let settlements = [
    ["9702S50010001", "970000051", "97020000000000051", "4210.50", "2900.00", "0.00", "0", "null"],
    ["9702S50010002", "970000052", "97020000000000052", "88.00", "40.00", "0.00", "0", "null"],
    ["9702S50010002", "970000052", "97020000000000052", "-88.00", "-40.00", "0.00", "1", "null"],
  ]
  private static let names = [
    "setl_id", "mdtrt_id", "psn_no", "medfee_sumamt", "fund_pay_sumamt", "acct_pay",
    "refd_setl_flag", "exp_content",
  ]
  private static let titles = ["结算ID", "就诊ID", "人员编号", "医疗费总额", "基金支付总额", "个人账户支出", "退费结算", "扩展"]

  @Test("The same settlements are read with any sign between cells, quotes, titles and empty rows")
  func everyCombination() throws {
    for seed in 0..<300 as Range<UInt64> {
      var habits = Habits(seed: seed)
      let separator = habits.pick([",", ";", "\t"])
      let quotesAll = habits.isSo()
      func row(_ cells: [String]) -> String {
        cells.map { cell in
          let needsQuotes = cell.contains(separator) || cell.contains("\"") || cell.contains("\n")
          return quotesAll || needsQuotes
            ? "\"\(cell.replacing("\"", with: "\"\""))\"" : cell
        }.joined(separator: separator)
      }
      func lone(_ text: String) -> String {
        row([text] + Array(repeating: "", count: 7))
      }
      let written = Self.settlements.map { cells in
        cells.enumerated().map { place, cell in
          guard let amount = Fen(yuan: cell), 3...5 ~= place else { return cell }
          return habits.amount(amount)
        }
      }
      var rows = written.map(row)
      if habits.isSo() { rows.insert(lone(""), at: 2) }
      if habits.isSo() {
        rows.append(row(["合计", "", "", "4,210.50", "2,900.00", "0.00", "", ""]))
      }
      if habits.isSo() { rows += [lone(""), lone("制表人：示例员三")] }
      let header = habits.pick([[], [row(Self.names)], [row(Self.titles)]])
      let title = habits.pick([[], [lone("示例市“九月”对账明细")], [lone("对账明细"), lone("")]])
      let lineEnd = habits.pick(["\r\n", "\n"])
      let text = (title + header + rows).joined(separator: lineEnd) + lineEnd
      let reading = try FileReader().read(ByteSource(habits.encoded(text)))
      guard case .settlements(let table) = reading.content else {
        Issue.record("seed \(seed): another kind")
        continue
      }
      var lines = try table.lines()
      for cells in Self.settlements {
        let line = try #require(try lines.next(), "seed \(seed)")
        #expect([line.settlement, line.visit, line.person] == cells.prefix(3).map { $0 })
        #expect([line.total, line.fund, line.account] == cells[3...5].map { Fen(yuan: $0) })
        #expect(line.isReversal == (cells[6] == "1"), "seed \(seed)")
      }
      #expect(try lines.next() == nil, "seed \(seed)")
      #expect(lines.notes.contains { $0.place == "columns" } == (separator != "\t"))
    }
  }

  @Test("A row that adds up the others is left out and noted, so that nothing counts twice")
  func sums() throws {
    let rows = Self.settlements.map { $0.joined(separator: "\t") }
    for sum in ["Total\t1\t2\t4210.50\t2900.00\t0.00\t1\t", "\t\t合 计：\t4210.50\t2900.00\t0\t\t"] {
      var lines = try self.lines((rows + [sum]).joined(separator: "\n") + "\n")
      var totals = SettlementTotals()
      while let line = try lines.next() { totals.add(line) }
      #expect(totals.count == 3 && totals.total.yuan == "4210.50")
      #expect(lines.notes.map(\.meaning) == ["a sum of other rows, left out"])
    }
  }

  @Test("Codes that a spreadsheet took for numbers are read whole, or refused if digits are lost")
  func codes() throws {
    let row = "9702S1,%,1,10.00,5.00,0,0,\r\n"
    for code in ["970000051", "\"970,000,051\"", "970000051.0", "=\"970000051\"", "'970000051"] {
      var lines = try self.lines(row.replacing("%", with: code))
      #expect(try lines.next()?.visit == "970000051", "\(code)")
    }
    for code in ["9.70000051E+17", "9.7E17"] {
      let fault = fault(of: row.replacing("%", with: code))
      #expect(fault?.value == code && fault?.remedy.contains("spreadsheet") == true)
    }
    // Codes of operations and diseases look like numbers, and are none.
    #expect(CodeText.read("99.0") == "99.0" && CodeText.read("I10.x00") == "I10.x00")
  }

  @Test("A comma in an amount without quotes, and a decimal comma, are refused with a remedy")
  func ambiguous() throws {
    let head = Self.names.joined(separator: ",") + "\n"
    let good = Self.settlements.map { $0.joined(separator: ",") + "\n" }.joined()
    let loose = fault(of: head + good + "S4,1,2,1,234.50,5.00,0,0,x\n")
    #expect(loose?.place == "line 5" && loose?.remedy.contains("quotes") == true)
    let german = (head + good).replacing(",", with: ";").replacing(".", with: ",")
    let named = fault(of: german)
    #expect(named?.code == "document.amount_malformed" && named?.value == "4210,50")
    let bare = fault(of: "\(german.split(separator: "\n")[1])")
    #expect(bare?.code == "file.unknown_kind" && bare?.value == "4210,50", "\(bare?.value ?? "")")
  }

  @Test("A catalogue with commas has its entries, also with line breaks in quotes")
  func catalogue() throws {
    var cells = [String](repeating: "", count: 29)
    (cells[0], cells[1], cells[13], cells[17]) = ("T1", "\"甲, 乙\"", "1", "Z_20250601")
    cells[20] = "\"一\n二\""
    let row = cells.joined(separator: ",")
    var rows = (0..<5).map { row.replacing("T1", with: "T\($0)") }
    // A program that does not know of quotes breaks the row.
    rows[3] = rows[3].replacing("\"一\n二\"", with: "一\n二")
    let text = rows.joined(separator: "\r\n")
    guard case .catalogue(let file) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else {
      Issue.record("another kind")
      return
    }
    #expect(file.call == "1302")
    var entries = try file.entries()
    for number in 0..<5 {
      let entry = try entries.next()
      #expect(entry?.code == "T\(number)" && entry?.name == "甲, 乙")
    }
    #expect(try entries.next() == nil)
  }

  @Test("Payments of a bank are the same after a spreadsheet has saved them")
  func payments() throws {
    let text = """
      B1|20250812|9900000000000000001|3|1602.56
      000001|9900000000000000101|示例人甲|100.00|医保待遇|0000|
      000002|9900000000000000102|示例人乙|202.56|医保待遇|0000|
      000003|9900000000000000103|示例人丙|1300.00|医保待遇|0099|账号户名不符
      """
    let original = try FileReader().read(ByteSource(Array(text.utf8))).content.outline
    let plain = text.replacing("|0000|", with: "|0|").replacing("0099", with: "99")
    for separator in [",", ";", "\t"] {
      let title = "示例市付款" + String(repeating: separator, count: 6) + "\n"
      let sum = "合计\(separator)\(separator)\(separator)\"1,602.56\"\n"
      for text in [text, title + text + "\n\n" + sum, plain] {
        let file = Array(text.replacing("|", with: separator).utf8)
        guard case .payments(let batch) = try FileReader().read(ByteSource(file)).content else {
          Issue.record("another kind: \(text)")
          continue
        }
        #expect(batch.payments.map(\.account?.last) == ["1", "2", "3"])
        #expect(batch.payments.map(\.status) == [.paid, .paid, .refused])
        #expect(batch.payments.last?.reason == "账号户名不符")
        #expect(text == plain || batch.outline == original, "\(separator)")
      }
    }
    for (find, replace) in [("9900000000000000102", "9.9E+18"), ("202.56", "about 202.56")] {
      #expect(fault(of: text.replacing(find, with: replace, maxReplacements: 1))?.value == replace)
    }
  }

  private func lines(_ text: String) throws(DocumentFault) -> SettlementTableReader {
    let reading = try FileReader().read(ByteSource(Array(text.utf8)))
    guard case .settlements(let table) = reading.content else { throw .unknownFile(places: [text]) }
    return try table.lines()
  }

  /// Why a file is refused, at the latest at its last row.
  private func fault(of text: String) -> DocumentFault? {
    do throws(DocumentFault) {
      var lines = try self.lines(text)
      while try lines.next() != nil {}
      return nil
    } catch {
      return error
    }
  }
}
