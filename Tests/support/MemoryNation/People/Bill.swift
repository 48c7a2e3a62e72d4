import BuiltinContracts
import Documents
import Foundation
import LedgerModel

@testable import ChainWorkflows

/// One invoice with any amounts, and its settlement if funds or an account paid at the hospital.
struct Bill {
  typealias Line = (code: String, quantity: String, yuan: String)

  /// Of any patient.
  static let account = "9900000000000201"

  var code = "46060125"
  var number: Int
  var person: String
  var totalFen: Int64
  var day: UInt32 = 20_250_910
  var care = "住院"
  var insurance = "310"
  var home = "460100"
  var hospital = "H46010000012"
  /// By national code.
  var funds: [String: Int64] = [:]
  var accountFen: Int64 = 0
  var issued: UInt32?
  /// If it is before the day of its settlement.
  var discharged: UInt32?
  var admitted: UInt32?
  /// 个人自费, as its invoice states it.
  var selfFundedFen: Int64?
  var lines: [Line]?
  /// The number of the first invoice of its visit.
  var visit: Int?
  /// Further or other fields of its settlement's reply.
  var reply: [String: String] = [:]
  /// Texts of its invoice's file, and their replacements.
  var edits: [String: String] = [:]

  init(_ number: Int, of person: String, fen: Int64, change: (inout Bill) -> Void = { _ in }) {
    (self.number, self.person, totalFen) = (number, person, fen)
    change(&self)
  }

  var key: String { "\(code):\(6_000_000_000 + number)" }
  var settlement: String { isSettled ? "460000:S\(visit ?? number)" : "" }
  var isSettled: Bool { !funds.isEmpty || accountFen > 0 }
  var cashFen: Int64 { totalFen - fundsFen - accountFen }
  private var fundsFen: Int64 { funds.values.reduce(0, +) }
  private var pooledFen: Int64 { funds[insurance + "100"] ?? 0 }

  var file: String { edits.reduce(file(reversing: nil)) { $0.replacing($1.key, with: $1.value) } }

  var redFile: String {
    var red = Bill(number + 500_000, of: person, fen: -totalFen)
    (red.day, red.hospital, red.visit, red.issued) = (day, hospital, visit ?? number, issued)
    return red.file(reversing: self)
  }

  /// The reply to the hospital's settlement (2304), in its envelope.
  func settlementFile() throws -> String {
    let fields = [
      "cvlserv_pay": "320100", "hifob_pay": "330100", "hifmi_pay": "390200", "maf_pay": "610100",
    ]
    let info = [
      "setl_id": "S\(visit ?? number)", "mdtrt_id": "M\(visit ?? number)",
      "psn_name": Visit.patientName,
      "psn_cert_type": "01", "certno": person, "insutype": insurance,
      "setl_time": "\(day.dayWords) 09:00:00", "med_type": care == "住院" ? "21" : "11",
      "medfee_sumamt": yuan(totalFen), "inscp_scp_amt": yuan(totalFen), "hifp_pay": yuan(pooledFen),
      "fund_pay_sumamt": yuan(fundsFen), "psn_part_amt": yuan(totalFen - fundsFen),
      "acct_pay": yuan(accountFen), "psn_cash_pay": yuan(cashFen),
    ].merging(fields.mapValues { yuan(funds[$0] ?? 0) }) { $1 }.merging(self.reply) { $1 }
    let detail = funds.sorted(by: <).map { ["fund_pay_type": $0, "fund_payamt": yuan($1)] }
    let reply: [String: Any] = ["infcode": 0, "output": ["setlinfo": info, "setldetail": detail]]
    return String(
      decoding: try JSONSerialization.data(withJSONObject: reply, options: .sortedKeys),
      as: UTF8.self)
  }

  /// As two handlers would type it.
  var paperTable: [UInt8] {
    let row = [
      key.replacing(":", with: ","), day.dayWords, day.dayWords, care, hospital, "示例医院", person,
      Visit.patientName, yuan(totalFen), "0",
    ]
    return Array(
      ("票据代码,票据号码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付\n" + row.joined(separator: ",")).utf8)
  }

  private func file(reversing blue: Bill?) -> String {
    func tags(_ pairs: KeyValuePairs<String, Any?>) -> String {
      pairs.compactMap { name, value in value.map { "<\(name)>\($0)</\(name)>" } }.joined()
    }
    let further = tags([
      "BusinessNumber": "V\(visit ?? number)", "MedicalType": care,
      care == "住院" ? "OutHospitalDate" : "MedicalDate": discharged ?? day,
      "InHospitalDate": admitted, "SelfpaymentCost": selfFundedFen.map(yuan),
      "SettlementID": isSettled ? "S\(visit ?? number)" : nil,
      "SettlementDate": isSettled ? day : nil,
      "FundPayAmount": yuan(pooledFen), "AccountPayAmount": yuan(accountFen),
      "OwnPayAmount": yuan(cashFen), "OtherPayAmount": yuan(fundsFen - pooledFen),
      "RelatedInvoiceCode": blue.map { _ in "46060125" },
      "RelatedInvoiceNumber": blue?.key.suffix(10),
    ])
    let main = tags([
      "EInvoiceName": "医疗\(care)收费票据(电子)", "EInvoiceCode": code,
      "EInvoiceNumber": key.suffix(10),
      "RandomNumber": "a1b2c3", "SupervisorAreaCode": "460000", "TotalAmount": yuan(totalFen),
      "IssueDate": issued ?? day,
      "InvoicingParty": tags(["InvoicingPartyCode": hospital, "InvoicingPartyName": "示例医院"]),
      "PayerParty": tags([
        "PayerPartyType": 1, "PayerPartyCode": person, "PayerPartyName": Visit.patientName,
      ]),
      "MainExt": further,
    ])
    let details = (lines ?? [("A1", totalFen > 0 ? "1" : "-1", yuan(totalFen))]).map { line in
      let item = tags([
        "AuxItemRelatedCode": "01", "AuxItemRelatedName": "西药费", "AuxItemCode": line.code,
        "AuxItemName": "示例\(line.code)", "AuxItemQuantity": line.quantity,
        "AuxItemAmount": line.yuan,
      ])
      return tags(["AuxItem": item])
    }
    let item = tags([
      "Item": tags(["ItemCode": "01", "ItemName": "西药费", "ItemAmount": yuan(totalFen)])
    ])
    let data = tags(["Main": main, "Details": item, "AuxDetails": details.joined()])
    return #"<?xml version="1.0" encoding="UTF-8"?>"#
      + tags(["EInvoice": tags(["EInvoiceData": data])])
  }

  private func yuan(_ fen: Int64) -> String { "\(Fen(rawValue: fen))" }
}
