import Testing

@testable import Documents

@Suite("Tables with headings")
struct HeadingTests {
  @Test(
    "Case, width, blanks, marks, editions and units do not count in a heading",
    arguments: ["甲乙类", " 甲 乙\n类 ", "*甲乙类：", "2025版甲乙类", "（2025年版）甲乙类", "ＣＨＲＧＩＴＭ＿ＬＶ", "医保类别(必填)"])
  func headings(_ heading: String) throws {
    #expect(try entries("目录编码,名称,\"\(heading)\"\nX1,药,乙\n").map(\.grade) == ["乙"])
  }

  @Test("A province's drug list has its classes", arguments: ["drug-list.csv", "drug-list.xlsx"])
  func drugList(_ name: String) throws {
    let reading = try FileReader().read(ByteSource(Fixtures.bytes("tables/\(name)")))
    let entries = try entries(in: reading)
    #expect(entries.map(\.grade) == ["甲", "乙"])
    #expect(entries.map(\.code) == ["XZ99ZZA001A001010100001", "XZ99ZZA002A001010100002"])
    #expect(reading.headings.first?.meaning.contains("2025版甲乙类 → 收费项目等级") == true)
  }

  @Test(
    "Merged titles, headings in two rows, merged classes and several sheets are read",
    arguments: ["provincial-list.xlsx", "provincial-list.xls"])
  func sheets(_ name: String) throws {
    let reading = try FileReader().read(ByteSource(Fixtures.bytes("tables/\(name)")))
    let entries = try entries(in: reading)
    #expect(entries.map(\.code) == ["X1", "X2", "Z3"])
    #expect(entries.map(\.grade) == ["乙", "乙", "甲类"])
    #expect(entries.map(\.selfPaidShare?.description) == ["0.1", "0.2", nil])
    #expect(entries[0].from?.number == 20_250_113)
    #expect(reading.notes.map(\.place) == ["sheet 说明"])
  }

