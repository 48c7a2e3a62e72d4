import Testing

@testable import Documents

@Suite("What a table leaves open is the user's to say")
struct UnclearTableTests {
  private static let names = ["进账单号", "受理单号", "收款人", "收款账号", "金额"]
  private static let first = ["P1", "C1", "示例人甲", "9900000000000201", "5"]
  private static let second = ["P2", "C2", "示例人乙", "9900000000000202", "7"]
  private static let plain = [names, first, second].map { $0.joined(separator: ",") + "\n" }
    .joined()

  /// The payments, or the code and place of the refusal.
  private func read(_ file: [UInt8], cells: String? = nil, columns: [String] = []) -> String {
    do {
      let choices = try TableChoices(cells: cells, columns: columns)
      return try PayeeTable(file, for: .batch, choices: choices).payees
        .map { "\($0.payment) \($0.account.suffix(3)) \($0.amount)" }.joined(separator: "; ")
    } catch {
      return "\(error.code) at \(error.place)"
    }
  }

  private func read(_ text: String, cells: String? = nil, columns: [String] = []) -> String {
    read(Array(text.utf8), cells: cells, columns: columns)
  }

  private func page(_ row: String, style: String = "") -> String {
    let rows = [Self.names, Self.first].map { "<tr><td>\($0.joined(separator: "<td>"))" }
    return "<html><style>\(style)</style><table>\(rows.joined())\(row)</table>"
  }

