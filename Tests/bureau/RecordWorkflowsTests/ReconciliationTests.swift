import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Each settlement has 1,000 yuan: 500 of the pooled fund, 100 of another, 300 in cash, and 100
/// that the hospital bears.
@Suite(.enabled(if: TestRules.isNewest))
final class ReconciliationTests {
  private static let institution = "H46010000034"
  private let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  private func write(_ text: String) throws -> URL {
    let file = folder.appending(path: "\(UUID())")
    try Data(text.utf8).write(to: file)
    return file
  }

  private func reply(_ number: String, day: Int = 7, sign: String = "", more: String = "") -> String
  {
    """
    {"infcode": 0, "mdtrtarea_admvs": "460000", "insuplc_admdvs": "460000", "fixmedins_code":
    "\(Self.institution)", "fixmedins_name": "医院", "output": {"setlinfo": {"setl_id": "\(number)",
    "mdtrt_id": "M1", "certno": "460106201101199865", "insutype": "310", \(more)
    "setl_time": "2025-07-0\(day) 09:30:00", "medfee_sumamt": \(sign)1000, "acct_pay": 0,
    "fund_pay_sumamt": \(sign)600, "hifp_pay": \(sign)500, "psn_cash_pay": \(sign)300,
    "hosp_part_amt": \(sign)100}}}
    """
  }

  private func chain(_ replies: [String], refunded: String? = nil, rules: UInt64 = 2) async throws
    -> MemoryChain
  {
    let chain = try MemoryChain(rules: rules)
    for reply in replies { try await chain.record(Settlements.self, in: write(reply), count: 1) }
    if let refunded {
      try await chain.step("refund", Settlements.asset("460000:\(refunded)"), as: "insurance")
    }
    return chain
  }

  private func sums(count: Int, total: Int, fund: Int) -> String {
    """
    {"infno": "3201", "input": {"data": {"insutype": "310", "stmt_begndate": "2025-07-07",
    "stmt_enddate": "2025-07-07", "medfee_sumamt": \(total), "fund_pay_sumamt": \(fund),
    "acct_pay": 0, "fixmedins_setl_cnt": \(count)}}}
    """
  }

  private func line(_ number: String, sign: String = "", fund: Int = 600) -> String {
    "\(number)\tM1\tP1\t\(sign)1000.00\t\(sign)\(fund).00\t0.00\t1\n"
  }

  private func reconcile(_ files: [String], on chain: MemoryChain, as member: String = "insurance")
    async throws -> (report: ReconciliationReport, differences: [String])
  {
    let report = try await chain.ledger.reconcile(
      FileList(files.map { try write($0).path }), of: Self.institution, reader: chain[member])
    return (report, (report.differing + report.settlements).map { "\($0.name) \($0.ledger)" })
  }

  @Test("What the hospital bears is no payment of the funds", arguments: TestRules.all)
  func shares(rules: UInt64) async throws {
    let chain = try await chain([reply("S1")], rules: rules)
    let right = try await reconcile(
      [sums(count: 1, total: 1_000, fund: 600), line("S1")], on: chain)
    #expect(right.differences == [] && right.report.sumCounts == ComparisonCounts(agree: 4))

    let files = [sums(count: 1, total: 1_000, fund: 700), line("S1", fund: 700)]
    let wrong = try await reconcile(files, on: chain)
    #expect(wrong.differences == ["基金支付总额 600.00", "S1 600.00"])
    #expect(wrong.report.settlements.first?.figure == "基金支付总额")
  }

  @Test("A member who cannot open a settlement compares the funds' sum with its bounds")
  func bounds() async throws {
    let chain = try await chain([reply("S1")])
    let height = chain.height
    let inside = try await reconcile(
      [sums(count: 1, total: 1_000, fund: 700)], on: chain, as: "bank")
    #expect(inside.report.sumCounts == ComparisonCounts(agree: 3, notCompared: 1))
    #expect(inside.report.unopened == ["460000:S1"] && chain.height == height)
    for fund in [499, 701] {
      let files = [sums(count: 1, total: 1_000, fund: fund)]
      #expect(try await reconcile(files, on: chain, as: "bank").differences.count == 1)
    }
  }

  @Test(
    "A reversal cancels the settlement that has ended, under its own number or the same",
    arguments: [("S1", "R1"), ("S3", "R1"), ("S1", "S1")])
  func sameDay(refunded: String, reversal: String) async throws {
    let chain = try await chain([reply("S1"), reply("S3")], refunded: refunded)
    let lines = line(reversal, sign: "-") + line("S1") + line("S3")
    let found = try await reconcile([sums(count: 3, total: 1_000, fund: 600), lines], on: chain)
    #expect(found.differences == [])
  }

  @Test("A refund that the ledger lacks is named by its settlement")
  func notRefunded() async throws {
    let chain = try await chain([reply("S1")])
    let files = [sums(count: 2, total: 0, fund: 0), line("S1") + line("R1", sign: "-")]
    #expect(try await reconcile(files, on: chain).report.settlements.map(\.name) == ["S1"])
  }

  @Test("The reversal of an earlier day's settlement agrees once a file names that settlement")
  func earlierDay() async throws {
    let chain = try await chain([reply("S1", day: 6)], refunded: "S1")
    let day = sums(count: 1, total: -1_000, fund: -600)
    let lines = line("R1", sign: "-")
    #expect(try await reconcile([day, lines], on: chain).differences.contains("R1 -"))
    let answer = reply("R1", sign: "-", more: #""init_setl_id": "S1","#)
    let column = """
      setl_id,init_setl_id,medfee_sumamt,fund_pay_sumamt,acct_pay
      R1,S1,-1000,-600,0
      """
    for files in [[lines, answer], [column], [line("S1", sign: "-")]] {
      let found = try await reconcile([day] + files, on: chain)
      #expect(found.differences == [] && found.report.reversedEarlier == ["460000:S1"])
    }
  }

  @Test("Of two files with other sums none is chosen")
  func twoSums() async throws {
    let chain = try await chain([])
    let files = [0, 1].map { sums(count: 0, total: $0, fund: 0) }
    #expect(
      try await objection { _ = try await reconcile(files, on: chain) }.contains("other sums"))
  }

  @Test("The import names the settlement to refund, and the share that a file leaves open")
  func refusals() throws {
    func reason(_ text: String) throws -> String {
      let content = try FileReader().read(ByteSource(Array(text.utf8))).content
      guard case .settlement(let settlement) = content else { return "another kind" }
      do { _ = try Settlements.Reading().record(settlement) } catch { return "\(error.reason)" }
      return "recorded"
    }
    let named = reply("R1", sign: "-", more: #""init_setl_id": "S1","#)
    #expect(try reason(named).contains("settlement refund 460000:S1"))
    #expect(try reason(reply("R1", sign: "-")).contains("treatment M1"))
    #expect(try reason(reply("S1", more: #""refd_setl_flag": "1","#)) == "recorded")
    #expect(try reason(reply("S1").replacing("hifp_pay", with: "x")).contains("统筹基金支付"))
  }
}
