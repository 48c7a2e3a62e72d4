import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import TestSupport
import Wire

@testable import Workflows

/// A visit to a hospital in Hainan, and its papers. Each has a patient and an account of its own,
/// so a line of a bank's file says which invoice it pays.
struct Visit {
  static let totalFen: Int64 = 57_780
  /// By the catalogue and the policy of `Nation.publish`: 404.00 yuan less 50.00, at 80%.
  static let benefitFen: Int64 = 28_320
  /// The pooled fund's share, if the visit is settled at the hospital.
  static let shareFen: Int64 = 23_689
  static let regions = ["beijing": "110100", "hainan": "460100"]
  static let patientName = "周伟"

  let number: Int
  /// Whether the invoice states a settlement.
  var isSettled = false
  var person: String

  init(_ number: Int, isSettled: Bool = false) {
    self.number = number
    self.isSettled = isSettled
    let digits = "11010119700307\(100 + number)"
    let sum = digits.compactMap(\.wholeNumberValue).reduce(0) { ($0 + $1) * 2 % 11 }
    person = digits + String(Array("10X98765432")[sum])
  }

  var invoice: AssetID { InvoiceContract.asset(code: "46060125", number: invoiceNumber) }
  var redInvoice: AssetID { InvoiceContract.asset(code: "46060125", number: redNumber) }
  var settlement: AssetID { Settlements.asset("460000:S\(number)") }
  var account: String { "6217000010012345\(100 + number)" }

  private var invoiceNumber: String { "\(7_000_000_000 + number)" }
  private var redNumber: String { "\(8_000_000_000 + number)" }

  func invoiceFile() throws -> String {
    let text = try sample("invoices/0005-blue-46060125-3361672518.xml")
      .replacing(pattern: "<PhoneNumber>.*</PhoneNumber>", with: "")
    return isSettled ? text : text.replacing(pattern: "<SettlementID>.*</OtherPayAmount>", with: "")
  }

  func redFile() throws -> String {
    let related =
      "<RelatedInvoiceCode>46060125</RelatedInvoiceCode>"
      + "<RelatedInvoiceNumber>\(invoiceNumber)</RelatedInvoiceNumber></MainExt>"
    return try invoiceFile().replacing(pattern: invoiceNumber, with: redNumber)
      .replacing(pattern: "<SettlementID>.*</OtherPayAmount>", with: "")
      .replacing(pattern: "</MainExt>", with: related)
      .replacing(pattern: "<(TotalAmount|ItemAmount|AuxItemAmount|AuxItemQuantity)>", with: "<$1>-")
  }

  func settlementFile(insuredIn province: String) throws -> String {
    try sample("settlements/0005-4600202502543829035649.json")
      .replacing(pattern: "\"110100\"", with: "\"\(Self.regions[province] ?? "")\"")
  }

  func applicationNumber(in province: String) -> String { "\(province)-\(number)" }

  /// It has no check yet.
  func application(in province: String, with fields: [String: Any] = [:]) throws -> Application {
    let usual: [String: Any] = [
      "number": applicationNumber(in: province), "region": Self.regions[province] ?? "",
      "applicant": ["name": Self.patientName, "identityNumber": person], "insurance": "310",
      "invoices": [invoice.key], "payee": ["name": Self.patientName, "account": account],
    ]
    let json = try JSONSerialization.data(withJSONObject: usual.merging(fields) { $1 })
    return try Application(json: Array(json))
  }

  private func sample(_ path: String) throws -> String {
    try String(contentsOf: Checkout.fixtures.appending(path: path), encoding: .utf8)
      .replacing(pattern: "3361672518", with: invoiceNumber)
      .replacing(pattern: "460106201101199865", with: person)
      .replacing(pattern: "4600202502543829035649", with: "S\(number)")
  }
}

/// The service that checks identities. All chains have registered it.
enum Provider {
  static func record() throws -> WireProvider {
    var record = WireProvider()
    (record.name, record.suite) = ("police", "sm")
    record.signingKey = try key().publicKey.encoded.data
    return record
  }

  /// The person has entered the code of an SMS.
  static func verify(_ person: String, _ terms: CheckTerms, atMs time: UInt64) throws
    -> (outcome: CheckOutcome, request: CheckRequest)
  {
    let evidence = CheckEvidence(means: "sms", number: person, name: Visit.patientName)
    let request = CheckRequest(terms: terms, salt: randomBytes(16).hex, evidence: evidence)
    var check = request.outcome(.verified, by: try record().name, standIn: false, atMs: time)
    let text = check.signedText
    check.signature = try SMSuite().sign(text.span, with: key()).bytes.data
    return (CheckOutcome(check), request)
  }

  private static func key() throws -> PrivateKey {
    try SMSuite().privateKey(SecretBytes(copying: [UInt8](repeating: 77, count: 32)), use: .signing)
  }
}

extension String {
  fileprivate func replacing(pattern: String, with text: String) -> String {
    replacingOccurrences(of: pattern, with: text, options: .regularExpression)
  }
}
