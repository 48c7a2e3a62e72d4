import Documents
import Foundation
import Testing

@Suite("Dialects")
struct DialectTests {
  @Test(
    "An invoice without Main or with other letters has the same facts as in the standard shape",
    arguments: ["flat", "camel"])
  func sameFacts(_ shape: String) throws {
    let parser = InvoiceParser()
    let standard = try parser.parse(Fixtures.bytes(Fixtures.settled))
    let other = try parser.parse(Fixtures.bytes("dialects/\(shape).xml"))
    #expect(other.reference == standard.reference)
    #expect(other.checkCode == standard.checkCode)
    #expect(other.totalAmount == standard.totalAmount)
    #expect(other.issueDate == standard.issueDate)
    #expect(other.issueTime == standard.issueTime)
    #expect(other.name == standard.name)
    #expect(other.specimenCode == standard.specimenCode)
    #expect(other.supervisorAreaCode == standard.supervisorAreaCode)
    #expect(other.issuer == standard.issuer)
    #expect(other.payer == standard.payer)
    #expect(other.payment == standard.payment)
    #expect(other.items == standard.items)
    #expect(other.auxiliaryItems == standard.auxiliaryItems)
    #expect(other.phone == standard.phone)
    #expect(other.gender == standard.gender)
    #expect(other.medicalType == standard.medicalType)
  }

  @Test("A date with a time gives the time where no field does")
  func dateWithTime() throws {
    let text = try Fixtures.text(Fixtures.settled)
      .replacing("<IssueDate>20250906<", with: "<IssueDate>2025-09-06T23:59:01<")
    #expect(try InvoiceParser().parse(text).issueTime == "12:41:45")
    let without = text.replacing("<IssueTime>12:41:45</IssueTime>", with: "")
    #expect(try InvoiceParser().parse(without).issueTime == "23:59:01")
  }

  @Test("A made-up province is read once its dialect is loaded, and unknown before")
  func madeUpProvince() throws {
    let file = try Fixtures.bytes("dialects/made-up.xml")
    let fault = try #require(InvoiceParser().fault(of: file))
    #expect(fault.code == "invoice.unknown_kind" && fault.isOtherKind)
    #expect(fault.value.hasPrefix("Fapiao/@xmlns, Fapiao/Head/@code, Fapiao/Head/@number"))

    let dialect = try Dialect.load(json: Fixtures.text("dialects/made-up.json"))
    let invoice = try InvoiceParser(dialects: [dialect]).parse(file)
    #expect(invoice.writing.dialectName == "made-up")
    #expect(invoice.code == "99010124")
    #expect(invoice.number == "0000000042")
    #expect(invoice.issueDate.description == "2024-02-29")
    #expect(invoice.payer.type == .unit)
    #expect(invoice.totalAmount == Fen(rawValue: 1250))
    #expect(invoice.items.map(\.code) == ["01"])
    #expect(invoice.auxiliaryItems.map(\.name) == ["诊察"])
    #expect(invoice.payment?.cash == Fen(rawValue: 1000))
    #expect(invoice.payment?.furtherFunds.map(\.name) == ["医疗救助"])
  }

  @Test("A dialect file with the keys of 4ac7929 names the same places as today's code")
  func legacyKeys() throws {
    let list = Dialect.List(place: "Rows/Row", fields: [.name: ["Name"]])
    let dialect = Dialect(
      name: "own", identifyingPlaces: ["Head"], fields: [.pooledFund: ["Fund"], .cash: ["Own"]],
      items: list, auxiliaryItems: list)
    let rows = #"{"path": "Rows/Row", "fields": {"name": ["Name"], "specification": ["Size"]}}"#
    let text = """
      {"name": "own", "root": "Fapiao", "caseSensitive": true, "identifyingPaths": ["Head"],
       "fields": {"settlement.pooledFundAmount": ["Fund"], "settlement.ownAmount": ["Own"]},
       "items": \(rows), "auxiliaryItems": \(rows)}
      """
    #expect(try Dialect.load(json: text) == dialect)
  }

  @Test("A dialect of one line goes before the national one, and changes only what it says")
  func provinceOfTheStandard() throws {
    let text = try Fixtures.text(Fixtures.settled)
      .replacing("<OtherPayAmount>0.00", with: "<SeaRelief>20.00</SeaRelief><OtherPayAmount>0.00")
      .replacing("<FundPayAmount>121.34", with: "<FundPayAmount>101.34")
    let json = """
      {"name": "island", "identifyingPlaces": ["MainExt/SeaRelief"], "funds": {"SeaRelief": "渔民救助"},
       "fields": {"payer.identifier": ["PatientNumber"]}}
      """
    let plain = try InvoiceParser().parse(text)
    #expect(plain.writing.dialectName == "national")
    #expect(plain.payment?.unexplained == Fen(rawValue: 2000))
    let parser = InvoiceParser(dialects: [try Dialect.load(json: json)])
    let invoice = try parser.parse(text)
    #expect(invoice.writing.dialectName == "island")
    #expect(invoice.payment?.unexplained == .zero)
    #expect(invoice.payment?.furtherFunds.map(\.name) == ["渔民救助"])
    #expect(invoice.payment?.furtherFunds.map(\.amount) == [Fen(rawValue: 2000)])
    #expect(invoice.payer.identifier == "39526151")
    #expect(invoice.items == plain.items)
    #expect(try parser.parse(Fixtures.bytes(Fixtures.settled)).writing.dialectName == "national")
  }

  @Test("Who describes a dialect can try it with what people hold: OFD, PDF and messages")
  func traceInside() throws {
    let file = try Fixtures.bytes("dialects/made-up.xml")
    let parser = InvoiceParser(
      dialects: [try Dialect.load(json: Fixtures.text("dialects/made-up.json"))])
    let whole = try parser.trace(file)
    #expect(whole.dialectName == "made-up" && whole.fault == nil)
    let message = "{\"data\": \"\(Data(file).base64EncodedString())\"}"
    for container in [
      try MadeUpArchive.ofd(invoice: file), MadeUpPrint.pdf(attachment: file), Array(message.utf8),
    ] {
      #expect(try parser.trace(container).taken == whole.taken)
    }
    #expect(throws: DocumentFault.self) { try parser.trace(MadeUpArchive.ofd(invoice: nil)) }
  }

  @Test("A JSON text of no use is refused with its key")
  func uselessJSON() throws {
    let json = try Fixtures.text("dialects/made-up.json")
    #expect(fault(json.replacing("\"checkCode\"", with: "\"check\""))?.place == "fields/check")
    #expect(
      fault(json.replacing("\"place\": \"Rows", with: "\"path\": \"Rows"))?.place == "items/path")
    #expect(fault(json.replacing("dd.MM.yyyy", with: "dd.MM.yy"))?.value == "dd.MM.yy")
    #expect(fault(json.replacing("\"made-up\"", with: "\"\""))?.place == "name")
    #expect(fault(json.replacing("\"made-up\"", with: "\"national\""))?.place == "name")
    let long = json + String(repeating: " ", count: 65_536)
    #expect(fault(long) == .tooLarge(bytes: long.utf8.count, limit: 65_536))
    #expect(fault("{\"name\": 1")?.code == "document.truncated")
  }

  private func fault(_ json: String) -> DocumentFault? {
    do throws(DocumentFault) {
      _ = try Dialect.load(json: json)
      return nil
    } catch {
      return error
    }
  }
}
