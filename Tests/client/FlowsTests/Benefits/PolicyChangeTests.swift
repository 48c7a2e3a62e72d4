import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing

@testable import MemoryNation
@testable import Workflows

/// Hainan's policy pays 60 %, and its counter clerk changes that.
struct PolicyStory {
  static let policy: String = "460000:DY"
  static let catalogue: String = "460000:ML"

  let nation: Nation
  let bureau: Bureau

  init(rules: [String: UInt64] = [:], lifting: [Safeguard] = []) async throws {
    nation = try await Nation(
      rules: Nation.everywhere(4).merging(rules) { $1 }, lifting: lifting)
    bureau = Bureau(nation["hainan"])
    try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,60%"])
  }

  var clerk: Session { bureau.chain["insurance"] }

  func set(percent: UInt32, from day: UInt32 = 20_240_101) async throws {
    var row = PublicationRow()
    row.benefit.tiers = [.with { $0.ratioBp = percent * 100 }]
    try await set(.with { ($0.fromDate, $0.scheme.rows) = (day, [row]) }, "310", in: Self.policy)
  }

  /// The patient pays half of the bills' only code first.
  func halveCharge() async throws {
    var term = PublicationTerm.with { ($0.fromDate, $0.charge.name) = (20_240_101, "示例甲类") }
    (term.charge.grade, term.charge.firstSelfPaidBp) = (.b, 5_000)
    try await set(term, "A1", in: Self.catalogue)
  }

  func approve(_ name: String = policy) async throws {
    try await bureau.step("approve", Publications.asset(name), as: "review-2")
    try await nation.settle()
  }

  /// The policy's payment for 100 yuan, as a chain calculates it.
  func dueFen(on chain: String = "hainan") async throws -> Int64 {
    let day = try #require(CalendarDate(number: 20_250_910))
    return try await PolicyQuestion("\(Self.policy)/310")
      .steps(eligibleFen: 10_000, on: day, nation[chain].ledger).map(\.dueFen).sum
  }

  /// An assessed claim on a bill of 1,000 yuan.
  func assessed() async throws -> String {
    let bill = Bill(1, of: Visit(1).person, fen: 100_000)
    try await nation.record(bill)
    let name = try await bureau.submit(bill)
    try await bureau.assess(name)
    return name
  }

  func grant(_ name: String) async throws {
    try await bureau.pass(name)
    try await bureau.decide(name)
    try await nation.settle()
  }

  func paid() async throws -> String {
    let name = try await assessed()
    try await grant(name)
    try await bureau.pay([name], in: nation)
    return name
  }

  private func set(_ term: PublicationTerm, _ code: String, in name: String) async throws {
    try await clerk.submit(
      clerk.naming(Bureau.staff("insurance"), in: clerk.set(term, for: code, in: name)))
  }
}

@Suite(.judged) struct PolicyChangeTests {
  @Test("One clerk's ratio, charge, dates and withdrawal change no payment")
  func alone() async throws {
    let story = try await PolicyStory()
    try await story.set(percent: 90)
    #expect(try await story.dueFen() == 6_000)
    try await story.halveCharge()
    let ended = PublicationFacts(
      .policy, title: "DY", document: "", from: 20_240_101, until: 20_240_102)
    try await story.clerk.submit(story.clerk.publish(PolicyStory.policy, ended, documents: []))
    try await story.bureau.step(
      "withdraw", Publications.asset(PolicyStory.catalogue), as: "insurance")
    _ = try await story.paid()
    #expect(story.bureau.lines.map(\.fen) == [60_000])
  }

  @Test("Older chains get a change once it is approved, and not before")
  func copies() async throws {
    let story = try await PolicyStory(rules: ["national": 3, "beijing": 3])
    try await story.set(percent: 90)
    try await story.nation.settle()
    #expect(try await story.dueFen(on: "beijing") == 6_000)
    try await story.approve()
    #expect(try await story.dueFen(on: "beijing") == 9_000)
  }

  @Test("A paid claim explains itself by the ratio that it was paid by", arguments: [3, 4])
  func explanation(rules: UInt64) async throws {
    let story = try await PolicyStory(rules: ["hainan": rules])
    let name = try await story.paid()
    try await story.set(percent: 90)
    if rules > 3 { try await story.approve() }
    let explained = try #require(try await story.clerk.explain(claim: name))
    #expect(explained.visits.flatMap(\.steps).map(\.bands) == ["60%"])
    #expect(explained.notes.contains { $0.refusalCode == "claim.differs" })
  }

  @Test("Only a backdated change makes a to-do, and no claim follows it", arguments: [false, true])
  func backdated(hasAuthors: Bool) async throws {
    let story = try await PolicyStory(lifting: hasAuthors ? [] : [.authors])
    let name = try await story.paid()
    func causes() async throws -> [String] {
      try await story.nation.settle()
      return [PolicyStory.policy, PolicyStory.catalogue].flatMap {
        story.nation.causes(of: $0, at: "hainan/insurance")
      }
    }
    try await story.set(percent: 90, from: 20_990_101)
    if hasAuthors { try await story.approve() }
    #expect(try await causes() == [])
    try await story.halveCharge()
    if hasAuthors {
      #expect(try await causes() == [])
      try await story.approve(PolicyStory.catalogue)
    }
    #expect(try await causes() == ["claim.backdated"])
    #expect(story.bureau.chain.names(in: Claims.name) == [name])
  }
}
