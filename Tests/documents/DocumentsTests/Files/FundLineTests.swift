import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("A province's codes and spellings")
struct FundLineTests {
  private static let inSum: String = #""fund_pay_sumamt": 70"#

  @Test(
    "Sums decide a line's fund, and then words; nothing else does",
    arguments: [
      ("99999737", "职工大病补助基金", inSum, .serious), ("999997", "其他基金", inSum, .other),
      ("999997", "", inSum, .other), ("999997", "补充", inSum, nil), ("999996", "", inSum, nil),
      ("640100", "政府兜底", inSum, nil), ("990001", "大病救助", inSum, nil),
      ("990001", "健康账户", inSum, nil), ("310300", "公务员补助", inSum, .civil),
      ("610101", "大病救助", inSum, .aid), ("990001", "", inSum + #", "hifob_pay": 10"#, .large),
      ("990001", "医疗救助金", inSum + #", "hifob_pay": 10, "maf_pay": 0"#, .large),
      ("999997", "其他基金", #""fund_pay_sumamt": 60"#, .institution),
      ("880001", "", #""fund_pay_sumamt": 60"#, .institution),
    ] as [(String, String, String, Fund?)])
  func line(code: String, name: String, fields: String, payer: Fund?) throws {
    let reply = """
      {"output": {"setlinfo": {"setl_id": "S2", "medfee_sumamt": 100, "hifp_pay": 60, "acct_pay": 0,
      "psn_cash_pay": 30, \(fields)}, "setldetail": [{"fund_pay_type": "310100", "fund_payamt": 60},
      {"fund_pay_type": "\(code)", "fund_pay_type_name": "\(name)", "fund_payamt": 10}]}}
      """
    let content = try FileReader().read(ByteSource(Array(reply.utf8))).content
    let read: Settlement? = if case .settlement(let found) = content { found } else { nil }
    let paid = read?.furtherShares?.mapValues(\.rawValue).filter { $0.value != 0 }
    #expect(paid == (payer == .institution ? [:] : [payer ?? .other: 1_000]))
    let isOpen = payer == nil || payer == .other && name.isEmpty
    #expect(read?.openLines.map(\.fund) == (isOpen ? [code] : []))
    #expect(read?.funds.last?.payer == payer)
  }

  @Test(
    "A day of discharge is read like any date, or is unread",
    arguments: [
      ("2024/12/5", 20_241_205, false), ("2024年12月5日", 20_241_205, false),
      ("2024/1/2 10:30:00", 20_240_102, false), ("05/12/2024", nil, true),
      ("20240230", nil, true), ("不详", nil, true), ("-", nil, false), ("null", nil, false),
      ("1900-01-01 00:00:00", nil, false), ("9999-12-31", nil, false), ("20281205", nil, true),
    ] as [(String, UInt32?, Bool)])
  func discharge(text: String, day: UInt32?, isUnread: Bool) throws {
    let file = Checkout.fixtures.appending(path: "invoices/0005-blue-46060125-3361672518.xml")
    let invoice = try String(contentsOf: file, encoding: .utf8)
      .replacing("</MainExt>", with: "<OutHospitalDate>\(text)</OutHospitalDate></MainExt>")
    let visit = InvoiceVisit(of: Array(invoice.utf8))
    #expect(visit.discharged == day)
    #expect(visit.unreadDay == (isUnread ? text : nil))
  }
}
