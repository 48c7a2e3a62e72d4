import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import TestLedger
import TestSupport
import Wire

@testable import ClaimWorkflows
@testable import RecordWorkflows

/// A visit to a hospital in Hainan, and its papers. Each has a patient and an account of its own,
/// so a line of a bank's file says which invoice it pays.
struct Visit {
  static let totalFen: Int64 = 57_780
  /// By the catalogue and the policy of `Nation.publish`: 404.00 yuan less 50.00, at 80%.
  static let benefitFen: Int64 = 28_320
  /// The pooled fund's share, if the visit is settled at the hospital.
  static let shareFen: Int64 = 23_689
  static let regions = ["beijing": "110100", "hainan": "460100"]
  /// A code in no chain's range, as a tax invoice has.
  static let taxCode = "99060125"
  static let patientName = "周伟"
  static let hospitalName = "海口市人民医院"
  /// A patient's account goes on with three digits of the identity number.
  static let accountStart = "6217000010012345"

  let number: Int
  /// Whether the invoice states a settlement.
  var isSettled = false
  var person: String
  /// The share of serious-illness insurance (大病) and medical aid (救助), at most 314.26 yuan.
  var otherFundsFen: Int64 = 0
  /// Counts the invoices that were reversed before this one.
  private var issue = 0
  /// Counts the settlements that were revoked before this one.
  private var resettlement = 0

  init(_ number: Int, isSettled: Bool = false, otherFundsFen: Int64 = 0) {
    self.otherFundsFen = otherFundsFen
    self.number = number
    self.isSettled = isSettled
    let digits = "11010119700307\(100 + number)"
    let sum = digits.compactMap(\.wholeNumberValue).reduce(0) { ($0 + $1) * 2 % 11 }
    person = digits + String(Array("10X98765432")[sum])
  }

  var invoice: AssetID { InvoiceContract.asset(code: "46060125", number: invoiceNumber) }
  var redInvoice: AssetID { InvoiceContract.asset(code: "46060125", number: redNumber) }
  var settlement: AssetID { settlement(in: "hainan") }
  var account: String { Self.accountStart + "\(100 + number)" }
  /// The institution's code.
  var hospital = "H46010000034"
  var hospitalAccount: String { Self.account(ofInstitution: hospital) }
  var paperCode = "46010125"
  /// The `CODE:NUMBER` of a paper for the same bill.
  var paperKey: String { "\(paperCode):\(5_000_000_000 + 1_000 * issue + number)" }

  /// Of a hospital or a province.
  static func account(ofInstitution code: String) -> String { "9900000" + code.filter(\.isNumber) }

  /// The same treatment with an invoice of a new number.
  var reissued: Visit {
    var visit = self
    visit.issue += 1
    return visit
  }

  /// The same treatment with a settlement of a new number.
  var renumbered: Visit {
    var visit = self
    visit.resettlement += 1
    return visit
  }

  private var invoiceNumber: String { "\(7_000_000_000 + 1_000 * issue + number)" }
  private var redNumber: String { "\(8_000_000_000 + 1_000 * issue + number)" }
  private var settlementNumber: String { "S\(1_000 * resettlement + number)" }

  func settlement(in province: String) -> AssetID {
    Settlements.asset("\(Self.place(of: province)):\(settlementNumber)")
  }

