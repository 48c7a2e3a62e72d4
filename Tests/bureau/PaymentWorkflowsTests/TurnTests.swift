import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import LedgerStore
import NetworkLayout
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged, .enabled(if: TestRules.reach(4))) struct TurnTests {
  private static let members = ["review-1", "review-2", "review-3", "treasurer", "bank"]

  @Test("A batch is due for those whose step the ledger takes, and for nobody who has had a turn")
  func batch() async throws {
    let nation = try await Nation()
    let bureau = Bureau(nation["hainan"])
    let visit = Visit(1, isSettled: true)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    try await nation.settle(visit)
    let batch = try await Funds.asset(bureau.pick([bureau.approveMonth(of: visit)]))
    try await nation.settle()
    let turns = [
      ["review-1": "review", "review-2": "review", "review-3": "review"],
      ["review-2": "recheck", "review-3": "recheck"], ["review-3": "approve"],
      ["treasurer": "order"], ["bank": "report"],
    ]
    for expected in turns {
      var due: [String: String] = [:]
      for member in Self.members {
        due[member] = try await turn(of: batch, for: member, Bureau.staff(member), bureau).due
      }
      #expect(due == expected)
      if expected["review-3"] == "approve" {
        // One person in two positions still has one turn.
        let twice = try await turn(of: batch, for: "review-3", Bureau.staff("review-1"), bureau)
        #expect(twice.due == nil)
      }
      #expect(try await bureau.carryOn())
    }
    while try await bureau.carryOn() {}
  }

  private func turn(of record: AssetID, for position: String, _ person: String, _ bureau: Bureau)
    async throws -> Turn
  {
    let chain = bureau.chain
    let member = try await chain[position].member()
    let viewer = try await Viewer(
      person, roles: member.roles, at: member, chain.ledger.standing(),
      timeMs: chain[position].clock.nowMs())
    let value = try #require(try chain.stored.asset(record)?.value)
    return Turn(of: record, value, after: [], for: viewer)
  }
}