  @Test("A serial date is a day, and its table is no bank's file")
  func serialDates() throws {
    let text = try Fixtures.text("tables/catalogue-serial-dates.csv")
    #expect(try entries(text).map(\.from?.number) == Array(repeating: 20_250_113, count: 5))
    let fault = #expect(throws: DocumentFault.self) {
      try entries(text.replacing("45670", with: "1/2/25"))
    }
    #expect(fault?.place == "line 2, 开始日期" && fault?.value == "1/2/25")
  }

  @Test("Headings of 3202 in lower case keep their columns")
  func lowerCase() throws {
    let file = try Fixtures.bytes("tables/3202-lower-case-heading.csv")
    guard case .settlements(let table) = try FileReader().read(ByteSource(file)).content else {
      throw DocumentFault.unknownFile(places: [])
    }
    var lines = try table.lines()
    var all: [SettlementLine] = []
    while let line = try lines.next() { all.append(line) }
    #expect(all.count == 6 && all.allSatisfy { $0.settlement != nil && $0.visit != nil })
    #expect(all[0].settlement == "9901S00000201")
  }

  @Test(
    "Shares are read as people write them",
    arguments: [
      ("自付比例", "0.1", "1"), ("自付比例", "10", "100"), ("自付比例(%)", "10", "100"),
      ("先行自付比例％", "１０", "100%"), ("自付比例", "10 %", "1"),
    ])
  func shares(_ heading: String, _ tenth: String, _ whole: String) throws {
    let read = try entries("目录编码,名称,\(heading)\nX1,药,\(tenth)\nX2,药,0\nX3,药,\(whole)\n")
    #expect(read.map(\.selfPaidShare?.description) == ["0.1", "0", "1"])
  }

  @Test(
    "A share that could be read both ways is refused with its cell",
    arguments: [("自付比例", "1", "10"), ("自付比例", "0.5", "5"), ("自付比例(%)", "0.1", "0")])
  func ambiguousShares(_ heading: String, _ first: String, _ second: String) {
    let fault = #expect(throws: DocumentFault.self) {
      try entries("目录编码,名称,\(heading)\nX1,药,\(first)\nX2,药,\(second)\n")
    }
    #expect(fault?.code == "table.share_ambiguous" && fault?.place == "line 2, \(heading)")
  }

  @Test("Amounts in another unit, and two columns that differ, are refused")
  func doubts() {
    for (text, code) in [
      ("目录编码,名称,限价(万元)\nX1,药,1\n", "payment.other_unit"),
      ("单位：分,,\n结算ID,医疗费总额,基金支付总额\nS1,100,50\n", "payment.other_unit"),
      ("目录编码,名称,2024版甲乙类,2025版甲乙类\nX1,药,甲,甲\nX2,药,甲,乙\n", "table.two_columns"),
      ("目录编码,名称,自付比例(‰)\nX1,药,100\n", "table.unknown_value"),
      ("比例单位：%,,\n目录编码,名称,自付比例\nX1,药,0.5\n", "table.unknown_value"),
      ("药品号,名称,甲乙类\nX1,药,甲\n", "document.value_missing"),
      ("目录编码,名称,自付比例\nX1,药,120\n", "table.unknown_value"),
    ] {
      #expect(#expect(throws: DocumentFault.self) { try entries(text) }?.code == code, "\(text)")
    }
  }

  @Test("An entry whose name looks like a remark is an entry")
  func labelledName() throws {
    #expect(try entries("名称,目录编码,限价\n氯化钠：注射液,X1,\n药,X2,5\n").map(\.code) == ["X1", "X2"])
  }

  @Test("Classes are read as people write them, and none is guessed")
  func classes() {
    #expect(["甲", "甲类药品", "01", "A类", "医保甲类"].allSatisfy { ChargeClass($0)?.grade == .a })
    #expect(["丙类", "自费", "丙（自费）", "3"].allSatisfy { ChargeClass($0)?.grade == .c })
    #expect(ChargeClass("乙类（自付10%）")?.share?.description == "0.1")
    for text in ["丁", "甲/乙", "乙（限工伤）", "非甲类", "乙(10)", "类"] { #expect(ChargeClass(text) == nil) }
  }

  @Test("A payee table is read from a workbook", arguments: ["payees.xlsx", "payees.xls"])
  func payees(_ name: String) throws {
    let table = try PayeeTable(Fixtures.bytes("tables/\(name)"), for: .batch)
    #expect(table.payees.count == 3 && "\(table.total)" == "1493.47")
    #expect(table.payees[1].account == "9900000000000000202")
  }

  @Test("A payee table may have other headings, a title about the payer, and a remark below")
  func payeeHeadings() throws {
    let text = """
      户名,示例医保中心,账号,9900000000000009,
      拨付单号,受理编号,收款人 姓名,银行卡号,实付金额/元
      P1,C1,示例人甲,9900000000000201,5
      制表：示例科,,,,
      """
    let table = try PayeeTable(Array(text.utf8), for: .batch)
    #expect(table.payees.map(\.account) == ["9900000000000201"])
    #expect(table.notes.first?.meaning.contains("银行卡号 → 收款账号") == true)
    // Two columns could be the amount, and a spreadsheet has shortened the payment's number.
    for other in [text.replacing("收款人 姓名", with: "报销金额"), text.replacing("P1", with: "2.0E+15")] {
      #expect(throws: DocumentFault.self) { try PayeeTable(Array(other.utf8), for: .batch) }
    }
    let sealed = "进账单号,受理单号,收款人,收款账号,金额,币别\n2.0E+15,C1,甲,9900000000000201,5,本币\n"
    #expect(try PayeeTable(Array(sealed.utf8)).payees.map(\.payment) == ["2.0E+15"])
  }

  @Test("A bank's answer is read from a table with headings, and from a sheet without them")
  func bankAnswers() throws {
    let lines = [
      ["1", "9900000000000201", "示例人甲", "170.97", "0000", "交易成功"],
      ["2", "9900000000000202", "示例人乙", "1234.50", "E001", "交易失败"],
    ]
    let headed = [["批次号：PC-1"], ["序号", "收款人账号", "户名", "交易金额(元)", "返回码", "交易状态"]] + lines
    let bare = [["PC-1", "20251010", "9900000000000009", "2", "1405.47"]] + lines
    var files = [",", "|"].map { separator in
      Array(headed.map { $0.joined(separator: separator) + "\n" }.joined().utf8)
    }
    files += try [headed, bare].map { try WorkbookTests.xlsx($0.map(WorkbookTests.row).joined()) }
    for file in files {
      guard case .payments(let batch) = try FileReader().read(ByteSource(file)).content else {
        throw DocumentFault.unknownFile(places: [])
      }
      #expect(batch.number == "PC-1" && batch.payments.map(\.status) == [.paid, .refused])
    }
  }

  @Test(
    "Only a result about the payment decides; other cells can make it wait",
    arguments: [
      ("处理结果,备注", "已汇出,上次退票重发"), ("处理结果,用途", ",补拨已支付费用"), ("处理结果,经办人", ",李成功"),
      ("处理结果", "连接失败"), ("处理结果", "失败后重发"), ("处理结果", "退款成功"), ("处理结果", "审核成功"),
      ("处理结果", "0"), ("处理结果", "失败:0"), ("返回码,处理结果", "0000,F"), ("返回码,是否成功", "0000,否"),
      ("状态,交易结果", "S,F"),
      ("处理结果,是否退票", "成功,是"), ("处理结果,成功金额", "成功,0.00"), ("处理结果,备注", "失败,已到账"),
    ])
  func waiting(_ headings: String, _ cells: String) throws {
    let batch = try batch("收款账号,金额,\(headings)\n9900000000000201,1.00,\(cells)\n")
    #expect(batch.payments.map(\.status) == [.pending])
  }

  @Test("The words of a purpose make no answer of an order")
  func purposes() throws {
    let order = "PC-1|20251010|9900000000000009|1|1.00\n1|9900000000000201|示例人甲|1.00|退回个人垫付款\n"
    #expect(try !batch(order).isResult)
  }

  @Test("The rows of a filtered or sorted answer find their own payments")
  func filtered() throws {
    let table = """
      进账单号,受理单号,收款人,收款账号,金额
      P1,C1,甲,9900000000000201,1
      460000:P2,C2,甲,9900000000000201,1
      P3,C3,乙,9900000000000202,1

      """
    let order = try BankOrder(
      number: "PC-1", date: #require(CalendarDate(number: 20_251_010)),
      payees: PayeeTable(Array(table.utf8)).payees)
    func lines(_ rows: String) throws -> [Int] {
      try order.answers(in: batch("批次号：PC-1\n序号,业务编号,账号,金额,状态\n\(rows)\n")).map(\.index)
    }
    #expect(try lines("1,P2,9900000000000201,1,失败") == [1])
    #expect(try lines("1,460000:P1,9900000000000201,1,失败") == [0])
    #expect(try lines("1,,9900000000000202,1,失败") == [2])
    #expect(throws: DocumentFault.self) { try lines("1,,9900000000000201,1,失败") }
    #expect(throws: DocumentFault.self) { try lines("合计,,,9,\n1,P2,9900000000000201,1,失败") }
  }

  private func batch(_ text: String) throws -> PaymentBatch {
    guard case .payments(let batch) = try FileReader().read(ByteSource(Array(text.utf8))).content
    else { throw DocumentFault.unknownFile(places: []) }
    return batch
  }

  private func entries(_ text: String) throws -> [CatalogueEntry] {
    try entries(in: FileReader().read(ByteSource(Array(text.utf8))))
  }

  private func entries(in reading: FileReading) throws -> [CatalogueEntry] {
    guard case .catalogue(let file) = reading.content else {
      throw DocumentFault.unknownFile(places: [])
    }
    var reader = try file.entries()
    var entries: [CatalogueEntry] = []
    while let entry = try reader.next() { entries.append(entry) }
    return entries
  }
}
