import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.judged) struct PersonYearTests {
  private static let capped = ["统筹,310,,,,,每次,0,,100000,80%"]

  @Test(
    "Of two claims at once, the second is stopped and assessed again", arguments: [false, true])
  func rivals(areBothDecided: Bool) async throws {
    let province = try await Province(Self.capped)
    let bureau = province.bureau
    var names: [String] = []
    for day: UInt32 in [20_250_310, 20_250_910] {
      names.append(try await bureau.submit(province.bill(10_000_000) { $0.day = day }))
    }
    for name in names {
      try await bureau.assess(name)
      try await bureau.pass(name)
    }
    try await bureau.decide(names[0])
    if areBothDecided { try await bureau.decide(names[1]) }
    try await province.nation.settle()
    let second = try #require(try names.first { try !province.state($0).isGranted })
    if areBothDecided {
      #expect(province.nation.causes(of: second, at: "hainan/insurance") == ["claim.year_changed"])
    } else {
      #expect(await code { try await bureau.decide(second) } == "claim.year_changed")
    }
    try await bureau.step("return", Claims.asset(second), as: "review-1")
    try await province.nation.settle()
    try await bureau.step("accept", Claims.asset(second), as: "insurance")
    try await bureau.assess(second)
    try await province.approve(second)
    #expect(try names.map { try province.state($0).grantedFen }.sum == 10_000_000)
    #expect(try await province.year().limits.map(\.capLeftFen) == [0])
  }

  @Test("A batch's reviewers see a claim that is due less since its approval")
  func dueLess() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,10000,80%"])
    let name = try await province.grant(province.bill(1_000_000)).name
    let batch = try await province.bureau.pick([name])
    func isMarked() async throws -> Bool {
      try await province.nation["hainan"]["review-1"].inspect(batch: batch, for: "test", by: nil)
        .lines.contains { $0.marks.contains(.dueLess) }
    }
    try await province.bill(250_000) { ($0.day, $0.funds) = (20_250_210, ["310100": 200_000]) }
    #expect(try await !isMarked())
    try await province.bill(100_000) { ($0.day, $0.funds) = (20_250_310, ["310100": 1]) }
    #expect(try await isMarked())
  }

  @Test("So they do if one member took two claims at once past the check of the year")
  func uncheckedRivals() async throws {
    let province = try await Province(Self.capped)
    let (bureau, chain) = (province.bureau, province.nation["hainan"])
    var names: [String] = []
    for day: UInt32 in [20_250_310, 20_250_910] {
      names.append(try await bureau.submit(province.bill(10_000_000) { $0.day = day }))
    }
    for name in names {
      try await bureau.assess(name)
      try await bureau.pass(name)
    }
    for name in names { try await bureau.decide(name) }
    try await province.nation.settle()
    let second = try #require(try names.first { try !province.state($0).isGranted })
    try await bureau.step("complete", Claims.asset(second), as: "insurance")
    let review = try await chain["review-1"].inspect(
      batch: bureau.pick(names), for: "test", by: nil)
    #expect(review.lines.map { $0.marks.contains(.dueLess) } == [true, true])
    try await province.nation.settle()
    #expect(await code { while try await bureau.carryOn() {} } == "fund.year_changed")
    #expect(province.paidFen == 0)
  }

  @Test("Reviewers are told if no catalogue gave the eligible amount")
  func undivided() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(1_000_000))
    try await province.bureau.assess(name) { $0.costs = .whole }
    let notes = try await province.nation["hainan"]["review-2"].explain(claim: name)?.notes
    #expect(notes?.compactMap(\.refusalCode) == ["claim.undivided"])
  }

  @Test("The contract refuses an approval whose year has moved since it was read")
  func movedLists() async throws {
    let province = try await Province(Self.capped)
    let name = try await province.bureau.submit(province.bill(1_000_000))
    try await province.bureau.assess(name)
    let year = try await province.handler.recalculate(
      province.state(name), named: name, opens: false, by: nil
    ).year
    let check = try #require(year)
    try await province.bill(500_000) { $0.funds = ["310100": 400_000] }
    #expect(await code { try await province.handler.submit(check) } == "claim.year_moved")
  }

  @Test(
    "No order of claims and settlements takes calculated grants above the cap", arguments: 1...3)
  func cap(seed: UInt64) async throws {
    let province = try await Province(["统筹,310,,,,,年度,500,,20000,80%"])
    var open: [String] = []
    for _ in 0..<7 {
      let fen = Int64(province.nation.random.number(1..<1_200_000))
      let isSettled = province.nation.random.chance(25)
      let bill = try await province.bill(fen) {
        $0.day = 20_250_101 + 100 * UInt32((fen + Int64(seed)) % 9)
        if isSettled { $0.funds = ["310100": fen / 4 + 1] }
      }
      guard !isSettled else { continue }
      open.append(try await province.bureau.submit(bill))
      try await province.bureau.assess(open[open.count - 1])
      guard open.count > Int(seed) - 1,
        let name = open.randomElement(using: &province.nation.random)
      else { continue }
      open.removeAll { $0 == name }
      let before = try await province.year().visits.map(\.pooledFen).sum
      guard await code(of: { try await province.approve(name) }) == nil else { continue }
      #expect(try province.state(name).grantedFen <= max(0, 2_000_000 - before))
    }
    #expect(try await province.year().visits.contains { $0.records[0].hasPrefix("claim") })
  }

  @Test("The day of care chooses the year and the policy, for each invoice")
  func dayOfCare() async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,,60%"])
    let later = "基金,险种,累计方式,起付线,支付比例,开始日期\n统筹,310,每次,0,80%,2025-01-01"
    try await province.nation.publish(.policy, "DY", in: "hainan", later, from: 20_240_101)
    let old = try await province.bill(100_000) {
      ($0.day, $0.issued) = (20_241_228, 20_250_105)
      $0.admitted = 20_241_220
    }
    let name = try await province.bureau.submit(old, province.bill(900_000) { $0.day = 20_250_110 })
    #expect(try await province.bureau.assess(name).visits.map(\.grantedFen) == [60_000, 720_000])
  }

  @Test(
    "A stay that was settled in January counts in the year of its discharge",
    arguments: [(20_241_110, 0), (20_250_910, 800_000)] as [(UInt32, Int64)])
  func newYear(day: UInt32, fen: Int64) async throws {
    let province = try await Province(["统筹,310,,,,,每次,0,,10000,80%"])
    try await province.bill(2_000_000) {
      ($0.day, $0.discharged, $0.funds) = (20_250_105, 20_241_230, ["310100": 1_000_000])
    }
    let bill = try await province.bill(1_000_000) {
      $0.day = day
      $0.admitted = day
    }
    #expect(try await province.grant(bill).fen == fen)
  }

  @Test("A reviewer's client finds an amount that the policy does not give")
  func ownClient() async throws {
    let province = try await Province()
    let name = try await province.bureau.submit(province.bill(1_000_000))
    try await province.bureau.assess(name)
    var claim = try province.state(name)
    claim.facts.assessment.grantedFen += 1
    let reviewer = province.nation["hainan"]["review-1"]
    #expect(
      await code { try await reviewer.check(claim, named: name, before: "review", by: nil) }
        == "claim.year_changed")
  }
}
