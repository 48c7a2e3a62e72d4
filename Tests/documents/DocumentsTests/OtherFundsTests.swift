import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite struct OtherFundsTests {
  @Test(
    "Of 300.00 yuan that others paid, funds paid all but accounts' and the hospital's parts",
    arguments: [
      ("300.00", "", "", 30_000), ("300.00", "IllnessInsure", "200.00", 30_000),
      ("100.00", "MedicalHelp", "200.00", 30_000), ("0.00", "UnknownFund", "300.00", 30_000),
      ("300.00", "HospitalRelief", "200.00", 10_000),
      ("100.00", "HospitalRelief", "200.00", 10_000),
      ("100.00", "MasonicAccountPay", "200.00", 10_000),
      ("300.00", "IndividualAccountCurrPayment", "26.65", 30_000),
    ])
  func invoice(other: String, element: String, yuan: String, fen: Int64) throws {
    let file = Checkout.fixtures.appending(path: "invoices/0005-blue-46060125-3361672518.xml")
    let further = element.isEmpty ? "" : "<\(element)>\(yuan)</\(element)>"
    let text = try String(contentsOf: file, encoding: .utf8)
      .replacing("<OwnPayAmount>314.26", with: "<OwnPayAmount>14.26")
      .replacing("<OtherPayAmount>0.00", with: "\(further)<OtherPayAmount>\(other)")
    #expect(try InvoiceParser().parse(Array(text.utf8)).payment?.otherFunds.rawValue == fen)
  }
}