  @Test("A hidden or struck-out row counts as the user says")
  func rows() throws {
    let cells = "<td>\(Self.second.joined(separator: "<td>"))"
    let xml = [Self.names, Self.first, Self.second].map { row in
      let style = row == Self.second ? #" StyleID="s""# : ""
      return
        "<Row>\(row.map { #"<Cell\#(style)><Data Type="String">\#($0)</Data></Cell>"# }.joined())</Row>"
    }
    let seen = WorkbookTests.row(Self.names) + WorkbookTests.row(Self.first)
    let texts = [
      page("<tr hidden>\(cells)"),
      page("<tr id=r>\(cells)", style: "#r > td { visibility: collapse }"),
      page("<tr class=x>\(cells)", style: "tr.x { display: none }"),
      page("<tr style='text-decoration: line-through'>\(cells)"),
      #"<Workbook><Style ID="s"><Font StrikeThrough="1"/></Style><Worksheet>\#(xml.joined())</Worksheet></Workbook>"#,
    ]
    let files =
      try texts.map { Array($0.utf8) } + [
        WorkbookTests.xlsx(
          seen + WorkbookTests.row(Self.second).replacing("<row>", with: #"<row ht="1">"#)),
        WorkbookTests.xlsx(
          seen
            + WorkbookTests.row(Self.second).replacing("<t>", with: "<r><rPr><strike/></rPr><t>")
            .replacing("</t>", with: "</t></r>")),
      ]
    for file in files {
      #expect(read(file).hasPrefix("table.hidden_cells at ") && read(file).hasSuffix("row 3"))
      #expect(read(file, cells: "visible") == "P1 201 5.00")
      #expect(read(file, cells: "all") == "P1 201 5.00; P2 202 7.00")
    }
  }

  @Test("An .xls file hides and strikes out as the others do")
  func oldWorkbook() throws {
    let file = try Fixtures.bytes("tables/payees-unseen.xls")
    #expect(read(file) == "table.hidden_cells at sheet 明细, column D")
    #expect(read(file, cells: "visible") == "P1 201 5.00")
    #expect(
      read(file, cells: "all", columns: ["收款账号=E"]) == "P1 201 5.00; P2 202 7.00; P3 203 9.00")
  }

  @Test("A hidden column matters only if it is read")
  func columns() throws {
    let file = try Fixtures.bytes("tables/offices/payees-hidden-column.xlsx")
    #expect(read(file).hasSuffix("column D") && read(file, cells: "visible") == "JZ-1 201 100.00")
    #expect(read(file, cells: "all").hasPrefix("table.two_columns"))
    let rows = [Self.names + ["电话"], Self.first + ["1"]].map(WorkbookTests.row).joined()
    #expect(
      try read(WorkbookTests.xlsx(rows, after: #"<col min="6" max="6" hidden="1"/>"#))
        == "P1 201 5.00")
  }

  @Test("A cell that is struck out in part has no visible value")
  func parts() {
    let file = page("<tr><td>P2<td>C2<td>乙<td>9900000000000202<td><s>7</s>8")
    #expect(read(file) == "table.hidden_cells at cell 1!E3")
    #expect(read(file, cells: "visible") == "table.struck_in_part at cell 1!E3, 金额")
  }

  @Test("A filtered table's sum may count its hidden rows, or not", arguments: ["5", "12"])
  func filteredSum(_ sum: String) {
    let hidden = "<tr hidden><td>\(Self.second.joined(separator: "<td>"))"
    #expect(
      read(page("\(hidden)<tr><td colspan=4>合计<td>\(sum)"), cells: "visible") == "P1 201 5.00")
  }

  @Test("The user names a column by its heading or letter")
  func naming() throws {
    let text = Self.plain.replacing("金额", with: "应发数")
    let fault = #expect(throws: DocumentFault.self) {
      try PayeeTable(Array(text.utf8), for: .batch)
    }
    #expect(
      fault?.value.contains("E 应发数") == true && fault?.remedy.contains("--column 金额=") == true)
    for choice in ["金额=应发数", "amount＝e"] {
      #expect(read(text, columns: [choice]) == read(Self.plain))
    }
    let unknown = Self.plain.replacing(Self.names.joined(separator: ","), with: "甲,乙,丙,丁,戊")
    #expect(
      read(unknown, columns: zip(Self.names, "ABCDE").map { "\($0)=\($1)" }) == read(Self.plain))
    #expect(read(Self.plain, columns: ["金额=应付"]) == "table.unknown_value at --column 金额")
    #expect(read(Self.plain, columns: ["数=E"]) == "table.unknown_value at --column")
    #expect(
      read(text.replacing("应发数", with: "应发（万元）"), columns: ["金额=E"]).hasPrefix("payment.other_unit")
    )
  }

  @Test(
    "Another party's column, a former value and an unclear one are not read",
    arguments: [
      ("收款账号", "账号（付款方）", "document.value_missing"), ("收款账号", "收款账号（原）", "document.value_missing"),
      ("金额", "金额（扣款）", "table.unread_column"), ("收款账号", "账号（本单位）", "table.unread_column"),
      ("收款人,收款账号,金额\n", "收款人,垫资,金额\n,,,账号,\n", "table.unread_column"),
    ])
  func qualified(_ old: String, _ new: String, _ code: String) {
    #expect(read(Self.plain.replacing(old, with: new)).hasPrefix(code))
  }

  @Test("Two columns for one account must agree, but a sealed table keeps its values")
  func twoAccounts() throws {
    let text = "进账单号,受理单号,收款人,收款账号,金额,银行卡号\nP1,C1,甲,9900000000000201,5,"
    #expect(read(text + "9900 0000 0000 0201\n") == "P1 201 5.00")
    #expect(read(text + "9900000000000777\n") == "table.two_columns at line 2")
    #expect(
      try PayeeTable(Array((text + "9900000000000777\n").utf8)).payees[0].account
        == "9900000000000201")
  }

  @Test(
    "A wrong sum is refused however it is written, and no row of values is dropped",
    arguments: [
      ("合计,,,,7", "document.amounts_differ"), ("本页小计,,,,7", "document.amounts_differ"),
      ("甲县 汇总,,,,13", "document.amounts_differ"), ("共2笔，合计13.00元,,,,", "document.amounts_differ"),
      ("合计（大写）,壹拾叁元整,,,12", "document.amounts_differ"), (",,,,7", "document.value_missing"),
      ("合计：13,,,,", "document.amounts_differ"),
      ("P1~P2,C1~C2,合计,9900000000000201,13", "document.amounts_differ"),
      ("大写,壹拾叁元整,,,", "document.amounts_differ"), (",,示例人丙,,12", "document.value_missing"),
      ("注：金额单位为万元,,,,", "payment.other_unit"),
    ])
  func wrongSums(_ row: String, _ code: String) {
    #expect(read(Self.plain + row + "\n").hasPrefix(code))
  }

  @Test("A row of values may begin like a remark", arguments: ["琼财：1号", "审批一号"])
  func numbersInWords(_ number: String) {
    #expect(read(Self.plain.replacing("P2", with: number)) == "P1 201 5.00; \(number) 202 7.00")
  }

  @Test("A page is read with its spans and paragraphs, and refused if it is cut or too costly")
  func pages() {
    let merged = page(
      "<tr><td>P2<td>C2<td rowspan=2>乙<td rowspan=2>9900000000000202<td>7<tr><td>P3<td>C3<td>9")
    #expect(read(merged) == "P1 201 5.00; P2 202 7.00; P3 202 9.00")
    #expect(
      read(merged.replacing("<table>", with: "<p>单位：万元</p><table>")).hasPrefix("payment.other_unit")
    )
    #expect(read(String(merged.dropLast(8))).hasPrefix("document.truncated"))
    let attributes = (0..<50_000).map { " a\($0)='>'" }.joined()
    for bomb in ["<tr\(attributes)>", String(repeating: "<div>", count: 300)] {
      #expect(read(page(bomb)).hasPrefix("document.damaged"))
    }
    let typed = "<!DOCTYPE a [<!ENTITY x SYSTEM 'file:///x'>]><Workbook>&x;</Workbook>"
    #expect(read(typed).hasPrefix(DocumentFault.doctypeRefused(offset: 0).code))
  }

  @Test("A refusal is not the fault of a kind that was only guessed")
  func guesses() {
    let codes = [
      Array("甲,乙,丙\n1,示例,9.50\n2,示例,3.25\n".utf8), [9, 4, 6, 0, 0, 0, 0x10, 0, 0xFF, 0xFF],
    ].map { file in
      #expect(throws: DocumentFault.self) { try FileReader().read(ByteSource(file)) }?.code
    }
    #expect(codes == ["file.unknown_kind", "file.other_kind"])
  }

  @Test("A preview has the rows as read, and the headings of a table that lacks a column")
  func preview() throws {
    let file = Array(Self.plain.replacing("金额", with: "应发数").utf8)
    let open = try #require(try TablePreview(ByteSource(file), PayeeTable.sought))
    #expect(open.headings.last == "应发数" && open.count == 2)
    #expect(try PayeeTable.sought.lack(in: ByteSource(file))?.place == "金额")
    let choices = try TableChoices(cells: nil, columns: ["金额=E"])
    let named = try #require(
      try TablePreview(ByteSource(file, choices: choices), PayeeTable.sought))
    #expect(
      named.rows.map { $0[4] } == ["5.00", "7.00"] && named.letters[4] == "E")
    #expect(try PayeeTable.sought.lack(in: ByteSource(file, choices: choices)) == nil)
    #expect(try TablePreview(ByteSource(Array("<CMS/>".utf8)), .bankAnswer) == nil)
  }
}

