import BuiltinContracts
import ChainWorkflows
import Documents
import Foundation
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing
import Wording

@testable import BureauStories
@testable import MemoryNation

/// The sample invoice is of the province, and states its settlement's number and 161.09 yuan.
@Suite struct PairTests {
  private static let number = "4600202509065721519345"
  private static let institution = "H46010000012"
  private static let versions: [UInt64] = TestRules.all

  /// A city's settlement, which names no invoice unless one is given.
  private func settle(
    _ number: String = number, pooled: Int = 16_109, invoice: String = "", on chain: MemoryChain
  ) async throws {
    let line = """
      {"name": "460100:\(number)", "person": "\(MemoryChain.patient)", "facts": {"carePlace": \
      "460100", "enrolmentPlace": "460100", "date": 20250915, "institution": \
      "\(Self.institution)", "institutionName": "海南省人民医院", "insurance": "390", \
      "totalFen": 29290, "pooledFen": \(pooled), "cashFen": \(29_290 - pooled), \
      "invoice": "\(invoice)"}}
      """
    try await chain.record(Settlements.self, [line])
  }

  private func check(_ chain: MemoryChain, records: Bool = true) async throws -> MoneyCheck {
    let first = try #require(CalendarDate(number: 20_250_901))
    var check = MoneyCheck(chain.ledger, insurance: "390", month: first, readsRecords: records)
    try await check.check(institution: Self.institution, today: first)
    return check
  }

  private func claimable(_ chain: MemoryChain) async throws -> Int64 {
    let (plan, fen) = try await chain["insurance"].claimMonth(
      "460000:M", institution: Self.institution, insurance: "390", period: 202_509, updates: false)
    #expect(try await chain["insurance"].rehearse(plan) == nil)
    return fen
  }

  @Test(
    "A check names the pair that differs, and the settlement without one",
    .enabled(if: TestRules.isNewest), arguments: versions)
  func differing(rules: UInt64) async throws {
    let chain = try MemoryChain(rules: rules)
    try await chain.recordInvoice()
    try await settle(pooled: 15_000, on: chain)
    try await settle("S2", on: chain)

    let found = try await check(chain)

    #expect(found.pairs == ComparisonCounts(agree: 0, differ: 1, notCompared: 1))
    #expect(Set(found.differences.map(\.record)) == ["invoice/46060225:7766385917"])
    #expect(found.findings.contains { $0.notCompared && $0.record == "settlement/460100:S2" })
    #expect(!found.findings.contains { $0.verdict == .agree && $0.record.hasPrefix("invoice") })
    let quick = try await check(chain, records: false).pairs
    let held = rules == 1 ? 0 : 1
    #expect(quick == ComparisonCounts(agree: 0, differ: held, notCompared: 2 - held))
    #expect(try await claimable(chain) == (rules == 1 ? 31_109 : 16_109))
  }

  @Test(
    "A check counts an agreeing pair, and names a second settlement",
    .enabled(if: TestRules.isNewest), arguments: versions)
  func second(rules: UInt64) async throws {
    let chain = try MemoryChain(rules: rules)
    try await settle(on: chain)
    try await chain.recordInvoice()
    #expect(try await check(chain).pairs == ComparisonCounts(agree: 1))
    #expect(try await check(chain).differences.isEmpty)

    try await settle("S2", invoice: MemoryChain.invoiceAsset.key, on: chain)

    #expect(try await check(chain).pairs == ComparisonCounts(agree: 1, differ: 1))
  }

  @Test(
    "A pair that two members accept counts in its month, and the check says why",
    .enabled(if: TestRules.reach(2)))
  func accepted() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    try await chain.recordInvoice()
    try await settle(pooled: 15_000, on: chain)
    let (settler, reviewer, name) = (chain["insurance"], chain["review-1"], "460100:\(Self.number)")

    try await settler.submit(
      settler.decide(.accept, settlement: name, invoice: nil, .of("insurance")))
    let other = try await refusal {
      try await reviewer.submit(
        reviewer.confirm(.release, settlement: name, invoice: nil, .of("review-1")))
    }
    #expect(other == "settlement.not_proposed")
    try await reviewer.submit(
      reviewer.confirm(.accept, settlement: name, invoice: nil, .of("review-1")))

    #expect(try await claimable(chain) == 15_000)
    #expect(try await check(chain).findings.contains { "\($0.words)".contains("accepted") })
    #expect(try await check(chain).differences.isEmpty)
  }

  @Test("A monthly claim compares again what was held back", .enabled(if: TestRules.reach(2)))
  func again() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    try await settle("S0", invoice: MemoryChain.invoiceAsset.key, on: chain)
    try await chain.recordInvoice()
    try await settle(on: chain)
    #expect(try await check(chain).pairs == ComparisonCounts(differ: 2))

    try await chain.step("void", Settlements.asset("460100:S0"), as: "insurance")

    #expect(try await claimable(chain) == 16_109)
    #expect(try await check(chain).pairs == ComparisonCounts(agree: 1))
  }

  @Test("A reconciliation names the sums and settlements that the files do not state")
  func reconciliation() async throws {
    let chain = try MemoryChain()
    try await settle(on: chain)
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).json")
    defer { try? FileManager.default.removeItem(at: file) }
    let sums = """
      {"infno": "3201", "input": {"data": {"insutype": "390", "stmt_begndate": "2025-09-15", \
      "stmt_enddate": "2025-09-15", "medfee_sumamt": "292.90", "fund_pay_sumamt": "161.00", \
      "fixmedins_setl_cnt": 1}}}
      """
    try Data(sums.utf8).write(to: file)

    let report = try await chain.ledger.reconcile(FileList([file.path]), of: Self.institution)

    #expect(report.sumCounts == ComparisonCounts(agree: 2, differ: 1, notCompared: 1))
    #expect(report.unstated == ["个人账户支付"])
    #expect(report.notCompared == ["460100:\(Self.number)"])
  }

  @Test("Only an identity number with a wrong check digit gets a note")
  func checkDigit() {
    #expect("460107202101105066".checkDigitNote != nil)
    for right in [MemoryChain.patient, "46010620051112524x", "E12345678", ""] {
      #expect(right.checkDigitNote == nil, "\(right)")
    }
  }
}
