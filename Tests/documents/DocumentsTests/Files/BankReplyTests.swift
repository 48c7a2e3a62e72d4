import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("Replies of banks, each with its own codes")
struct BankReplyTests {
  private func batch(_ text: String) throws -> PaymentBatch {
    let content = try FileReader().read(ByteSource(Array(text.utf8))).content
    let batch: PaymentBatch? = if case .payments(let batch) = content { batch } else { nil }
    return try #require(batch)
  }

  /// The statuses, or the code of the refusal.
  private func statuses(_ text: String) throws -> String {
    do {
      return try batch(text).payments.map { $0.status?.rawValue ?? "none" }.joined(separator: " ")
    } catch let fault as DocumentFault {
      return fault.code
    }
  }

  /// P2 and P3 have the same account and amount.
  private func answers(_ text: String, needsNumber: Bool = true) throws -> String {
    let table = """
      payment,claims,name,account,amount
      P1,C1,甲,9900000000000201,10.00
      P2,C2,乙,9900000000000202,10.00
      P3,C3,乙,9900000000000202,10.00
      """
    let order = BankOrder(
      number: "PC-1", date: try #require(CalendarDate(number: 20_251_010)),
      payees: try PayeeTable(Array(table.utf8)).payees)
    do {
      return try order.answers(in: batch(text), needsNumber: needsNumber)
        .map { "\(order.payees[$0.index].payment) \($0.status)" }.joined(separator: ", ")
    } catch let fault as DocumentFault {
      return fault.code
    }
  }

  private func cmb(_ lines: String..., in element: String = "NTQATDQYZ", code: Int = 0) -> String {
    let lines = lines.map { "<\(element)><TRSAMT>10.00</TRSAMT>\($0)</\(element)>" }
    return "<CMBSDKPGK><INFO><RETCOD>\(code)</RETCOD></INFO>\(lines.joined())</CMBSDKPGK>"
  }

  private func detail(_ account: Int, _ status: String, remark: String = "医保基金拨付") -> String {
    "<ACCNBR>990000000000020\(account)</ACCNBR><STSCOD>\(status)</STSCOD><TRSDSP>\(remark)</TRSDSP>"
  }

  private func query(_ line: String, code: String = "0", of batch: String = "PC-1") -> String {
    """
    <CMS><eb><pub><TransCode>QPAYPER</TransCode><fSeqno>QUERY77</fSeqno><RetCode>\(code)</RetCode>
    </pub><out><QryfSeqno>\(batch)</QryfSeqno><rd><iSeqno>1</iSeqno><QryiSeqno>3</QryiSeqno>
    <RecAccNo>9900000000000202</RecAccNo><PayAmt>1000</PayAmt>\(line)</rd></out></eb></CMS>
    """
  }

  @Test(
    "A text is read as its words say, or refused",
    arguments: [
      ("success-as-01", "paid refused"), ("code-with-letter", "paid refused"),
      ("result-in-words", "paid refused"), ("returned-with-zeros", "document.contradictory"),
    ])
  func texts(name: String, expected: String) throws {
    let file = Checkout.fixtures.appending(path: "replies/bank-\(name).txt")
    #expect(try statuses(String(contentsOf: file, encoding: .utf8)) == expected)
  }

  @Test(
    "A code counts only in the message that has it",
    arguments: [
      ("NTAGCDTLY1", "<STSCOD>E</STSCOD>", "refused"),
      ("NTAGCDTLY1", "<STSCOD>A</STSCOD>", "pending"),
      ("NTAGCDTLY1", "<STSCOD>7</STSCOD>", "payment.status_unknown"),
      ("NTAGCDTLY1", "<STSCOD>R</STSCOD>", "payment.status_unknown"),
      ("NTQATDQYZ", "<STSCOD>F</STSCOD>", "refused"),
      ("NTQATDQYZ", "<STSCOD>E</STSCOD>", "payment.status_unknown"),
      ("NTQPAYQYZ", "<REQSTS>FIN</REQSTS><RTNFLG>R</RTNFLG>", "refused"),
      ("NTQPAYQYZ", "<REQSTS>FIN</REQSTS><RTNFLG>T</RTNFLG>", "returned"),
      ("NTQPAYQYZ", "<REQSTS>BNK</REQSTS><RTNFLG>F</RTNFLG>", "pending"),
      ("NTQPAYQYZ", "<REQSTS>AUT</REQSTS>", "pending"),
      ("NTQATDQYZ", "<STSCOD>S</STSCOD><ERRDSP>已退票</ERRDSP>", "document.contradictory"),
      ("NTAGCDTLY1", "<STSCOD>E</STSCOD><ERRDSP>交易成功</ERRDSP>", "document.contradictory"),
      ("NTAGCDTLY1", "<STSCOD>E</STSCOD><ERRDSP>通讯超时</ERRDSP>", "pending"),
      ("NTQPAYQYZ", "<RTNFLG>S</RTNFLG><RTNNAR>账户已销户</RTNNAR>", "document.contradictory"),
    ])
  func codes(element: String, line: String, expected: String) throws {
    #expect(try statuses(cmb(line, in: element)) == expected)
  }

