import Testing

@testable import Documents

@Suite("Payee tables and orders to banks")
struct BankOrderTests {
  /// 珅 ends with the byte of `|` in GB18030, and 𬭚 needs four bytes.
  private static let table = """
    九月报销拨付表
    进账单号,受理单号,收款人,收款账号,金额（元）,原进账单号
    P1,C1、C2,示例人珅,9900 0000 0000 0001,"1,200.50",
    P2,C3,示例𬭚 & <子>公司,'9900000000000002,¥86.4,P0
    合计,,,,1286.90,

    """

  private func order(table: String = table) throws -> BankOrder {
    BankOrder(
      number: "B7", date: try #require(CalendarDate(number: 20_260_306)),
      payees: try PayeeTable(Array(table.utf8)).payees)
  }

  private func batch(_ bytes: [UInt8]) throws -> PaymentBatch {
    let content = try FileReader().read(ByteSource(bytes)).content
    let batch: PaymentBatch? = if case .payments(let batch) = content { batch } else { nil }
    return try #require(batch)
  }

  @Test("A table is read as people write it")
  func table() throws {
    let payees = try order().payees
    #expect(payees.map(\.claims) == [["C1", "C2"], ["C3"]])
    #expect(payees.map(\.account) == ["9900000000000001", "9900000000000002"])
    #expect(payees.map(\.amount.rawValue) == [120_050, 8_640])
    #expect(payees.map(\.replaces) == [nil, "P0"])
  }

  @Test(
    "A table with a doubtful unit, sum, account or name is refused",
    arguments: [
      ("金额（元）", "金额（万元）", "payment.other_unit"), ("金额（元）", "金额(USD)", "payment.other_unit"),
      ("九月报销拨付表", "单位：万元", "payment.other_unit"), ("¥86.4", "$86.4", "payment.other_unit"),
      ("¥86.4", "1.2万", "payment.other_unit"), ("¥86.4", "86.405", "document.amount_malformed"),
      ("1286.90", "1286.91", "document.amounts_differ"), ("P2,", "P1,", "payment.repeated"),
      ("C3", "C2", "payment.repeated"), ("原进账单号", "amount", "payment.repeated"),
      ("'9900000000000002", "9.9E+15", "document.code_malformed"),
      ("'9900000000000002", "9900000000000000.0", "document.code_malformed"),
      ("示例人珅", "示例|人", "document.code_malformed"), ("C3", "", "document.value_missing"),
      ("收款账号", "备注", "document.value_missing"),
    ])
  func refused(find: String, replace: String, code: String) {
    let fault = #expect(throws: DocumentFault.self) {
      try PayeeTable(Array(Self.table.replacing(find, with: replace).utf8))
    }
    #expect(fault?.code == code)
  }

  @Test(
    "Each format is GB18030, and is read as the order that it is",
    arguments: BankOrder.Format.allCases)
  func written(format: BankOrder.Format) throws {
    // Text refuses 珅: BankFileTests has that.
    let isText = format == .text
    let order = try order(table: Self.table.replacing("珅", with: isText ? "坤" : "珅"))
    let file = try order.file(format, from: "9900000000000009")
    for character: [UInt8] in [isText ? [0xC0, 0xA4] : [0xAB, 0x7C], [0x99, 0x33, 0xAA, 0x34]] {
      let range = file.firstRange(of: character)
      #expect(range != nil)
    }
    let batch = try batch(file)
    #expect(batch.number == "B7" && batch.account == "9900000000000009")
    #expect(batch.total == order.total)
    #expect(batch.payments.map(\.name) == order.payees.map(\.name))
    #expect(batch.payments.map(\.account) == order.payees.map(\.account))
    #expect(batch.payments.map(\.amount) == order.payees.map(\.amount))
    let fault = #expect(throws: DocumentFault.self) { try order.answers(in: batch) }
    #expect(fault?.code == "payment.no_answer")
  }

  private static let answer = """
    <CMS><eb><pub><fSeqno>B7</fSeqno></pub><out><rd><iSeqno>2</iSeqno><CurrType>001</CurrType>
    <RecAccNo>9900000000000002</RecAccNo><PayAmt>8640</PayAmt><Result>6</Result>
    </rd></out></eb></CMS>
    """

  @Test("An answer may leave payments out, and names its batch unless that is waived")
  func partial() throws {
    let answers = try order().answers(in: batch(Array(Self.answer.utf8)))
    #expect(answers.map(\.index) == [1])
    #expect(answers.first?.status == .refused)
    let unnamed = try batch(Array(Self.answer.replacing("<fSeqno>B7</fSeqno>", with: "").utf8))
    #expect(try order().answers(in: unnamed, needsNumber: false).count == 1)
    let other = try batch(Array(Self.answer.replacing("B7", with: "B6").utf8))
    #expect(throws: DocumentFault.self) { try order().answers(in: other, needsNumber: false) }
  }

  @Test(
    "An answer about anything else than what was ordered is refused",
    arguments: [
      ("B7", "B6", "other_batch"), ("<fSeqno>B7</fSeqno>", "", "other_batch"),
      ("<iSeqno>2", "<iSeqno>3", "other_line"), ("<iSeqno>2", "<iSeqno>0", "other_line"),
      ("<iSeqno>2", "<iSeqno>1", "other_account"), ("8640", "864000", "other_amount"),
      (">001<", ">014<", "other_unit"),
    ])
  func other(find: String, replace: String, code: String) throws {
    let file = try batch(Array(Self.answer.replacing(find, with: replace).utf8))
    let fault = #expect(throws: DocumentFault.self) { try order().answers(in: file) }
    #expect(fault?.code == "payment.\(code)")
  }

  @Test("A text answer that does not know the result yet frees no claim")
  func undecided() throws {
    let text = """
      B7|2|1286.90
      1|9900000000000001|示例人|1200.50|0099|账户已销户
      2|9900000000000002|示例人|86.40|9999|银行处理中
      """
    let answers = try order().answers(in: batch(Array(text.utf8)))
    #expect(answers.first?.status == .refused)
    #expect(answers.last?.status == .pending)
  }

  private func status(after cells: String) throws -> Payment.Status? {
    let text = "B7|1|1200.50\n1|9900000000000001|示例人|1200.50|\(cells)"
    return try order().answers(in: batch(Array(text.utf8))).first?.status
  }

  @Test(
    "Words of doubt count wherever they stand, and whatever the code",
    arguments: ["处理中|0001", "0001|交易异常|结果未知", "0000|已受理，处理中"])
  func doubt(cells: String) throws { #expect(try status(after: cells) == .pending) }

  @Test("A day is not taken for a result, and of two columns of codes none is guessed")
  func columns() throws {
    #expect(try status(after: "医保基金拨付|20251010|0000") == .paid)
    let fault = #expect(throws: DocumentFault.self) { try status(after: "00|0099") }
    #expect(fault?.code == "payment.status_unknown")
  }
}