  /// It is silent on all funds unless `isSettled`.
  func invoiceFile() throws -> String {
    let text = try sample("invoices/0005-blue-46060125-3361672518.xml")
      .replacing(pattern: "<PhoneNumber>.*</PhoneNumber>", with: "")
      .replacing(
        pattern: "<OtherPayAmount>0.00", with: "<OtherPayAmount>\(Fen(rawValue: otherFundsFen))")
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

  /// - Parameter recorder: The province whose region code the settlement's name has.
  func settlementFile(
    insuredIn province: String, namesInvoice: Bool = true, day: String = "2025-07-07",
    recordedIn recorder: String = "hainan"
  ) throws -> String {
    let funds = [("390200", otherFundsFen - otherFundsFen / 3), ("610100", otherFundsFen / 3)]
      .filter { $1 > 0 }
      .map { #"{"fund_pay_type": "\#($0)", "fund_payamt": "\#(Fen(rawValue: $1))"},"# }
    let text = try sample("settlements/0005-4600202502543829035649.json")
      .replacing(pattern: "\"110100\"", with: "\"\(Self.regions[province] ?? "")\"")
      .replacing(pattern: "\"460000\"", with: "\"\(Self.place(of: recorder))\"")
      .replacing(pattern: "2025-07-07", with: day)
      .replacing(pattern: #""payinfo":\s*\["#, with: "$0" + funds.joined())
    return namesInvoice ? text : text.replacing(pattern: #""bill_(code|no)":\s*"\d+","#, with: "")
  }

  /// A settlement's file with the paper's number in the place of the e-invoice's.
  func namingPaper(_ file: String) -> String {
    file.replacing(pattern: "46060125", with: String(paperKey.prefix(8)))
      .replacing(pattern: invoiceNumber, with: String(paperKey.suffix(10)))
  }

  /// The bill with its fee lines as two handlers type it. It states no funds.
  func typedTable(_ key: String) throws -> [UInt8] {
    let headings = "票据代码,票据号码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付,项目编码,项目名称,数量,项目金额"
    let head = [
      key.replacing(pattern: ":", with: ","), "2025-07-07", "2025-07-07", "门诊", hospital,
      Self.hospitalName, person, Self.patientName, "577.80", "0",
    ]
    let rows = try invoiceFile().components(separatedBy: "<AuxItem>").dropFirst().map { item in
      let cells = ["Code", "Name", "Quantity", "Amount"].compactMap { item.element("AuxItem\($0)") }
      return (head + cells).joined(separator: ",")
    }
    return Array(([headings] + rows).joined(separator: "\n").utf8)
  }

  func applicationNumber(in province: String) -> String { "\(province)-\(1_000 * issue + number)" }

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

  private static func place(of province: String) -> String {
    "\((regions[province] ?? "").prefix(2))0000"
  }

  private func sample(_ path: String) throws -> String {
    try String(contentsOf: Checkout.fixtures.appending(path: path), encoding: .utf8)
      .replacing(pattern: "YW3361672518", with: "YW\(number)")
      .replacing(pattern: "\"460000000005\"", with: "\"\(460_000_000_000 + number)\"")
      .replacing(pattern: "H46010000034", with: hospital)
      .replacing(pattern: #"314\.26"#, with: "\(Fen(rawValue: 31_426 - otherFundsFen))")
      .replacing(pattern: #"340\.91"#, with: "\(Fen(rawValue: 34_091 - otherFundsFen))")
      .replacing(pattern: "3361672518", with: invoiceNumber)
      .replacing(pattern: "460106201101199865", with: person)
      .replacing(pattern: "4600202502543829035649", with: settlementNumber)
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

  /// By default the person has entered the code of an SMS.
  static func verify(
    _ person: String, _ terms: CheckTerms, atMs time: UInt64, means: String = "sms",
    showing payee: ShownPayee? = nil
  ) throws -> (outcome: CheckOutcome, request: CheckRequest) {
    let evidence = CheckEvidence(means: means, number: person, name: Visit.patientName)
    let request = CheckRequest(terms: terms, salt: randomBytes(16).hex, evidence: evidence)
    var check = request.outcome(.verified, by: try record().name, standIn: false, atMs: time)
    if let payee { check.purpose = ShownPayee.purpose(of: payee.digest, salt: request.salt) }
    if means == "sms", !terms.authorisation.isEmpty { check.markConsentShown() }
    let text = check.signedText
    check.signature = try SMSuite().sign(text.span, with: key()).bytes.data
    return (CheckOutcome(check), request)
  }

  private static func key() throws -> PrivateKey {
    try SuiteID.sm.constantKey([UInt8](repeating: 77, count: 32))
  }
}

extension String {
  fileprivate func replacing(pattern: String, with text: String) -> String {
    replacingOccurrences(of: pattern, with: text, options: .regularExpression)
  }
}
