import BuiltinContracts
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Hainan divides a bill by its copy of Beijing's catalogue.
@Suite(.judged) struct CopiedPublicationTests {
  enum Change { case charge, laterCharge, futureCharge, addedCode, dates, withdrawal }

  private static let catalogue: String = "110000:ML"

  private let story: PolicyStory

  init() async throws {
    story = try await PolicyStory()
    try await story.nation.publish(rows: ["统筹,310,,,,,每次,0,,,60%"], in: "beijing")
    try await story.nation.settle()
  }

  @Test(
    "A change for the day of care stops a batch, and each backdated one is a to-do",
    arguments: [Change.charge, .laterCharge, .futureCharge, .addedCode, .dates, .withdrawal])
  func beforeBatch(change: Change) async throws {
    let claim = try await granted()
    if [.laterCharge, .futureCharge].contains(change) { try await story.closeToLastReviewer() }
    try await make(change)
    let causes = story.nation.causes(of: Self.catalogue, at: "hainan/insurance")
    #expect(causes == (change == .futureCharge ? [] : ["claim.backdated"]))
    let refusal = await code { try await story.bureau.pay([claim], in: story.nation) }
    let stops = [.charge, .dates, .withdrawal].contains(change)
    #expect(refusal == (stops ? "fund.due_less" : nil))
    #expect(story.bureau.lines.map(\.fen) == (stops ? [] : [60_000]))
  }

  @Test("A change after a batch's last review stops its order")
  func beforeOrder() async throws {
    try await story.bureau.pick([granted()])
    try await story.nation.settle()
    for _ in 1...3 { _ = try await story.bureau.carryOn() }
    try await make(.charge)
    #expect(await code { while try await story.bureau.carryOn() {} } == "fund.older_review")
    #expect(story.bureau.lines.isEmpty)
  }

  @Test("A catalogue's first import is no to-do, also in several packets")
  func firstImport() async throws {
    _ = try await granted()
    let rows = (100..<240).map { "N\($0),示例,甲\n" }.joined()
    try await story.nation.publish(.catalogue, "XM", in: "beijing", "目录编码,名称,甲乙类\n" + rows)
    try await story.nation.settle()
    #expect(try await story.clerk.ledger.codes(["N239"], of: "110000:XM").approved != [nil])
    #expect(story.nation.causes(of: "110000:XM", at: "hainan/insurance") == [])
  }

  @Test("A router that reads the log again sends nothing for a change that waits")
  func readAgain() async throws {
    try await story.set(percent: 90)
    try await story.nation.settle()
    let sent = story.bureau.chain.names(in: "relay.sent")
    for program in story.nation.programs {
      program.home.losePlaces(but: "feedback")
      await program.restart()
    }
    try await story.nation.settle()
    #expect(story.bureau.chain.names(in: "relay.sent") == sent)
  }

  @Test("The history of a code that the publication lacks is refused")
  func unknownCode() async throws {
    for (item, refusal) in [("A1", nil), ("A9", "record.not_found")] {
      let found = await code {
        _ = try await PublicationHistory(of: Self.catalogue, code: item, on: story.clerk.ledger)
      }
      #expect(found == refusal)
    }
  }

  private func granted() async throws -> String {
    let bill = Bill(1, of: Visit(1).person, fen: 100_000)
    try await story.nation.record(bill)
    let name = try await story.bureau.submit(bill)
    try await story.bureau.assess(name) { $0.costs = .catalogues([Self.catalogue], codes: []) }
    try await story.grant(name)
    return name
  }

  private func make(_ change: Change) async throws {
    let beijing = Bureau(story.nation["beijing"])
    let (clerk, asset) = (beijing.chain["insurance"], Publications.asset(Self.catalogue))
    switch change {
    case .dates:
      let facts = PublicationFacts(
        .catalogue, title: "ML", document: "", from: 20_240_101, until: 20_241_231)
      try await clerk.submit(clerk.publish(Self.catalogue, facts, documents: []))
    case .withdrawal: try await beijing.step("withdraw", asset, as: "insurance")
    default:
      let days: [Change: UInt32] = [.laterCharge: 20_250_911, .futureCharge: 20_990_101]
      var term = PublicationTerm()
      term.fromDate = days[change] ?? 20_240_101
      (term.charge.name, term.charge.grade, term.charge.firstSelfPaidBp) = ("示例", .b, 5_000)
      try await clerk.submit(
        clerk.set(term, for: change == .addedCode ? "N1" : "A1", in: Self.catalogue))
    }
    try await beijing.step("approve", asset, as: "review-2")
    try await story.nation.settle()
  }
}
