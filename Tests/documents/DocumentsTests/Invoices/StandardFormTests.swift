import Documents
import Foundation
import Testing

@Suite("The standard form of invoices")
struct StandardFormTests {
  @Test("A parser without dialects reads the same invoice from the form as from each sample")
  func samples() throws {
    for folder in ["invoices", "invoices-gbk"] {
      for name in try Fixtures.names(in: folder) {
        let invoice = try InvoiceParser().parse(Fixtures.bytes("\(folder)/\(name)"))
        #expect(try InvoiceParser().parse(invoice.standardForm).isSame(as: invoice), "\(name)")
      }
    }
  }

  @Test("The form of a dialect keeps markup in names, and a fund that only the dialect knows")
  func dialect() throws {
    let json = try Fixtures.text("dialects/made-up.json")
    let file = try Fixtures.text("dialects/made-up.xml").replacing(
      "某某公司", with: "A&amp;B &lt;1&gt;")
    func read(_ json: String) throws -> (original: Invoice, form: Invoice) {
      let invoice = try InvoiceParser(dialects: [Dialect.load(json: json)]).parse(file)
      return (invoice, try InvoiceParser().parse(invoice.standardForm))
    }
    let known = try read(json)
    #expect(known.form.isSame(as: known.original) && known.form.payer.name == "A&B <1>")
    let own = try read(json.replacing("医疗救助", with: "渔民救助")).form.payment
    #expect(own?.other == Fen(rawValue: 250) && own?.furtherFunds == [])
  }
}
