import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import MemoryNation
@testable import Workflows

/// After a payment only the difference moves.
@Suite struct CorrectionTests {
  @Test("A corrected policy makes up or takes back the difference, once", arguments: [85, 70])
  func policy(percent: Int64) async throws {
    let province = try await Province()
    let bill = try await province.bill(1_000_000)
    let name = try await province.pay(bill)
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,0,,,\(percent)%"])
    #expect(try await province.settleDifference(of: name) == (percent - 80) * 10_000)
    #expect(try await province.correct(name).correction == nil)
    #expect(try await province.year().visits.map(\.pooledFen) == [percent * 10_000])
    #expect(try province.postedFen(bill) == percent * 10_000)
  }

  @Test("A late settlement is a to-do for the claim that now exceeds the cap")
  func lateSettlement() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,10000,80%"])
    let name = try await province.pay(province.bill(1_000_000))
    try await province.bill(500_000) { ($0.day, $0.funds) = (20_250_310, ["310100": 400_000]) }
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == ["claim.differs"])
    #expect(try await province.settleDifference(of: name) == -200_000)
    #expect(province.nation.causes(of: name, at: "hainan/insurance") == [])
    #expect(try await province.year().limits.map(\.usedFen) == [1_000_000])
  }

  @Test(
    "A reissued invoice takes the visit's place",
    arguments: [1_000_000, 1_100_000, 900_000] as [Int64])
  func reissue(fen: Int64) async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,,80%"])
    let old = try await province.bill(1_000_000)
    let name = try await province.pay(old)
    try await province.nation.record(invoice: old.redFile)
    let new = try await province.bill(fen) { ($0.visit, $0.issued) = (old.number, 20_251_001) }
    try await province.settleDifference(of: name, invoice: new.key)
    try await province.settleDifference(of: name)
    let due = (fen - 100_000) * 8 / 10
    #expect(try await province.year().visits.map(\.pooledFen).sum == due)
    let claims = try province.nation["hainan"].records(ClaimState.self, Claims.name)
    #expect(claims.map(\.state.grantedFen).sum == due)
    #expect(try await province.handler.debts().isEmpty)
  }

  @Test("A further invoice of one stay has no second deductible")
  func furtherInvoice() async throws {
    let province = try await Province(["统筹,310,,,,,每次,1000,,,80%"])
    let first = try await province.bill(1_000_000)
    let name = try await province.pay(first)
    let second = try await province.bill(200_000) { $0.visit = first.number }
    #expect(await code { try await province.grant(second) } == "claim.same_visit")
    try await province.bureau.step("withdraw", Claims.asset("460000:C2"), as: "insurance")
    #expect(try await province.settleDifference(of: name, invoice: second.key) == 160_000)
  }

  @Test("A recovery that a person decided is not paid back by a later calculation")
  func typedRecovery() async throws {
    let province = try await Province()
    let name = try await province.pay(province.bill(1_000_000))
    try await province.bureau.recover(100_000, of: name, from: province.person, as: "460000:Z1")
    try await province.nation.settle()
    await #expect(throws: Objection.self) { try await province.correct(name) }
    #expect(try await province.year().visits.map(\.pooledFen) == [700_000])
  }
}
