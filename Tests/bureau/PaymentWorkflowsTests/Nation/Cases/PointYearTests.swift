import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import MemoryNation
@testable import PaymentWorkflows

@Suite(.judged) struct PointYearTests {
  @Test(
    "Two hospitals' year: months, value, clearing, a refund and a late stay")
  func wholeYear() async throws {
    let story = try await PointStory(isNextYear: true)
    let (a, b) = (PointStory.a, PointStory.b)
    let stays = try await [
      story.settle(9_000, 6_300), story.settle(26_000, 18_200), story.settle(4_000, 2_800),
      story.settle(8_000, 6_400, at: b), story.settle(9_000, 7_200, at: b),
    ]
    try await story.settle(5_000, 3_000) { $0.care = "门诊" }
    let visitor = try await story.settle(10_000, 7_000) { $0.home = "110100" }
    try await story.group(
      "\(stays[0]),G1,,", "\(stays[1]),G1,,", "\(stays[2]),G1,,", "\(stays[3]),G1,,",
      "\(stays[4]),KF,20,1.05", "\(visitor),G1,,")
    for _ in 1...2 { try await story.find("\(stays[0]),R7,统筹,500") }
    #expect(try story.statements(.confirmed).count == 3)

    #expect(
      try await story.approveAll() == [
        "A month 37300.00", "B month 13600.00", "A adjustment -7565.00", "B adjustment 697.50",
      ])
    story.expect(a: 2_973_500, b: 1_429_750)
    #expect(try await story.pay() == [1_429_750, 2_973_500])
    #expect(try await story.approveAll() == [])

    #expect(try await story.claim(2_025).refusals.count { $0.contains("publication value") } == 2)
    #expect(try await story.value() == "110.6608")
    let own = try await story.view(of: a, as: "a")
    #expect(own.stays.map { "\($0.weighing?.points ?? .zero)" } == ["110", "176", "44"])
    #expect(
      own.stays.map(\.weighing?.terms) == [
        "100 × 1.1", "100 × 1.1 + 100 × 1.1 × (26000.00 / 10000 − 2) × 1",
        "100 × 1.1 × 4000.00 / 10000",
      ])
    #expect(own.stays.map(\.dueFen) == [947_269, 1_167_630, 366_908])
    #expect(own.dueFen == 2_731_807 && own.clearingFen == 458_307)
    #expect(try await story.view(of: b, as: "b").stays.map(\.dueFen) == [865_745, 835_947])
    #expect(await failure { _ = try await story.view(of: a, as: "b") }.contains("not_permitted"))

    #expect(try await story.clear() == ["A clearing 4583.07", "B clearing 2719.42"])
    story.expect(a: 2_731_807 + 700_000, b: 1_701_692)
    #expect(try await story.pay(2_025) == [271_942, 458_307])
    #expect(try await story.clear() == [])
    #expect(try await story.todos() == [])

    try await story.refund(stays[0])
    #expect(try await story.todos() == ["claim.year_reopened"])
    #expect(try await story.approveAll() == ["A month -6300.00"])
    #expect(try await story.clear() == ["A clearing -2672.69"])
    #expect(try await story.todos() == [])

    let late = try await story.settle(7_000, 5_600, at: b)
    #expect(try await story.todos() == ["claim.year_reopened"])
    #expect(try await story.claim(2_025).refusals.first?.contains("no row") == true)
    try await story.group("\(late),G1,,")
    #expect(await failure { try await story.value() }.contains("the value stays"))
    #expect(try await story.clear() == ["B clearing 8559.47"])
    story.expect(a: 3_431_807 - 630_000 - 267_269, b: 1_701_692 + 855_947)
    #expect(try await story.pay(2_025) == [-267_269, 855_947])
    #expect(try await story.pay() == [-630_000])
    #expect(try await story.todos() == [])
  }
}
