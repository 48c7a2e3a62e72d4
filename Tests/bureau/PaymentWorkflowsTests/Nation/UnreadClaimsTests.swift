import BuiltinContracts
import LedgerClient
import NetworkLayout
import Testing

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows

@Suite(.judged) struct UnreadClaimsTests {
  @Test("A treasurer who may not read a batch's months orders nothing, and a colleague does")
  func order() async throws {
    let nation = try await Nation { manifest in
      let members = manifest.chains[0].participants?.members ?? []
      for (index, member) in members.enumerated() where member.id == "treasurer-2" {
        manifest.chains[0].participants?.members[index].indexKey = false
      }
    }
    let bureau = Bureau(nation["hainan"])
    let bill = Bill(1, of: Visit(1).person, fen: 100_000) {
      $0.funds = ["310100": 50_000]
      $0.hospital = Visit(1).hospital
    }
    try await nation.record(bill)
    let batch = try await bureau.pick([bureau.approveMonth(of: Visit(1), 202_509)])
    try await nation.settle()
    for _ in 1...3 { _ = try await bureau.carryOn() }
    let objection = await #expect(throws: Objection.self) {
      _ = try await bureau.chain["treasurer-2"].order(batch: batch, .of("treasurer-2"))
    }
    #expect(objection?.cause == "fund.unread_claims")
    while try await bureau.carryOn() {}
    #expect(bureau.lines.map(\.fen) == [50_000])
  }
}
