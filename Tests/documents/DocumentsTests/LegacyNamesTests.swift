import EInvoice
import Foundation
import TestSupport
import Testing

@Suite("The product EInvoice")
struct LegacyNamesTests {
  @Test func aProgramOfCommit4ac7929ReadsAnInvoice() throws {
    let file = Checkout.fixtures.appending(path: "invoices/0011-blue-46060225-7766385917.xml")
    let parser = InvoiceParser(dialects: Dialect.builtIn)
    let invoice = try parser.parse([UInt8](Data(contentsOf: file)))
    #expect(invoice.issueDate == IssueDate(year: 2025, month: 9, day: 15))
    #expect(invoice.settlement?.pooledFundAmount == Fen(yuan: "161.09 yuan".prefix(6)))
    #expect(invoice.encodingName == "UTF-8")
    #expect(throws: InvoiceFault.self) { try parser.parse([]) }
  }

  @Test func itsDialectFileNamesTheSamePlacesAsItsCode() throws {
    let list = Dialect.List(path: "Rows/Row", fields: [.name: ["Name"]])
    let dialect = try Dialect(
      name: "own", root: "Fapiao", isCaseSensitive: true, identifyingPaths: ["Head"],
      fields: [.pooledFundAmount: ["Fund"], .ownAmount: ["Own"]], items: list, auxiliaryItems: list,
      dateFormats: [], payerTypes: [:])
    let rows = #"{"path": "Rows/Row", "fields": {"name": ["Name"], "specification": ["Size"]}}"#
    let text = """
      {"name": "own", "root": "Fapiao", "caseSensitive": true, "identifyingPaths": ["Head"],
       "fields": {"settlement.pooledFundAmount": ["Fund"], "settlement.ownAmount": ["Own"]},
       "items": \(rows), "auxiliaryItems": \(rows)}
      """
    #expect(try Dialect.load(json: text) == dialect)
  }
}
