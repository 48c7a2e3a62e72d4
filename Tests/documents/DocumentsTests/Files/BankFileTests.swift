import Testing

@testable import Documents

@Suite("What banks' files may hold, and what their words mean")
struct BankFileTests {
  private static let account = "9900000000000001"

  private func table(_ names: String...) throws -> PayeeTable {
    let rows = names.enumerated().map { "P\($0),C\($0),\($1),\(Self.account),100.00\n" }
    return try PayeeTable(Array(("payment,claims,name,account,amount\n" + rows.joined()).utf8))
  }

  private func order(_ table: PayeeTable) throws -> BankOrder {
    BankOrder(
      number: "B7", date: try #require(CalendarDate(number: 20_260_306)), payees: table.payees)
  }

  /// The status of each line, or the code of the file's refusal.
  private func outcome(of file: [UInt8], _ table: PayeeTable) throws -> String {
    do {
      guard case .payments(let batch) = try FileReader().read(ByteSource(file)).content else {
        return "another kind"
      }
      return try order(table).answers(in: batch).map(\.status.rawValue).joined(separator: " ")
    } catch let fault as DocumentFault {
      return fault.code
    }
  }

  private func outcome(_ cells: String, name: String = "周伟") throws -> String {
    let text = "B7|1|100.00\n000001|\(Self.account)|\(name)|100.00|医保基金拨付|\(cells)"
    return try outcome(of: Array(text.utf8), table(name))
  }

  @Test(
    "Only F and words of failure are failed; other codes wait; contradictions refuse the file",
    arguments: [
      ("paid", ["0000|", "S", "143022|交易成功", "交易成功", "0000|已受理，交易成功", "01|SUCCESS", "0000|无异常"]),
      (
        "refused",
        ["F", "F|账户异常", "0099|账户已销户", "交易失败", "0099|交易不成功", "E1|户名不符退回", "12|Failed"]
      ),
      (
        "pending",
        [
          "143022", "0099|其他", "156", "0099|交易异常", "0001|受理成功", "F|处理中", "0099|未失败",
          "0099|可能失败", "0099|查询失败", "0099|尚未成功", "0099|重复提交，交易失败", "01|not paid",
          "0099|没有成功", "0099|failover", "0000|受理成功", "0000|已受理", "0000|账户异常", "S|未入账",
          "00|已撤销", "Y", "N", "E001", "AAAAAAA",
        ]
      ),
      ("document.contradictory", ["0000|交易失败", "S|账户已销户", "F|交易成功", "0099|成功|失败"]),
    ])
  func text(expected: String, lines: [String]) throws {
    for cells in lines { #expect(try outcome(cells) == expected, "\(cells)") }
  }

  @Test(
    "A payee's name says nothing of the payment",
    arguments: ["李成功", "成功", "失败学研究所", "未知科技公司", "Failed Ltd", "F"])
  func names(name: String) throws {
    #expect(try outcome("0000|", name: name) == "paid")
    #expect(try outcome("F|", name: name) == "refused")
    #expect(try outcome("0099|", name: name) == "pending")
    for format in BankOrder.Format.allCases {
      let file = try order(table(name)).file(format, from: Self.account)
      #expect(try outcome(of: file, table(name)) == "payment.no_answer")
    }
  }

  @Test("Nor does it where the bank quotes it, or puts it into another column")
  func movedNames() throws {
    #expect(try outcome("F|收款人李成功已销户", name: "李成功") == "refused")
    #expect(try outcome("0099|付失败学研究所", name: "失败学研究所") == "pending")
    for (name, cells) in [("失败学研究所", "失败学研究所|0099"), ("F", "F")] {
      let text = "B7|1|100.00\n1|\(Self.account)|100.00|\(cells)"
      #expect(try outcome(of: Array(text.utf8), table(name)) == "pending")
    }
  }

  @Test("Known codes count beside unknown ones and empty cells")
  func mixed() throws {
    let lines = ["S", "F", "P", ""].enumerated().map { "\($0 + 1)|\(Self.account)|甲|100.00|\($1)" }
    let file = Array((["B7|4|400.00"] + lines).joined(separator: "\n").utf8)
    #expect(try outcome(of: file, table("甲", "甲", "甲", "甲")) == "paid refused pending pending")
  }

  @Test(
    "Words count beside the status of an XML answer too",
    arguments: [
      ("7", "S", "交易成功", "paid"), ("6", "F", "其他", "refused"), ("6", "F", "结果未知", "pending"),
      ("9", "I", "失败", "pending"), ("6", "F", "交易成功", "document.contradictory"),
      ("7", "S", "账户已销户", "document.contradictory"),
    ])
  func xml(icbc: String, cmb: String, words: String, expected: String) throws {
    let files = [
      "<CMS><fSeqno>B7</fSeqno><rd><iSeqno>1</iSeqno><RecAccNo>\(Self.account)</RecAccNo><PayAmt>"
        + "10000</PayAmt><Result>\(icbc)</Result><instrRetMsg>\(words)</instrRetMsg></rd></CMS>",
      "<CMBSDKPGK><INFO><YURREF>B7</YURREF></INFO><NTAGCDTLY1><ACCNBR>\(Self.account)</ACCNBR>"
        + "<TRSAMT>100.00</TRSAMT><STSCOD>\(cmb)</STSCOD><ERRTXT>\(words)</ERRTXT></NTAGCDTLY1>"
        + "</CMBSDKPGK>",
    ]
    for file in files { #expect(try outcome(of: Array(file.utf8), table("周伟")) == expected) }
  }

  @Test("Text refuses a name whose bytes have its separator, and the other formats hold it")
  func separator() throws {
    let table = try table("张珅99999.00珅")
    try table.checkNames()
    let fault = #expect(throws: DocumentFault.self) {
      try order(table).file(.text, from: Self.account)
    }
    #expect(fault?.code == "payment.has_separator")
    for format in [BankOrder.Format.icbc, .cmb] {
      let file = try order(table).file(format, from: Self.account)
      #expect(try outcome(of: file, table) == "payment.no_answer")
    }
  }

  @Test(
    "A table with a character that breaks files opens, but makes no batch and no file",
    arguments: ["\u{FFFE}", "\u{FFFF}", "\u{85}", "\u{7F}", "\u{2028}", "\u{2029}"])
  func breaking(character: String) throws {
    let table = try table("周\(character)伟")
    #expect(#expect(throws: DocumentFault.self) { try table.checkNames() }?.place == "payment P0")
    for format in BankOrder.Format.allCases {
      let fault = #expect(throws: DocumentFault.self) {
        try order(table).file(format, from: Self.account)
      }
      #expect(fault?.code == "payment.unwritable")
    }
  }

  @Test(
    "A name with an invisible character makes no batch, but a batch that has one is ordered",
    arguments: ["\u{202E}", "\u{2066}", "\u{200B}", "\u{3164}"])
  func invisible(character: String) throws {
    let table = try table("周\(character)伟")
    #expect(throws: DocumentFault.self) { try table.checkNames() }
    #expect(try !order(table).file(.icbc, from: Self.account).isEmpty)
  }

  @Test("Rare names pass")
  func rare() throws { try table("买买提·艾力", "刘䶮", "示例𬭚", "O'Neil & Co").checkNames() }
}
