import Testing

@testable import Documents

@Suite("Accounting forms")
struct AccountingTests {
  private static let instance = """
    <xbrli:xbrl xmlns:xbrli="http://www.xbrl.org/2003/instance" \
    xmlns:f="http://xbrl.mof.gov.cn/taxonomy/2024-12-31/efi"><xbrli:context id="now"/>\
    <f:EInvoiceID contextRef="now">99060126-0000000777</f:EInvoiceID>\
    <f:TotalAmount contextRef="now">80.00</f:TotalAmount><f:IssueDate>2026-03-01</f:IssueDate>\
    <f:WhetherInvoiceHasBeenBooked>false</f:WhetherInvoiceHasBeenBooked></xbrli:xbrl>
    """
  private static let json = """
    {"EInvoiceID": "99060126-0000000777", "TotalAmount": 80.0, "IssueDate": "20260301",
    "WhetherInvoiceHasBeenBooked": "否"}
    """

  private static func posting(_ number: String) -> AccountingPosting {
    var posting = AccountingPosting()
    posting.number = number
    posting.date = CalendarDate(year: 2026, month: 3, day: 31)
    posting.period = "2026-03"
    posting.summary = "报销 <门诊> & 药费"
    posting.entries = [
      AccountingEntry(.debit, account: "待遇支出", subaccount: "门诊", amount: Fen(rawValue: 5_000)),
      AccountingEntry(.debit, account: "待遇支出", subaccount: "药费", amount: Fen(rawValue: 3_000)),
      AccountingEntry(.credit, account: "支出户存款", subaccount: nil, amount: Fen(rawValue: 8_000)),
    ]
    return posting
  }

  private func form(_ bytes: [UInt8]) throws -> AccountingForm {
    let reading = try FileReader().read(ByteSource(bytes))
    guard case .accounting(let form) = reading.content else {
      throw DocumentFault.unknownFile(places: [])
    }
    return form
  }

  @Test("An instance and its JSON say the same, and a posting comes back as it was written")
  func postings() throws {
    let writer = AccountingWriter(entity: (code: "12990200100000017F", name: "示例县医疗保障局"))
    for text in [Self.instance, Self.json] {
      let before = try form(Array(text.utf8))
      #expect(before.invoice == InvoiceReference(code: "99060126", number: "0000000777"))
      #expect(before.total == Fen(rawValue: 8_000))
      #expect(before.isBooked == false)
      let once = try writer.add(Self.posting("记-1"), to: Array(text.utf8))
      let twice = try writer.add(Self.posting("记-2"), to: once)
      let after = try form(twice)
      #expect(after.postings == [Self.posting("记-1"), Self.posting("记-2")])
      #expect(after.isBooked == true)
      #expect(after.entityName == "示例县医疗保障局")
      #expect([after.invoice, before.invoice].allSatisfy { $0 == after.invoice })
      #expect(after.date == before.date)
      // Writing the same again changes nothing.
      #expect(try writer.add(Self.posting("记-1"), to: twice) == twice)
    }
  }

  @Test("What the issuer wrote stays as it is")
  func nothingIsLost() throws {
    let out = try AccountingWriter(entity: nil).add(
      Self.posting("记-1"), to: Array(Self.instance.utf8))
    let issued = try #require(Self.instance.firstMatch(of: /<xbrli:context.*<f:IssueDate>[^<]*</))
    #expect(String(decoding: out, as: UTF8.self).contains(issued.output))
  }

  @Test("A posting that does not balance or is another of its number is refused")
  func badPostings() throws {
    let writer = AccountingWriter(entity: nil)
    let file = Array(Self.instance.utf8)
    var posting = Self.posting("记-1")
    posting.entries.removeLast()
    #expect(fault(writer, posting, file) == "accounting.unbalanced")
    posting = Self.posting("记-1")
    posting.period = nil
    #expect(fault(writer, posting, file) == "document.value_missing")
    let booked = try writer.add(Self.posting("记-1"), to: file)
    posting.period = "2026-04"
    #expect(fault(writer, posting, booked) == "document.contradictory")
  }

  @Test(
    "Accounting forms of other vouchers are named",
    arguments: [("rai", "铁路"), ("bker", "银行电子回单"), ("einv", "数电票")])
  func otherVouchers(_ taxonomy: String, _ name: String) {
    let text = Self.instance.replacing("/efi\"", with: "/\(taxonomy)\"")
    let fault = FileReader().fault(of: Array(text.utf8))
    #expect(fault?.code == "accounting.other_kind")
    #expect(fault?.description.contains(name) == true)
  }

  private func fault(
    _ writer: AccountingWriter, _ posting: AccountingPosting, _ file: [UInt8]
  ) -> String? {
    do throws(DocumentFault) {
      _ = try writer.add(posting, to: file)
      return nil
    } catch {
      return error.code
    }
  }
}
