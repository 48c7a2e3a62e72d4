import Documents
import Foundation
import Testing

@Suite("Samples")
struct SampleTests {
  @Test("Every sample is read without a note, and its file name says what it is")
  func everySample() throws {
    let parser = InvoiceParser()
    for (folder, count, encoding) in [("invoices", 40, "UTF-8"), ("invoices-gbk", 4, "GB18030")] {
      let names = try Fixtures.names(in: folder)
      #expect(names.count == count)
      for name in names {
        let invoice = try parser.parse(Fixtures.bytes("\(folder)/\(name)"))
        let parts = name.dropLast(".xml".count).split(separator: "-").map(String.init)
        #expect(invoice.reference == InvoiceReference(code: parts[2], number: parts[3]))
        #expect(invoice.isRed == (parts[1] == "red"))
        #expect((invoice.totalAmount < .zero) == invoice.isRed)
        #expect(invoice.writing.encodingName == encoding)
        #expect(invoice.writing.dialectName == "national")
        #expect(invoice.notes.isEmpty, "\(name): \(invoice.notes)")
      }
    }
  }

  @Test("The sums of every sample hold when they are added up again")
  func sumsHold() throws {
    let parser = InvoiceParser()
    for name in try Fixtures.names(in: "invoices") {
      let invoice = try parser.parse(Fixtures.bytes("invoices/\(name)"))
      let total = Int128(invoice.totalAmount.rawValue) * 10_000
      #expect(invoice.items.reduce(0) { $0 + $1.amount.millionths } == total)
      for (index, item) in invoice.items.enumerated() {
        let lines = invoice.auxiliaryItems.filter { $0.item == index }
        #expect(lines.reduce(0) { $0 + $1.amount.millionths } == item.amount.millionths)
      }
      if let payment = invoice.payment {
        let parts = [payment.pooledFund, payment.account, payment.cash, payment.other]
        #expect(parts.reduce(0) { $0 + $1.rawValue } == invoice.totalAmount.rawValue)
      }
    }
  }

  @Test("A settled invoice has these facts")
  func settledFacts() throws {
    let invoice = try InvoiceParser().parse(Fixtures.bytes(Fixtures.settled))
    #expect(invoice.checkCode == "82abaf")
    #expect(invoice.totalAmount == Fen(rawValue: 15360))
    #expect(invoice.issueDate.description == "2025-09-06")
    #expect(invoice.issueTime == "12:41:45")
    #expect(invoice.name == "医疗住院收费票据(电子)")
    #expect(invoice.specimenCode == "460601")
    #expect(invoice.supervisorAreaCode == "460000")
    #expect(invoice.issuer.code == "H46020000005")
    #expect(invoice.issuer.name == "三亚中心医院")
    #expect(invoice.payer.type == .person)
    #expect(invoice.payer.identifier == "460106196209198828")
    #expect(invoice.payer.name == "王刚")
    #expect(invoice.related == nil)
    let payment = try #require(invoice.payment)
    #expect(payment.settlementID == "4600202540855208204489")
    #expect(payment.settlementDate == CalendarDate(year: 2025, month: 9, day: 6))
    #expect(payment.pooledFund.description == "121.34")
    #expect(payment.account.description == "15.12")
    #expect(payment.cash.description == "17.14")
    #expect(payment.selfPaid?.description == "32.26")
    #expect(payment.other == .zero)
    #expect(invoice.items.map(\.name) == ["卫生材料费", "床位费"])
    #expect(invoice.auxiliaryItems.map(\.quantity?.description) == ["1", "3"])
    #expect(invoice.auxiliaryItems.map(\.price?.description) == ["18.6", "45"])
    #expect(invoice.phone == "13873957878")
    #expect(invoice.gender == "女")
    #expect(invoice.medicalType == "住院")
  }

  @Test("A red invoice names its blue and counts in negative quantities")
  func redFacts() throws {
    let invoice = try InvoiceParser().parse(Fixtures.bytes(Fixtures.red))
    #expect(invoice.related == InvoiceReference(code: "46060125", number: "3760390973"))
    #expect(invoice.totalAmount == Fen(rawValue: -77480))
    #expect(invoice.auxiliaryItems.first?.quantity?.description == "-1")
  }

  @Test("A trace tells the place of each value, and leaves no text out")
  func trace() throws {
    let text = try Fixtures.text(Fixtures.settled)
    let trace = try InvoiceParser().trace(Array(text.utf8))
    #expect(trace.fault == nil)
    let name = trace.taken.first { $0.field == "payer.name" }
    #expect(name?.place == "EInvoice/EInvoiceData/Main/PayerParty/PayerPartyName")
    #expect(name?.value == "王刚")
    #expect(trace.taken.contains { $0.field == "auxiliaryItems[2].price" && $0.value == "45.00" })
    let leaves = text.matches(of: /<(\w+)>([^<]+)<\/\1>/).count
    #expect(trace.taken.count + trace.others.count == leaves)
    #expect(trace.others.first?.place == "EInvoice/Header/EInvoiceTag")

    let broken = try InvoiceParser().trace(
      Array(text.replacing("<ItemAmount>18.60", with: "<ItemAmount>18.61").utf8))
    #expect(broken.fault?.code == "invoice.sum_differs")
    #expect(broken.taken.contains { $0.field == "items[1].amount" && $0.value == "18.61" })
  }

  @Test("GBK and UTF-8 of the same text, with or without a mark, are the same invoice")
  func sameInEveryEncoding() throws {
    let parser = InvoiceParser()
    let gbk = try parser.parse(Fixtures.bytes(Fixtures.gbk))
    #expect(gbk.payer.name == "孙海")
    // Foundation's own number for GB 18030, so that another decoder agrees.
    let decoded = try #require(
      String(
        bytes: Fixtures.bytes(Fixtures.gbk), encoding: String.Encoding(rawValue: 0x8000_0632)))
    let same = try parser.parse(decoded.replacing("\"GBK\"", with: "\"UTF-8\""))
    #expect(same.writing.encodingName == "UTF-8")
    #expect(same.auxiliaryItems == gbk.auxiliaryItems)
    #expect(same.issuer == gbk.issuer)
    let text = try Fixtures.text(Fixtures.settled)
    let plain = try parser.parse(text)
    #expect(try parser.parse([0xEF, 0xBB, 0xBF] + Array(text.utf8)) == plain)
    let undeclared = text.replacing("<?xml version=\"1.0\" encoding=\"UTF-8\"?>", with: "")
    #expect(try parser.parse(undeclared) == plain)
  }
}