  @Test("The reason of 招商银行 is read where the bank writes it")
  func reason() throws {
    let file = cmb("<STSCOD>F</STSCOD><ERRTXT></ERRTXT><ERRDSP>客户名失配</ERRDSP>")
    #expect(try batch(file).payments.first?.reason == "客户名失配")
  }

  @Test(
    "The reply to a query is about the order's line, and the query's own outcome decides nothing",
    arguments: [
      ("<Result>7</Result>", "P3 paid"), ("<Result>20</Result>", "P3 pending"),
      ("<Result>7</Result><instrRetMsg>提交成功</instrRetMsg>", "P3 paid"),
      ("<Result>6</Result><iRetCode>0</iRetCode><iRetMsg>成功</iRetMsg>", "P3 refused"),
      ("<Result>6</Result><iRetCode>B0116</iRetCode>", "P3 pending"),
      ("<Result>S</Result>", "payment.status_unknown"),
    ])
  func queries(line: String, expected: String) throws {
    #expect(try answers(query(line)) == expected)
  }

  @Test("A query of another batch is refused, and one that names none needs a waiver")
  func queriedBatch() throws {
    let line = "<Result>7</Result>"
    #expect(try answers(query(line, of: "PC-2"), needsNumber: false) == "payment.other_batch")
    #expect(try answers(query(line, of: "")) == "payment.other_batch")
    #expect(try answers(query(line, of: ""), needsNumber: false) == "P3 paid")
  }

  @Test("A reply that reports an error of the whole request frees no claim")
  func errors() throws {
    #expect(try answers(query("<Result>6</Result>", code: "B0012")) == "payment.bank_error")
    #expect(try statuses(cmb(detail(1, "F"), code: -2)) == "payment.bank_error")
  }

  @Test("Details without line numbers are found by the payment's number, in any order")
  func remarks() throws {
    let file = cmb(detail(2, "F", remark: "P3"), detail(1, "S", remark: "P1"))
    #expect(try answers(file) == "P3 refused, P1 paid")
    #expect(try answers(cmb(detail(1, "S", remark: "P2"))) == "payment.other_account")
    let older = cmb(detail(1, "F", remark: "P0"))
    #expect(try answers(older) == "payment.other_batch")
    #expect(try answers(older, needsNumber: false) == "payment.other_line")
  }

  @Test("Without that number they are found by account and amount, unless two lines fit")
  func transfers() throws {
    let whole = cmb(detail(2, "S"), detail(2, "F"), detail(1, "S"))
    #expect(try answers(whole) == "payment.other_batch")
    #expect(try answers(whole, needsNumber: false) == "P2 paid, P3 refused, P1 paid")
    let part = cmb(detail(1, "S"), detail(2, "F"))
    #expect(try answers(part, needsNumber: false) == "payment.other_line")
  }

  @Test("The currency of a batch is that of its payments")
  func currency() throws {
    let file = cmb(detail(1, "S", remark: "P1"))
    #expect(try answers(file.replacing("<INFO>", with: "<INFO><CCYNBR>10</CCYNBR>")) == "P1 paid")
    let dollars = file.replacing("<INFO>", with: "<INFO><CCYNBR>32</CCYNBR>")
    #expect(try answers(dollars) == "payment.other_unit")
  }
}
