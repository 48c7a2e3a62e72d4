import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Filings and documents pass the hub, and queries are answered, with nobody typing.
@Suite(.judged) struct PassingFlowTests {
  private let nation: Nation
  private let toHub = Crossing(over: "beijing-national", to: "insurance")

  init() async throws { nation = try await Nation() }

  private var beijing: Session { nation["beijing"]["insurance"] }

  @Test("A filing is in the account in the province of care until it ends")
  func filings() async throws {
    let (home, owner) = (Bureau(nation["beijing"]), AccountOwner.person(Visit(1).person))
    func adopted() async throws -> [AccountStanding] {
      try await nation.settle()
      let account = try await nation["hainan"]["insurance"].account(of: owner)
      return try nation["hainan"].value(AccountState.self, Accounts.asset(account))?.standings ?? []
    }
    let vague = try await home.enter(.filing, "", for: owner, region: "110100", confirms: false)
    let number = try await home.enter(
      .filing, "460100", for: owner, region: "110100", confirms: false)
    let entered = try await adopted()
    #expect(entered.map { [$0.number, $0.place, $0.scope] } == [[number, "110100", "460100"]])
    #expect(entered.map(\.status) == [.inForce])
    let todos = nation.desk("beijing/insurance").todos
    #expect(todos.map(\.job.rule) == ["sendFiling"])
    #expect(todos.first?.failure?.remedy.contains("\(vague) names no region of care") == true)

    try await beijing.submit(beijing.change(accountOf: owner, .end((.filing, number), reason: "")))
    #expect(try await adopted().map(\.status) == [.ended])
  }

  @Test("Each query gets its verdict, and none learns of a treatment that it may not have")
  func queries() async throws {
    let (visitor, local) = (Visit(1), Visit(2))
    try await nation.publish(in: ["hainan"])
    try await nation.recordSettlement(of: visitor)
    try await nation.settle(local)
    let questions: [(String, String, RecordQuery, String, String)] = [
      ("beijing", "beijing-national", .policy, "460000:DY", "sent"),
      ("beijing", "beijing-national", .catalogue, "460000:NO", "not-held"),
      ("hainan", "hainan-national", .policy, "460000:DY", "not-released"),
      ("national", "hainan-national", .voucher, visitor.settlement.key, "sent"),
      ("national", "hainan-national", .voucher, local.settlement.key, "not-held"),
    ]
    for (chain, channel, query, name, verdict) in questions {
      let (asker, way) = (nation[chain]["insurance"], Crossing(over: channel, to: "insurance"))
      let before = try notices(on: chain)
      try await asker.submit(
        asker.document(Array(name.utf8), query.messageType, key: name, over: way))
      try await nation.settle()
      #expect(try notices(on: chain) == before + [verdict], "\(chain) asks for \(name)")
    }
    #expect(try !nation.holds(local.settlement, on: "national"))
  }

  @Test("A document for a region reaches its chain, or is a to-do at the hub")
  func passing() async throws {
    let policies = ["default", "region/440000", "region/460000"]
    for (key, policy) in zip(["national:PC-1", "PC-2", "PC-3"], policies) {
      var way = toHub
      way.policy = policy
      let content = Array(#"{"key": "\#(key)"}"#.utf8)
      try await beijing.submit(beijing.document(content, "payment.result", key: key, over: way))
    }
    try await nation.settle()
    let arrived = try await nation["finance"].documents(
      "payment.result", about: "PC-", for: "finance")
    #expect(arrived.map { $0["key"] } == ["PC-3"])
    #expect(nation.desk("national/insurance").todos.map(\.job.rule) == ["passDocument"])
    #expect(nation.causes(of: "PC-2", at: "national/insurance") == ["desk.objection"])
  }

  private func notices(on chain: String) throws -> [String] {
    try nation[chain].records(RelayReceivedNotice.self, "notice.received").map(\.state.matter)
  }
}
