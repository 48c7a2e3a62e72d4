import Foundation
import Testing

@testable import Documents

@Suite("Amounts that are not read are told")
struct UnreadMoneyTests {
  private let parser = InvoiceParser()
  private let text: String

  init() throws {
    text = try Fixtures.text(Fixtures.settled)
  }

  @Test("Another currency is refused by its name, sign or number, and an unknown code is noted")
  func currency() throws {
    func file(_ currency: String) -> String {
      text.replacing("<CurrencyType>CNY", with: "<CurrencyType>\(currency)")
    }
    for other in ["美元", "港币", "HK$", "840"] {
      #expect(parser.fault(of: file(other))?.code == "invoice.other_currency", "\(other)")
    }
    for yuan in ["人民币", "rmb", "156"] { #expect(try parser.parse(file(yuan)).notes.isEmpty) }
    #expect(try parser.parse(file("01")).notes.map(\.value) == ["01"])
  }

  @Test("An accounting form in another currency, or with a wrong total, is refused for that")
  func accountingForm() throws {
    let form = try Fixtures.text("files/accounting-form.xml")
    let changes = [
      ("iso4217:CNY", "iso4217:USD", "invoice.other_currency"),
      ("4210.50", "4.210,50", "document.amount_malformed"),
    ]
    for (old, new, code) in changes {
      let file = Array(form.replacing(old, with: new).utf8)
      #expect(#expect(throws: DocumentFault.self) { try parser.read(file) }?.code == code)
      let fault = #expect(throws: DocumentFault.self) { try FileReader().read(ByteSource(file)) }
      #expect(fault?.code == code)
    }
  }

  @Test("Ways of payment and a breakdown outside the invoice are noted")
  func outside() throws {
    let lines = try #require(text.firstMatch(of: /<AuxDetails>.*<\/AuxDetails>/)).0
    let moved = text.replacing(lines, with: "")
      .replacing("</EInvoice>", with: "\(lines)<MedicalHelp>10.00</MedicalHelp></EInvoice>")
    let notes = try parser.parse(moved).notes
    #expect(notes.count == 2 && notes[0].place.hasSuffix("MedicalHelp"))
    #expect(notes.allSatisfy { $0.meaning == "not read, since it stands outside the invoice" })
  }

  @Test("A fund that does not fill the gap, and an own share without ways of payment, are noted")
  func dropped() throws {
    let bare = text.replacing(
      /<(?:\w+PayAmount|Selfpayment\w+|SettlementID)>[^<]*<\/\w+>/, with: "")
    func notes(_ fields: String) throws -> [String] {
      try parser.parse(bare.replacing("</MainExt>", with: fields + "</MainExt>")).notes.map(\.value)
    }
    #expect(try notes("<SelfpaymentCost>15.00</SelfpaymentCost>") == ["15.00"])
    #expect(
      try notes("<FundPayAmount>100.00</FundPayAmount><IllnessInsure>20.00</IllnessInsure>")
        .contains("20.00"))
  }

  @Test("A VAT invoice with a code and a short number is not called fully digital")
  func valueAddedTax() {
    let file = """
      <fp:eInvoice xmlns:fp="f"><fp:InvoiceCode>099002000111</fp:InvoiceCode>
      <fp:InvoiceNo>00000007</fp:InvoiceNo><fp:IssueDate>2020年08月05日</fp:IssueDate>
      <fp:Seller><fp:SellerName>某大药房</fp:SellerName></fp:Seller>
      <fp:TaxInclusiveTotalAmount>31.50</fp:TaxInclusiveTotalAmount></fp:eInvoice>
      """
    #expect(
      parser.fault(of: file)?.value
        == "a value-added tax invoice (增值税发票) 00000007, 31.50 yuan, 2020-08-05, sold by 某大药房")
  }
}
