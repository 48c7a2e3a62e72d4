import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wire
import Wording

@testable import ChainWorkflows
@testable import MemoryNation

@Suite("Safeguards in files and proposals")
struct StartingRulesTests {
  private func province() throws -> Participants {
    try Participants(file: Checkout.root.appending(path: "genesis/province.json"))
  }

  private func genesis(_ participants: Participants, version: UInt64? = nil) throws -> WireGenesis {
    var genesis = WireGenesis()
    genesis.organisations = participants.organisations.map(\.wire)
    try StartingRules(version: version, participants: [participants]).write(to: &genesis)
    return genesis
  }

  @Test(
    "A new chain has the newest version and all safeguards, whichever its file names",
    arguments: [nil, [], ["payees"], ["payee"]] as [[String]?])
  func new(named: [String]?) throws {
    for var participants in [try province(), .province] {
      participants.safeguards = named
      let settings = try ChainSettings(genesis(participants).settings)
      #expect(settings.rulesVersion == TestRules.newest)
      #expect(settings.safeguards.enabled == Safeguard.allCases)
      #expect(settings.safeguards.registrars(of: "finance-bureau").last == "insurance-bureau")
    }
  }

  @Test("A version that is named has all safeguards that it knows", arguments: TestRules.all)
  func named(version: UInt64) throws {
    let rules = try StartingRules(version: version, participants: [.province])
    #expect(try rules.settings().safeguards.enabled == Safeguard.all(in: version))
    let namesCommand = rules.note(chain: "c")?.description.contains("yilian chain upgrade") ?? false
    #expect(namesCommand == (version < TestRules.newest))
  }

  @Test("Founders get an older version only if one of them names it")
  func parts() throws {
    let key = try SuiteID.intl.suite.generateSigningKey()
    func part(version: UInt64?) throws -> ChainPart {
      try ChainPart(
        suite: "intl", timeMs: 0, participants: Participants(organisations: [], members: []),
        keys: [:], nodes: [], rules: StartingRules(version: version, participants: []),
        signedWith: key)
    }
    let plain = try part(version: nil)
    // An earlier release wrote its own newest version, and the first one wrote none.
    for written: UInt64? in [nil, 2, 3] {
      var earlier = plain
      earlier.rulesVersion = written
      let settings = try ChainPart.rules([plain, earlier], version: nil).settings()
      #expect(settings.rulesVersion == TestRules.newest)
      #expect(settings.safeguards.enabled == Safeguard.allCases)
    }
    #expect(try ChainPart.rules([plain, part(version: 2)], version: nil).version == 2)
    #expect(try ChainPart.rules([plain], version: 3).version == 3)
  }

  @Test("Nobody proposes turning a safeguard off", arguments: Safeguard.allCases)
  func proposingOff(safeguard: Safeguard) async throws {
    let chain = try MemoryChain(rules: UInt64(TestRules.newest), safeguards: Safeguard.allCases)
    let settings = try WireSettings.changing(["\(safeguard.rawValue)=off"], rulesVersion: nil)
    let objection = await #expect(throws: Objection.self) {
      try await chain["finance-governor"].propose(
        "p", [WireChange(.setSettings(settings))], because: "", hours: 1, onStandstill: .warn
      ) { _ in }
    }
    #expect(objection?.cause == "governance.safeguard_off")
  }

  @Test("Another program's proposal to turn a safeguard off gets no yes, and may get a no")
  func votingOff() async throws {
    let chain = try MemoryChain(rules: UInt64(TestRules.newest), safeguards: Safeguard.allCases)
    let session = chain["finance-governor"]
    var call = WirePropose()
    call.proposal = "off"
    call.reason = "for a day"
    call.changes = [.with { $0.setSettings.lifted = ["payees"] }]
    call.deadlineMs = session.clock.nowMs() + 3_600_000
    try await session.submit(Plan(chain.ledger.prepareDecision("propose", call)))
    let proposal = try #require(try await chain.ledger.proposal("off").state)
    func vote(approves: Bool) async throws -> Plan {
      try await session.vote(
        on: "off", proposal, approves: approves, opinion: "seen", onStandstill: .warn
      ) { nil }
    }
    let alone = await #expect(throws: Objection.self) { try await vote(approves: true) }
    #expect(alone?.cause == "governance.safeguard_off")
    let governor = Governor(member: try await session.member()) { session.identity }
    let joint = JointDecision(on: chain.ledger, clock: session.clock) { _ in }
    let jointly = await #expect(throws: Objection.self) {
      try await joint.vote("off", by: [governor])
    }
    #expect(jointly?.cause == "governance.safeguard_off")
    try await session.submit(vote(approves: false))
    #expect(try await chain.ledger.proposal("off").state?.ballots.map(\.approve) == [false])
  }

  @Test("One decision moves a chain across several versions")
  func severalVersions() async throws {
    let chain = try MemoryChain("province", of: .province, rules: 2, safeguards: [])
    var shown: [WireChange] = []
    _ = try await chain[chain.governors[0].id].propose(
      "p", [.with { $0.setSettings.rulesVersion = 4 }], because: "", hours: 1, onStandstill: .refuse
    ) { shown.append($0) }
    #expect(shown.map(\.setSettings.rulesVersion) == [3, 4])
    try chain.decide(shown)
    #expect(try await chain.ledger.standing().settings.rulesVersion == 4)
  }

  @Test("Version 1 writes no settings")
  func first() throws {
    #expect(try !genesis(province(), version: 1).hasSettings)
  }

  @Test("A misspelt registrar, and an unknown version, are refused")
  func misspelt() throws {
    var wrong = try province()
    wrong.custodians?[0].registrars = ["insurance"]
    #expect(throws: Objection.self) { try genesis(wrong) }
    wrong.custodians?[0].organisation = "finance"
    #expect(throws: Never.self) { try genesis(wrong) }
    wrong.custodians?[0].levels = 2
    #expect(throws: Objection.self) { try genesis(wrong) }
    for version: UInt64 in [0, UInt64(TestRules.newest) + 1] {
      #expect(throws: Objection.self) { try genesis(province(), version: version) }
    }
  }

  @Test(
    "Each chain of the manual's manifests begins with all safeguards",
    arguments: ["bureau", "foreign", "ministry", "reimbursement", "three-chains", "two-provinces"])
  func manifests(name: String) throws {
    let file = Checkout.root.appending(path: "genesis/\(name).json")
    for chain in try Files.decode(ChainsManifest.self, from: file).chains {
      let participants = try #require(chain.participants)
      let settings = try ChainSettings(genesis(participants, version: chain.rulesVersion).settings)
      #expect(settings.safeguards.enabled == Safeguard.allCases)
    }
  }

  @Test("A proposal says every safeguard and custodian that it changes")
  func words() throws {
    let settings = try WireSettings.changing(
      ["payees=on", "listing=off", "heartbeat_ms=500"], rulesVersion: nil,
      custodian: ["a", "2", "b"])
    #expect(
      WireChange(.setSettings(settings)).words.description
        == "set heartbeat_ms=500 payees=on listing=off, set custodian a: levels of approval 2, "
        + "other registrars b")
  }

  @Test(
    "A safeguard is either on or off",
    arguments: [["payees=1"], ["payees"], ["payee=on"], ["payees=on", "payees=off"]])
  func unclear(set: [String]) {
    #expect(throws: Objection.self) { try WireSettings.changing(set, rulesVersion: nil) }
  }
}
