import BuiltinContracts
import Clocks
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import SwiftProtobuf
import TestSupport
import Testing
import Wire
import Wording

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest)) struct ArchiveCustodyTests {
  private static let list = "460100:YJ"

  /// The archive `A·1` has two versions. `A-2` and `A-3` have one, and the list lacks `A-3`.
  private func disc(rules: UInt64 = TestRules.version) async throws -> CaseDisc {
    let disc = try CaseDisc(rules: rules)
    func catalogue(_ retention: String) -> String {
      CaseDisc.catalogue("<档号>A·1</档号><保管期限>\(retention)</保管期限>", "<档号>A-2</档号>", "<档号>A-3</档号>")
    }
    for page in 1...4 { try disc.put(["disc/A·1/\(page).txt": CaseDisc.page(page)]) }
    try disc.put(["disc/目录.xml": catalogue("永久"), "disc/A-2.txt": "2", "disc/A-3.txt": "3"])
    try await disc.file("disc")
    try disc.put(["disc/目录.xml": catalogue("10年"), "disc/A·1/2.txt": CaseDisc.page(9)])
    try await disc.file("disc", updates: true)
    let session = disc.chain["insurance"]
    let facts = StatementFacts.with {
      ($0.sort, $0.recipient, $0.period, $0.insurance) = (
        .handOver, "archives-office", 202_603, "310"
      )
      $0.dueMs = session.clock.nowMs() + 10 * 86_400_000
      $0.lines = ["A·1", "460100:A-2", "A-9"].map { StatementLine($0, fen: 0, count: 1) }
    }
    try await session.submit(session.issue([(Self.list, facts)], updates: false, by: ""))
    return disc
  }

  private func confirm(on disc: CaseDisc) async throws {
    let keeper = disc.chain["keeper"]
    let record = try await keeper.ledger.existingRecord(Statements.asset(Self.list)).record
    let plan = try await Statements.plan(
      "confirm", with: Self.list, record, Decision(by: "staff:k"), in: keeper)
    try await keeper.submit(#require(plan))
  }

  private func check(on disc: CaseDisc, as member: String) async throws -> [ArchiveReport.Outcome] {
    let session = disc.chain[member]
    return try await session.check(
      archives: session.archives(listedIn: Self.list), ArchiveCheck(at: .transfer), on: nil, by: nil
    ) { _ in }.archives.map(\.outcome)
  }

  private func transfer(on disc: CaseDisc) async throws -> [ArchiveReport.Outcome] {
    let session = disc.chain["insurance"]
    let names = try await session.archives(listedIn: Self.list) + ["460100:A-3"]
    return try await session.transfer(
      archives: names, to: "keeper", statement: Self.list, Decision()
    ) { _ in }
    .archives.map(\.outcome)
  }

  @Test("The receiver checks a list before and after its hand-over, and opens every version")
  func handOver() async throws {
    let disc = try await disc()
    #expect(try await check(on: disc, as: "keeper") == [.refused, .refused, .refused])
    let owner = disc.chain["insurance"]
    let offered = try await owner.offer(archives: owner.archives(listedIn: Self.list), to: "keeper")
    { _ in }
    #expect(offered.archives.map(\.outcome) == [.done, .done, .refused])
    #expect(try await check(on: disc, as: "keeper") == [.done, .done, .refused])
    try await confirm(on: disc)
    #expect(try await transfer(on: disc) == [.done, .done, .refused, .refused])
    #expect(try await transfer(on: disc) == [.known, .known, .refused, .refused])
    #expect(try await check(on: disc, as: "keeper") == [.done, .done, .refused])
    #expect(try await disc.documents("A·1", version: 1, as: "keeper")[1] == "2.txt: page 2")
    #expect(try await disc.documents("A·1", version: 2, as: "keeper")[1] == "2.txt: page 9")
    await #expect(throws: (any Error).self) { try await disc.open("A·1", version: 1) }
  }

  @Test("An update after the receiver's check needs that check again")
  func lateUpdate() async throws {
    let disc = try await disc()
    _ = try await disc.chain["insurance"].offer(archives: ["460100:A-2"], to: "keeper") { _ in }
    _ = try await check(on: disc, as: "keeper")
    try await confirm(on: disc)
    try disc.put(["disc/A-2.txt": "other"])
    try await disc.file("disc", updates: true)
    #expect(try await transfer(on: disc).prefix(2) == [.done, .refused])
    #expect(try await disc.state("A·1").notices.isEmpty)
    _ = try await disc.chain["insurance"].offer(archives: ["460100:A-2"], to: "keeper") { _ in }
    _ = try await check(on: disc, as: "keeper")
    #expect(try await transfer(on: disc).prefix(2) == [.known, .done])
  }

  @Test("Under version 4 the client keeps to the list, and the receiver's check names the move")
  func fourthRules() async throws {
    let disc = try await disc(rules: 4)
    try await confirm(on: disc)
    #expect(try await transfer(on: disc) == [.done, .done, .refused, .refused])
    let refusal = await #expect(throws: LedgerClientFault.self) {
      try await check(on: disc, as: "keeper")
    }
    #expect("\(try #require(refusal))".contains("yilian chain upgrade"))
    #expect(try await !disc.chain.ledger.settings().needsUpgrade)
    try disc.chain.decide([.with { $0.setSettings.rulesVersion = 5 }])
    #expect(try await check(on: disc, as: "keeper") == [.done, .done, .refused])
  }

  @Test("The history says what each update changed")
  func history() async throws {
    let disc = try await disc()
    let session = disc.chain["insurance"]
    let history = try await session.ledger.history(ofArchive: disc.asset("A·1").key)
    let notes = history.notes.sorted { $0.key < $1.key }.map { $0.value.map { "\($0)" } }
    #expect(
      notes == [["passed"], ["保管期限 永久 → 10", "its sealed contents are replaced"], ["passed"]])
    let use = try await session.open([disc.asset("A·1")], for: "test", by: nil)
    let changes = try await session.changes(of: disc.open("A·1"), at: nil, in: history, under: use)
    #expect(
      changes?.map { "\($0)" } == [
        "保管期限 永久 → 10", "its description is changed", "'2.txt' is replaced",
      ])
  }

  @Test("A true page of any version is never called altered")
  func comparison() async throws {
    let disc = try await disc()
    let session = disc.chain["insurance"]
    let use = try await session.open([disc.asset("A·1")], for: "test", by: nil)
    let all = try await session.disclosures(of: disc.open("A·1"), under: use)
    let trail = try #require(try await session.ledger.trail(of: disc.asset("A·1")).fact)
    func compare(_ path: String, _ lines: [Disclosure], hasTrail: Bool = true) throws
      -> OriginalComparison.Result
    {
      try OriginalComparison(
        trail.current, events: hasTrail ? trail.events : [], text: Disclosure.text(of: lines),
        suite: session.ledger.suite
      ).compare(disc.path(path))
    }
    try disc.put(["earlier.txt": CaseDisc.page(2), "forged.txt": CaseDisc.page(8)])
    #expect(try compare("disc/A·1", all).agrees)
    #expect(try compare("earlier.txt", all).files.map(\.versions) == [[1]])
    #expect(try compare("forged.txt", all).files.map(\.verdict) == [.foreign])
    #expect(try compare("earlier.txt", [all[0]]).files.map(\.verdict) == [.notComparable])
    #expect(
      try compare("earlier.txt", all, hasTrail: false).files.map(\.verdict) == [.notComparable])

    // A list that was edited to have the forged page proves nothing.
    let list = try #require(all[0].list.flatMap(DocumentList.init(json:)))
    let forged = DocumentList(
      main: list.digest(of: Array(CaseDisc.page(8).utf8)), documents: list.documents)
    let edited = Disclosure(
      commitment: all[0].commitment, blinding: all[0].blinding, list: try forged.sortedJSON())
    #expect(try compare("forged.txt", [edited, all[1]]).files.map(\.verdict) == [.notComparable])

    try disc.put(["swapped/1.txt": CaseDisc.page(3)])
    #expect(try compare("swapped/1.txt", all).files.map(\.verdict) == [.misnamed])

    try disc.put(["disc/A·1/3.txt": nil])
    let lacking = try compare("disc/A·1", all)
    #expect(
      !lacking.agrees && lacking.files.filter { $0.verdict == .missing }.map(\.file) == ["3.txt"])
  }
}
