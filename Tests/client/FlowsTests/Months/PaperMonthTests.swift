import BuiltinContracts
import Documents
import Flows
import LedgerClient
import LedgerModel
import Testing

@testable import MemoryNation
@testable import Workflows

/// Beijing's insured has a paper of 1,000 yuan from Hainan, where the fund paid 300 yuan.
@Suite(.judged) struct PaperMonthTests {
  enum Tie: CaseIterable { case named, unnamed, rounded, typedAtCare }
  enum Moment: CaseIterable { case beforeClaim, beforePayment, afterPayment }

  private let story: PaperStory

  init() async throws { story = try await PaperStory() }

  @Test(
    "A paper, a month and a clearing stay within the bill", arguments: Tie.allCases,
    Moment.allCases)
  func share(_ tie: Tie, at moment: Moment) async throws {
    var said: [String?] = []
    if moment == .beforeClaim { said += try await settleAndPay(tie) }
    said.append(await code { _ = try await story.claim(story.paper, at: story.beijing) })
    if moment == .beforePayment { said += try await settleAndPay(tie) }
    let claims = story.beijing.chain.names(in: Claims.name).filter { $0.hasPrefix("110000:C") }
    said.append(await code { try await story.beijing.pay(claims, in: story.nation) })
    if moment == .afterPayment { said += try await settleAndPay(tie) }
    try await show("share \(tie) \(moment)", said)
  }

  @Test(
    "The red invoice of an exchanged paper reaches its month and its clearing",
    arguments: [Tie.named, .typedAtCare], [true, false])
  func reversed(_ tie: Tie, isPaid: Bool) async throws {
    try await settle(story.paper, tie)
    var said = try await isPaid ? payMonths() : []
    try await story.nation.record(story.file)
    try await story.exchange()
    try await story.reverse()
    if !isPaid { said = try await payMonths() }
    try await show("reversed \(tie) \(isPaid)", said)
  }

  @Test("A bill that is settled under both its numbers is paid once", arguments: [true, false])
  func settledTwice(isExchangedFirst: Bool) async throws {
    try await settle(story.paper, .named)
    try await story.nation.record(story.file)
    if isExchangedFirst { try await story.exchange() }
    var again = story.file
    again.visit = 7
    let refusal = await code { try await settle(again, .named) }
    if !isExchangedFirst { try await story.exchange() }
    try await show("twice \(isExchangedFirst)", [refusal] + payMonths())
    #expect(story.hainan.lines.map(\.fen).sum <= 30_000)
  }

  @Test("A cleared share is revoked, the paper is paid, and the share comes again")
  func settledAgain() async throws {
    var said = try await settleAndPay(.named)
    try await story.hainan.step("revoke", Settlements.asset("460000:S1"), as: "insurance")
    try await story.nation.settle()
    said.append(await code { try await story.pay(story.paper, at: story.beijing) })
    var again = story.paper
    again.visit = 7
    try await settle(again, .named)
    try await show("again", said + payMonths())
  }

  @Test("A refund makes the rest of a paper a debt too", arguments: [Tie.named, .unnamed])
  func refunded(_ tie: Tie) async throws {
    var said = try await settleAndPay(tie)
    said.append(
      await code {
        try await story.type(story.paper, at: story.beijing)
        let name = try await story.beijing.submit(story.paper, with: ["settlements": ["460000:S1"]])
        try await story.beijing.assess(name) { ($0.costs, $0.distinct) = (.whole, "余额") }
        try await story.beijing.pass(name)
        try await story.beijing.decide(name)
        try await story.nation.settle()
        try await story.beijing.pay([name], in: story.nation)
      })
    try await story.hainan.step("refund", Settlements.asset("460000:S1"), as: "insurance")
    try await show("refunded \(tie)", said)
  }

  private func show(_ label: String, _ said: [String?]) async throws {
    story.nation.pass(seconds: 3_600)
    try await story.nation.settle()
    var text = "TRY \(label): \(said.map { $0?.prefix(70) ?? "-" })"
    for bureau in [story.hainan, story.beijing] {
      let debts = try await bureau.chain["insurance"].debts().map(\.fen)
      text += " \(bureau.chain.name) paid \(bureau.lines.map(\.fen)) owed \(debts)"
    }
    print(text, story.nation.desks.map { $0.todos.compactMap(\.failure?.code) })
  }

  private func settleAndPay(_ tie: Tie) async throws -> [String?] {
    try await settle(story.paper, tie)
    return try await payMonths()
  }

  private func settle(_ bill: Bill, _ tie: Tie) async throws {
    var settled = bill
    (settled.home, settled.funds) = ("110100", ["310100": 30_000])
    if tie == .rounded { settled.totalFen += 40 }
    if tie == .typedAtCare { try await story.type(bill, at: story.hainan) }
    let handler = story.hainan.chain["insurance"]
    story.nation.absentee = "hainan/insurance"
    try await story.nation.recordSettlement(of: settled)
    if tie == .named {
      try await handler.submit(handler.link(settlement: settled.settlement, to: bill.key))
    }
    story.nation.absentee = nil
    try await story.nation.settle()
  }

  /// Hainan pays the hospital and Beijing pays Hainan, as far as their reviewers approve.
  /// - Returns: The refusals.
  private func payMonths() async throws -> [String?] {
    var refusals: [String?] = []
    _ = try await story.hainan.month(as: "insurance").claim(in: "460000", .of("insurance"))
    for bureau in [story.hainan, story.beijing] {
      try await story.nation.settle()
      try await bureau.claimBetweenProvinces(9)
    }
    for bureau in [story.hainan, story.beijing] {
      try await story.nation.settle()
      let refusal = await code {
        let rows = try await bureau.approveMonth().rows
        refusals += rows.compactMap(\.refusal).map { "\($0)" }
        let due = rows.filter { $0.isChanged && $0.fen > 0 }.compactMap(\.claimName)
        if !due.isEmpty { try await bureau.pay(due, in: story.nation) }
      }
      refusals.append(refusal)
    }
    return refusals
  }
}
