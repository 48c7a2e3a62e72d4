import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wire
import Wording
import Workflows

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

  @Test("A new chain has the newest version, and the safeguards that its file names")
  func new() throws {
    let settings = try ChainSettings(genesis(province()).settings)
    #expect(settings.rulesVersion == TestRules.newest)
    #expect(settings.safeguards.enabled == Safeguard.all(in: 2))
    #expect(settings.safeguards.registrars(of: "finance-bureau").last == "insurance-bureau")
    #expect(try StartingRules(version: 2, participants: [province()]).note(chain: "c") == nil)
    for version in TestRules.all {
      let all = try StartingRules(version: version, participants: [province()], allSafeguards: true)
      #expect(try all.settings().safeguards.enabled == Safeguard.all(in: version))
      #expect((all.note(chain: "c") == nil) == (version > 1))
    }

    let plain = try StartingRules(version: nil, participants: [.province])
    #expect(try plain.settings().safeguards.enabled.isEmpty)
    #expect(plain.note(chain: "c")?.description.contains("off on c: payees, custodians") == true)
  }

  @Test("Without a version, all safeguards are the eight of version 3, and the ninth is named")
  func releasedMeaning() throws {
    let rules = try StartingRules(version: nil, participants: [.province], allSafeguards: true)
    #expect(try rules.settings().safeguards.enabled == Safeguard.all(in: 3))
    #expect(rules.note(chain: "c")?.description.contains("off on c: authors.") == true)
    let gaps = SafeguardGap.all(in: try rules.settings())
    #expect(gaps.map(\.safeguard) == [.authors])
    #expect(gaps.first?.words.description.contains("Turn it on with") == true)
  }

  @Test("A safeguard that is off names the version that it needs", arguments: TestRules.all)
  func gaps(version: UInt64) throws {
    let rules = try StartingRules(version: version, participants: [.province])
    let gaps = SafeguardGap.all(in: try rules.settings())
    #expect(gaps.map(\.safeguard) == Safeguard.allCases)
    for gap in gaps {
      let (words, since) = (gap.words.description, gap.safeguard.since)
      #expect(words.contains("--set \(gap.safeguard.rawValue)=on"))
      #expect(words.contains("Move to protocol version \(since)") == (version < since))
    }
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

  @Test("Version 1 writes no settings, and says that the safeguards are left out")
  func first() throws {
    #expect(try !genesis(province(), version: 1).hasSettings)
    let note = try StartingRules(version: 1, participants: [province()]).note(chain: "c")
    #expect(note?.description.contains("left out") == true)
  }

  @Test("A misspelt safeguard or registrar, and an unknown version, are refused")
  func misspelt() throws {
    var wrong = try province()
    wrong.safeguards = ["payee"]
    #expect(throws: ModelFault.self) { try genesis(wrong) }
    wrong = try province()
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
    "Each manifest of the manual is the released one with the safeguards of version 2",
    arguments: ["bureau", "ministry", "reimbursement", "three-chains", "two-provinces"])
  func manifests(name: String) throws {
    func read(_ folder: String) throws -> ChainsManifest {
      try Files.decode(
        ChainsManifest.self, from: Checkout.root.appending(path: "\(folder)/\(name).json"))
    }
    var manifest = try read("genesis")
    for index in manifest.chains.indices {
      let settings = try genesis(#require(manifest.chains[index].participants)).settings
      #expect(try ChainSettings(settings).safeguards.enabled == Safeguard.all(in: 2))
      manifest.chains[index].participants?.safeguards = nil
      manifest.chains[index].participants?.custodians = nil
    }
    #expect(try manifest == read("network"))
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
