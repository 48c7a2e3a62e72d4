import BuiltinContracts
import Clocks
import Cryptography
import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport
import Testing
import Wire

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

extension MemoryChain {
  /// The upgrade by some governors; by all of them without `voters`.
  func upgrade(by voters: [Member]? = nil) -> ChainUpgrade {
    var clock = clock
    clock.sleep = { _ in try self.enactDecisions() }
    let all = (voters ?? governors).map { one in Governor(member: one) { self[one.id].identity } }
    return ChainUpgrade(JointDecision(on: ledger, clock: clock) { _ in }, by: all, hours: 1)
  }

  fileprivate func preparations(hasKeeper: Bool = true) async throws -> [String] {
    let keeper = hasKeeper ? self["insurance"] : nil
    return try await UpgradePreparations(on: ledger, keeper: keeper).lines().map { "\($0)" }
  }
}

@Suite(.judged) struct ChainUpgradeTests {
  @Test(
    "A chain moves from each version, and a repetition changes nothing", arguments: [1, 2, 3, 4])
  func moves(rules: UInt64) async throws {
    let chain = try MemoryChain(rules: rules, safeguards: [])
    #expect(try await chain.ledger.settings().needsUpgrade)
    #expect(try await chain.upgrade().move() == nil)
    let settings = try await chain.ledger.settings()
    #expect(
      settings.rulesVersion == TestRules.newest && settings.safeguards.enabled == Safeguard.allCases
    )
    let calls = chain.calls.count
    #expect(try await chain.upgrade().move() == nil)
    #expect(chain.calls.count == calls)
    #expect(try await chain.preparations().isEmpty)
  }

  @Test("Governors who each run it in turn move the chain")
  func inTurns() async throws {
    let chain = try MemoryChain("province", of: .province, rules: 2, safeguards: [])
    try #require(chain.governors.count > 1)
    let first = try await chain.upgrade(by: [chain.governors[0]]).move()
    #expect(first?.missing != nil)
    #expect(try await chain.upgrade(by: [chain.governors[0]]).move()?.approving == 1)
    for governor in chain.governors + chain.governors {
      _ = try await chain.upgrade(by: [governor]).move()
    }
    #expect(try await !chain.ledger.settings().needsUpgrade)
  }

  @Test("A channel gets its types once its other chain has moved, and no neighbour stops the move")
  func channels() async throws {
    let bills = ["bill.report", "bill.status"]
    let nation = try await Nation(rules: Nation.everywhere(3)) { manifest in
      for index in manifest.channels.indices {
        manifest.channels[index].messageTypes.removeAll(where: bills.contains)
      }
    }
    let hainan = nation["hainan"]
    func open(reaching names: [String]) async throws -> [String] {
      try await hainan.upgrade().openChannels { id in
        let other = names.map { nation[$0].ledger }.first { $0.genesis.lineageID.bytes == id }
        return try? await other?.settings().rulesVersion
      }.map { "\($0)" }
    }
    #expect(try await hainan.upgrade().move() == nil)
    let waiting = try await open(reaching: ["finance"])
    try #require(waiting.count == 2)
    #expect(waiting[0].contains("waits for finance, which has protocol version 3"))
    #expect(waiting[1].contains("national was not reached"))
    #expect(try await nation["finance"].upgrade().move() == nil)
    #expect(try await open(reaching: ["finance", "national"]).count == 1)
    #expect(
      try await hainan.ledger.existingTerms("hainan-finance").messageTypes.suffix(2) == bills[...])
    #expect(
      try await !hainan.ledger.existingTerms("hainan-national").messageTypes.contains(bills[0]))
  }

  @Test("The preparations name what the chain lacks, and the consents that stop counting")
  func preparations() async throws {
    var participants = try MemoryChain.fund()
    for index in participants.members.indices where participants.members[index].id == "review-2" {
      participants.members[index].indexKey = false
    }
    let chain = try MemoryChain("city", of: participants, rules: 3, safeguards: [])
    let registrar = chain["insurance"]
    let person = AccountOwner.person(Visit(1).person)
    let consent = String(repeating: "a", count: 32)
    try await registrar.submit(
      registrar.change(accountOf: person, .open(region: "460000", insurance: "")))
    let check = AccountChange.checkIdentity(.face, .verified, provider: "公安", purpose: consent)
    try await registrar.submit(registrar.change(accountOf: person, check))
    let account = try await registrar.account(of: person)
    try await registrar.submit(
      AuthorisationMethods.grant {
        $0.name = consent
        $0.account = account
        $0.facts = AuthorisationFacts(
          kinds: [InvoiceContract.name], records: [], from: 20_250_101, until: 0, purpose: "理赔",
          expiresMs: registrar.clock.timeMs(inSeconds: 86_400), uses: 0, outlet: .counter)
        $0.facts.grantee = "bank"
      })
    let calls = chain.calls.count
    let lines = try await chain.preparations()
    for (subject, words) in [
      ("staff numbers", "--staff"), ("enrolments", "account import"), ("provider", "has none"),
      ("custodians", "bank"), ("index keys", "review-2"), ("consents: 1", consent),
    ] {
      #expect(
        lines.contains { $0.hasPrefix(subject) && $0.contains(words) }, "\(subject): \(lines)")
    }
    #expect(
      try await chain.preparations(hasKeeper: false).contains {
        $0.contains("index key") && $0.hasPrefix("consents")
      })
    #expect(chain.calls.count == calls)
  }
}
