import BuiltinContracts
import ChainWorkflows
import Foundation
import LedgerClient
import RecordWorkflows
import TestSupport
import Testing

@testable import BureauStories
@testable import MemoryNation

@Suite(.enabled(if: TestRules.reach(2))) struct LaterListTests {
  @Test("A list without amounts is added once to its institution's settlement")
  func added() async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let amounts =
      #", "insutype": "310", "medfee_sumamt": 10, "hifp_pay": 6, "acct_pay": 0, "psn_cash_pay": 4"#
    for (file, call, hospital, more) in [
      ("1", "4101A", "H1", ""), ("2", "2304", "H1", amounts), ("3", "4101A", "H2", ""),
    ] {
      let text = """
        {"infno": "\(call)", "mdtrtarea_admvs": "460100", "insuplc_admdvs": "460100",
         "fixmedins_code": "\(hospital)", "fixmedins_name": "示例医院",
         "input": {"setlinfo": {"setl_id": "S1", "setl_end_date": "2025-09-10"\(more)}}}
        """
      try Data(text.utf8).write(to: folder.appending(path: "\(file).json"))
    }
    let chain = try MemoryChain()
    for count in [2, 0] { try await chain.record(Settlements.self, in: folder, count: count) }
    let state = try await chain.ledger.existing(
      SettlementState.self, Settlements.asset("460100:S1"))
    #expect(state.head.contents.count == 2)
  }
}
