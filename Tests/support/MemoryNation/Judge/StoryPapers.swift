import Foundation

/// The papers that a story hands in, read without the product's parsers.
///
/// A treatment is a person and a visit's number. `Visit` and `Bill` end an invoice's business
/// number and a settlement's `mdtrt_id` with that number.
struct StoryPapers {
  struct Invoice {
    var person = ""
    var treatment: String
    var totalFen: Int64
    var careDay = ""
    /// The funds' money that it states.
    var statedFen: Int64 = 0
    /// Of a paper: the e-invoice of the same bill, whether that exists or not.
    var original: String?
  }

  struct Settlement {
    let name: String
    let chain: String
    let treatment: String
    let hospital: String
    /// The region code of the province of the insurance.
    let home: String
    let year: UInt32
    let totalFen: Int64
    let shares: [Purse: Int64]
    /// The clearings of its hospital's year that were approved before it came.
    var clearingsBefore = 0

    var place: String { String(name.prefix(6)) }
    var fundsFen: Int64 { self[.pooled] + self[.otherFunds] }

    subscript(purse: Purse) -> Int64 { shares[purse] ?? 0 }
  }

  enum Purse: CaseIterable { case pooled, otherFunds, account }

  /// By `CODE:NUMBER`.
  var invoices: [String: Invoice] = [:]
  /// The invoices that have a red one.
  private(set) var reversed: Set<String> = []
  var settlements: [Settlement] = []
  /// The settlements that their invoices contradict.
  var unfounded: Set<String> = []
  /// By person: the least and the most that the policy gives for a treatment.
  var benefits: [String: ClosedRange<Int64>] = [:]
  /// By hospital with case tables: the money that it should have, as the story calculates it.
  var dues: [String: [Purse: Int64]] = [:]
  /// By person or institution: the accounts that it has named, beside its usual ones.
  var accounts: [String: Set<String>] = [:]

  static func treatment(of person: String, number: String) -> String {
    "visit \(Int(number.filter(\.isNumber).suffix(9)).map(String.init) ?? number) of \(person)"
  }

  mutating func add(invoice file: String) {
    func text(_ tags: String...) -> String { tags.compactMap(file.element).first ?? "" }
    let (key, person) = (
      "\(text("EInvoiceCode")):\(text("EInvoiceNumber"))", text("PayerPartyCode")
    )
    guard text("TotalAmount").fen >= 0 else {
      reversed.insert("\(text("RelatedInvoiceCode")):\(text("RelatedInvoiceNumber"))")
      return
    }
    let number = text("BusinessNumber", "BizCode")
    invoices[key] = Invoice(
      person: person, treatment: number.isEmpty ? key : Self.treatment(of: person, number: number),
      totalFen: text("TotalAmount").fen, careDay: text("OutHospitalDate", "MedicalDate"),
      statedFen: text("FundPayAmount").fen + text("OtherPayAmount").fen)
  }

  /// - Parameter person: Empty if no paper names the patient.
  func isAccount(_ line: Bureau.BankLine, ofPerson person: String) -> Bool {
    accounts[person]?.contains(line.account) == true
      || line.name == Visit.patientName
        && (line.account == Bill.account
          || line.account.hasPrefix(Visit.accountStart + person.dropLast().suffix(3)))
  }

  func isAccount(_ line: Bureau.BankLine, ofInstitution code: String) -> Bool {
    accounts[code]?.contains(line.account) == true
      || line.name == Visit.hospitalName && line.account == Visit.account(ofInstitution: code)
  }
}

extension StoryPapers.Settlement {
  /// Reads a settlement list (4101), or a reply (2304) with the two values that it lacks.
  init(_ file: String, named name: String, on chain: String, hospital: String?, home: String?)
    throws
  {
    let message = try JSONSerialization.jsonObject(with: Data(file.utf8)) as? [String: Any] ?? [:]
    let body = (message["input"] ?? message["output"]) as? [String: Any] ?? [:]
    let fields = message.merging(body["setlinfo"] as? [String: Any] ?? [:]) { $1 }
    func text(_ key: String) -> String? { fields[key] as? String }
    var shares: [StoryPapers.Purse: Int64] = [.account: text("acct_pay")?.fen ?? 0]
    for fund in (body["payinfo"] ?? body["setldetail"]) as? [[String: String]] ?? [] {
      let isPooled = ["310100", "390100"].contains(fund["fund_pay_type"])
      shares[isPooled ? .pooled : .otherFunds, default: 0] += fund["fund_payamt"]?.fen ?? 0
    }
    let items = (body["iteminfo"] as? [[String: String]] ?? []).compactMap { $0["amt"]?.fen }
    self.init(
      name: name, chain: chain,
      treatment: StoryPapers.treatment(of: text("certno") ?? "", number: text("mdtrt_id") ?? ""),
      hospital: text("fixmedins_code") ?? hospital ?? "",
      home: "\((text("insuplc") ?? home ?? name).prefix(2))0000",
      year: UInt32((text("setl_time") ?? text("setl_end_date") ?? "").prefix(4)) ?? 0,
      totalFen: text("medfee_sumamt")?.fen ?? items.reduce(0, +), shares: shares)
  }
}

extension String {
  /// The text of the first XML element of a name.
  func element(_ name: String) -> String? {
    range(of: "<\(name)>", options: .literal).map {
      String(self[$0.upperBound...].prefix { $0 != "<" })
    }
  }

  fileprivate var fen: Int64 { Int64(((Double(self) ?? 0) * 100).rounded()) }
}