@Suite struct IdentityNumberTests {
  @Test(arguments: [
    "460106********9865", "460106XXXXXXXX9865", "4601062011011998**", "460106xxxx9865",
    "460106……9865", "460106000000009865",
    "46O106201101199865", "460106201101199000", "46010620110119986", "4.60106E+17",
    "460106-20110119-9865",
    "`460106201101199865", "E1234***8", "E12?45678", "-", "", "无", "unknown", "000000",
    "460106201101", "ID460106201101199865", "460106201101199865/1", "460106XX9865", "460106--9865",
    "9865",
  ])
  func nobody(_ text: String) { #expect(IdentityNumber.flaw(of: text) != nil) }

  @Test(arguments: [
    "460106201101199865", "46010620110119986x", "４６０１０６ 20110119 9865", "460106201101199866",
    "990101800101011", "E12345678",
    "A123456(7)", "AAA123456", "13800019901", "460106201101199865B1", "军字第2001988号",
    "CAN110081080314", "97020000000000051", "91460000MA5T000001",
  ])
  func somebody(_ text: String) { #expect(IdentityNumber.flaw(of: text) == nil) }

  @Test(
    "Plain bytes are judged as the same text with a blank is",
    arguments: [
      "460106201101199865", "460106201101199000", "460106000000009865", "111111111111111111",
    ])
  func plainBytes(_ number: String) {
    for place in number.indices {
      for other in ["", "0", "1", "10", "X", "x", "O", "E", "*", "é"] {
        var text = number
        text.replaceSubrange(place...place, with: other)
        #expect(IdentityNumber.flaw(of: text) == IdentityNumber.flaw(of: text + " "), "\(text)")
      }
    }
  }
}
