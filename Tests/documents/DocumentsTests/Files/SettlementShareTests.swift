import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("Who paid a settlement, and what it reverses")
struct SettlementShareTests {
  private func settlement(_ file: [UInt8]) throws -> Settlement {
    let content = try FileReader().read(ByteSource(file)).content
    let found: Settlement? = if case .settlement(let found) = content { found } else { nil }
    return try #require(found)
  }

  /// A reply with a total of 100 yuan.
  private func reply(_ fields: String, _ funds: KeyValuePairs<String, Int> = [:]) -> [UInt8] {
    let lines = funds.map { #"{"fund_pay_type": "\#($0)", "fund_payamt": \#($1)}"# }
    return Array(
      """
      {"output": {"setlinfo": {"setl_id": "S2", "medfee_sumamt": 100, \(fields)},
      "setldetail": [\(lines.joined(separator: ", "))]}}
      """.utf8)
  }

  private static let parts = #""fund_pay_sumamt": 60, "acct_pay": 5, "psn_cash_pay": 25"#

  @Test(
    "The institution's share and the account are no funds",
    arguments: [
      ("hospital-share", [10_000, 7_000, 200, 2_500, 300]),
      ("reversal-hospital-share", [-3_000, -2_000, 0, -960, -40]),
    ])
  func files(name: String, yuan: [Int64]) throws {
    let file = Checkout.fixtures.appending(path: "replies/settlement-\(name).json")
    let shares = try settlement(Array(Data(contentsOf: file))).shares
    let found = [shares.total, shares.fund, shares.account, shares.cash, shares.institution]
    #expect(found.map { $0?.rawValue } == yuan.map { $0 * 100 })
  }

  @Test("The institution's share counts once, wherever it stands")
  func once() throws {
    let files = [
      reply(Self.parts, ["310100": 60, "999996": 10]),
      reply(Self.parts + #", "hosp_part_amt": 10, "ownpay_hosp_part": 10"#),
      reply(Self.parts + #", "hosp_part_amt": 6, "ownpay_hosp_part": 4"#),
      reply(Self.parts + #", "ownpay_hosp_part": 10"#, ["310100": 60, "999997": 10]),
      reply(Self.parts + #", "hosp_part_amt": 10"#, ["310100": 60, "990001": 10, "990002": 5]),
    ]
    for file in files {
      let shares = try settlement(file).shares
      #expect(shares.institution?.rawValue == 1_000 && shares.fund?.rawValue == 6_000)
    }
  }

  @Test("Wallet and family account may each stand inside the account or beside it")
  func wallet() throws {
    for more in [
      #""wltpay_amt": 10, "acct_mulaid_pay": 3"#, #""wltpay_amt": 7, "acct_mulaid_pay": 3"#,
    ] {
      #expect(FileReader().fault(of: reply("\(Self.parts), \(more)")) == nil)
    }
  }

  @Test("Amounts that no stated share explains are refused")
  func unexplained() {
    let files = [
      reply(Self.parts), reply(Self.parts, ["310100": 60, "999996": 9]),
      reply(Self.parts + #", "hosp_part_amt": 10"#, ["310100": 60, "990001": 9]),
      reply(Self.parts + #", "hosp_part_amt": 10"#, ["310100": 60, "610100": 10]),
    ]
    for file in files { #expect(FileReader().fault(of: file)?.code == "document.amounts_differ") }
  }

  @Test("A share that is left out is zero only if the others show that")
  func unstated() throws {
    let funds = #""fund_pay_sumamt": 60, "psn_cash_pay": 40"#
    #expect(try settlement(reply(funds)).unstatedShare == "统筹基金支付")
    #expect(try settlement(reply(funds, ["310101": 60])).pooledFund?.rawValue == 6_000)
    #expect(try settlement(reply(funds, ["330100": 60])).pooledFund == .zero)
    #expect(try settlement(reply(funds, ["330100": 60])).unstatedShare == nil)
    #expect(try settlement(reply(#""psn_cash_pay": 100"#)).unstatedShare == nil)
    #expect(try settlement(reply(#""hifp_pay": 60"#)).unstatedShare == "个人现金支付")
    let account = #""hifp_pay": 60, "psn_cash_pay": 30"#
    #expect(try settlement(reply(account)).unstatedShare == "个人账户支出")
  }

  @Test("The flag alone makes no reversal")
  func flag() throws {
    #expect(try !settlement(reply(#""refd_setl_flag": "1""#)).reverses)
    let named = try settlement(reply(#""refd_setl_flag": "1", "init_setl_id": "S1""#))
    #expect(named.reverses && named.reversed == "S1")
    #expect(try settlement(Array(#"{"setl_id": "S2", "medfee_sumamt": -1}"#.utf8)).reverses)
  }

  @Test("A reversal with its own number is left out with its settlement of another insurance")
  func otherInsurance() throws {
    let files = [
      #"{"setl_id": "S1", "insutype": "390", "medfee_sumamt": 100}"#,
      #"{"insutype": "310", "stmt_begndate": "2025-07-07", "medfee_sumamt": 50}"#,
      "S1\tM1\tP1\t100\t60\t0\t1\nS2\tM1\tP1\t-100\t-60\t0\t1\nS3\tM3\tP3\t50\t0\t0\t0\n",
    ]
    var comparison = FileComparison()
    for file in files {
      comparison.add(file, try FileReader().read(ByteSource(Array(file.utf8))).content)
    }
    try comparison.finish()
    #expect(comparison.reconciliations.map(\.leftOut) == [["S1", "S2"]])
    #expect(comparison.reconciliations.map(\.agrees) == [true])
  }
}
