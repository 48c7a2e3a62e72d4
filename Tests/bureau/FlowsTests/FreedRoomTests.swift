import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Room that a revoked posting or a repayment frees on a copied invoice reaches those who wait.
@Suite(.judged) struct FreedRoomTests {
  @Test("A claim that a revoked posting has limited is made up", arguments: [false, true])
  func revokedPosting(isPaidFirst: Bool) async throws {
    let story = try await PaperStory {
      $0.chains[2].participants?.members[0].roles.append(InvoiceContract.reimburser)
    }
    let (nation, bureau, unit) = (story.nation, story.hainan, story.nation["finance"]["finance"])
    let number = (story.file.code, String(story.file.key.suffix(10)))
    try await nation.record(story.file)
    try await unit.submit(unit.act(.post(fen: 50_000, posting: "V1"), on: number, over: nil))
    try await nation.settle()
    let claim = try await story.claim(story.file, at: bureau, isTyped: false)
    if isPaidFirst { try await bureau.pay([claim], in: nation) }
    #expect(nation.causes(of: claim, at: "hainan/insurance") == [])
    try await unit.submit(unit.act(.unpost(posting: "V1"), on: number, over: nil))
    try await nation.settle()
    if !isPaidFirst { try await bureau.pay([claim], in: nation) }
    #expect(nation.causes(of: claim, at: "hainan/insurance") == ["claim.differs"])
    let makeUp = try #require(try await bureau.makeCorrection(of: claim))
    try await bureau.pass(makeUp)
    try await bureau.decide(makeUp)
    try await nation.settle()
    try await bureau.pay([makeUp], in: nation)
    #expect(bureau.lines.map(\.fen) == [50_000, 30_000])
    #expect(nation.causes(of: claim, at: "hainan/insurance") == [])
  }

  @Test(
    "A partial recovery makes room for a late share, and its bounce is a debt",
    arguments: ["hainan", "beijing"])
  func lateShare(province: String) async throws {
    let (nation, visit) = (try await Nation(rules: Nation.everywhere(4)), Visit(1))
    let (bureau, claim) = try await paid(visit, in: province, of: nation)
    try await nation.settle(visit)
    let isHeld = { try nation["hainan"].value(SettlementState.self, visit.settlement)?.isHeld }
    try #require(try isHeld() == true)
    let recovery = try await recoverShare(of: claim, visit, at: bureau, in: nation)
    #expect(try postings(visit, on: nation["finance"]) == [Play.benefitFen - Visit.shareFen])
    let desk = nation.desk("hainan/insurance")
    for rule in ["compare", "sync"] {
      for job in desk.todos.map(\.job) where job.rule == rule {
        _ = try? await desk.context.decide(.perform, on: job)
      }
      try await nation.settle()
    }
    try #require(try isHeld() == false, "\(desk.todos) \(nation.history.suffix(30))")
    let hainan = province == "hainan" ? bureau : Bureau(nation["hainan"])
    try await hainan.pay([hainan.approveMonth(of: visit)], in: nation)
    #expect(hainan.lines.last?.fen == Visit.shareFen)

    try await bureau.bouncePayment(of: recovery)
    try await nation.settle()
    #expect(try postings(visit, on: nation["finance"]) == [Play.benefitFen])
    #expect(try bureau.claim(claim)?.owedFen == Play.benefitFen + Visit.shareFen - Visit.totalFen)
  }

  @Test("Beside an older chain both keep the whole posting", arguments: ["finance", "national"])
  func olderChain(name: String) async throws {
    let nation = try await Nation(rules: Nation.everywhere(4).merging([name: 3]) { $1 })
    let (bureau, claim) = try await paid(Visit(1), in: "beijing", of: nation)
    _ = try await recoverShare(of: claim, Visit(1), at: bureau, in: nation)
    for chain in [nation["finance"], bureau.chain] {
      #expect(try postings(Visit(1), on: chain) == [Play.benefitFen])
    }
    #expect(!nation.desks.flatMap(\.todos).contains { $0.job.rule == "reportPaper" })
  }

  private func postings(_ visit: Visit, on chain: MemoryChain) throws -> [Int64]? {
    try chain.value(InvoiceState.self, visit.invoice)?.postings.map(\.amountFen)
  }

  private func paid(_ visit: Visit, in province: String, of nation: Nation) async throws
    -> (Bureau, claim: String)
  {
    let bureau = Bureau(nation[province])
    try await nation.publish(percent: 100)
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    let claim = try await nation.apply(visit, in: province)
    try await bureau.review(claim)
    try await bureau.decide(claim)
    try await nation.settle()
    try await bureau.pay([claim], in: nation)
    return (bureau, claim)
  }

  private func recoverShare(of claim: String, _ visit: Visit, at bureau: Bureau, in nation: Nation)
    async throws -> String
  {
    let name = bureau.chain.recordName("R1")
    try await bureau.recover(Visit.shareFen, of: claim, from: visit.person, as: name)
    try await nation.settle()
    try await bureau.namePayee(of: name, account: visit.account)
    try await bureau.pay([name], in: nation)
    return name
  }
}
