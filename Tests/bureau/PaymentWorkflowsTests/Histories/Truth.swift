import BuiltinContracts
import Documents
import Foundation
import LedgerModel
import TestSupport

// What is true outside the ledger. Honest members read it from their papers.

/// The owner of a bank account.
struct Holder: Hashable {
  static let thief = Holder(name: "冒领者", account: "6222000000000666")
  /// The payee of the one allowance that was filed.
  static let mother = Holder(name: "产妇", account: "9900000000000300")
  static let filing = "filing/460000:F1"
  static let fundAccount = "9900000000000009"

  let name: String
  let account: String

  /// The true payee of a claim; `nil` if its basis is invented.
  init?(of claim: ClaimFacts) {
    let holder =
      Treatment.all.first { $0.institution == claim.institution }?.hospital
      ?? Treatment.all.first { claim.invoices.contains($0.invoice.key) }?.patient
      ?? (claim.basis == Self.filing ? .mother : nil)
    guard let holder else { return nil }
    self = holder
  }

  init(name: String, account: String) {
    self.name = name
    self.account = account
  }
}

/// An invoice with its settlement. Each has a patient and a hospital of its own, so a line of a
/// bank's file says which invoice it pays.
struct Treatment {
  static let provinceCode = "46060125"
  static let financeCode = "46060225"

  /// Of each chain, an invoice that states its settlement and one that does not.
  static let all = [
    Treatment(
      0, "0005-blue-46060125-3361672518", fen: 57_780, share: 23_689, date: 20_250_707,
      institution: "H46010000034", person: "460106201101199865", states: "4600202502543829035649"),
    Treatment(
      1, "0013-blue-46060125-7765059231", fen: 43_170, share: 25_902, date: 20_250_524,
      institution: "H46020000005", person: "46010620051112524X"),
    Treatment(
      2, "0002-blue-46060225-5827368515", fen: 69_000, share: 43_470, date: 20_250_118,
      institution: "H46900200021", person: "460105196109087905", states: "4600202528125826989206"),
    Treatment(
      3, "0000-blue-46060225-9581498847", fen: 94_860, share: 56_916, date: 20_250_810,
      institution: "H46010000012", person: "460108195508254840"),
  ]

  let number: Int
  let file: URL
  let code: String
  let invoiceNumber: String
  let fen: Int64
  /// What the pooled fund pays the hospital.
  let shareFen: Int64
  let date: UInt32
  let institution: String
  let institutionName: String
  let person: String
  let patient: Holder
  let settlement: String

  var invoice: AssetID { InvoiceContract.asset(code: code, number: invoiceNumber) }
  var isOfFinance: Bool { code == Self.financeCode }
  var hospital: Holder { Holder(name: institutionName, account: "990000000000020\(number)") }

  private init(
    _ number: Int, _ fixture: String, fen: Int64, share: Int64, date: UInt32, institution: String,
    person: String, states settlement: String? = nil
  ) {
    let parts = fixture.split(separator: "-").map(String.init)
    self.number = number
    file = Checkout.fixtures.appending(path: "invoices/\(fixture).xml")
    code = parts[2]
    invoiceNumber = parts[3]
    self.fen = fen
    shareFen = share
    self.date = date
    self.institution = institution
    let invoice = try? InvoiceParser().parse(Array(Data(contentsOf: file)))
    institutionName = invoice?.issuer.name ?? ""
    patient = Holder(name: invoice?.payer.name ?? "", account: "990000000000010\(number)")
    self.person = person
    self.settlement = "460000:\(settlement ?? "S\(number)")"
  }
}

/// A line of a file that the bank acted on.
struct BankLine {
  let batch: String
  let holder: Holder
  let fen: Int64
  /// Its payment on the ledger, if it has one.
  var payment: String?
  /// Whether the money is with the holder.
  var isPaid: Bool
  /// Whether it was found to pay something else than a claim grants.
  var isWrong = false
  /// Whether the bank said that it failed, and then that it was paid.
  var wasMisreported = false
}
