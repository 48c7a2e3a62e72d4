import BuiltinContracts
import Foundation
import TestLedger
import TestSupport
import Testing

@testable import LedgerModel

/// A released version of the rules gives the same bytes for ever.
///
/// docs/spec/19-frozen-formats.md says how to freeze one.
struct FrozenRulesTests {
  /// Codes that the stored chains of some versions cannot have.
  private struct Absence: Decodable {
    let versions: [UInt64]
    let codes: [String]
    let reason: String
  }

  private static let frozen: [UInt64] = [1, 2, 3, 4]
  private static let recordings = ProcessInfo.processInfo.environment["YILIAN_FREEZE_CHAINS"]

  @Test("Stored chains replay to the same receipts and roots", arguments: frozen)
  func replay(version: UInt64) throws {
    for chain in try FrozenBlock.chains(ofRules: version) {
      let replayed = try FrozenBlock.replay(chain, under: LegacyInvoices.rules)
      for (now, stored) in zip(replayed, chain) where now != stored {
        Issue.record(
          """
          block \(stored.height) had \(stored.receipts) and the roots \(stored.roots); \
          now it has \(now.receipts) and \(now.roots)
          """)
        break
      }
    }
  }

  @Test("The stored chains have an accepted call of every method", arguments: frozen)
  func everyMethod(version: UInt64) throws {
    let blocks = try FrozenBlock.chains(ofRules: version).joined().filter { $0.rules == version }
    let receipts = Set(blocks.flatMap(\.receipts))
    let methods = BuiltinContracts.rules.contracts(ofVersion: version).flatMap { name, contract in
      contract.methods.map { "\(name).\($0.name)" }
    }
    #expect(Set(methods).subtracting(receipts).sorted() == [])
  }

  // The released file of version 2 lacks some codes, and does not list refused packets.
  @Test("The stored chains have a refusal with every code", arguments: frozen.filter { $0 != 2 })
  func everyRefusal(version: UInt64) throws {
    let blocks = try FrozenBlock.chains(ofRules: version).joined().filter { $0.rules == version }
    let declared: [Refusal.Code] =
      Refusal.Code.ledger + Records.codes + BuiltinContracts.all.flatMap(\.codes)
    let ofRetirements = [Refusal.Code.channelInUse, .retiredChain]
    var missing = Set(declared.map(\.name)).subtracting(blocks.flatMap(\.codes))
    if version < RuleChange.retiredChains.since { missing.subtract(ofRetirements.map(\.name)) }
    let name = version < 4 ? "rules" : "rules-\(version)"
    let file = Checkout.fixtures.appending(path: "ledgers/\(name)-absent-refusals.json")
    let absences = try JSONDecoder().decode([Absence].self, from: Data(contentsOf: file))
    for absence in absences where absence.versions.contains(version) {
      let wrong = absence.codes.filter { !missing.contains($0) }
      #expect(wrong == [], "stored or not declared, but excepted with: \(absence.reason)")
      missing.subtract(absence.codes)
    }
    #expect(missing.sorted() == [])
  }

  @Test(
    "The replay notices a change that is switched off",
    arguments: RuleChange.allCases.filter { frozen.contains($0.since) })
  func planted(change: RuleChange) throws {
    let book = LegacyInvoices.rules.without(change)
    let chains = try FrozenBlock.chains(ofRules: change.since)
    let name = "\(change)"
    let examples = chains.filter { chain in chain.contains { $0.changes?.contains(name) == true } }
    let differs = try (examples + chains).contains { try FrozenBlock.replay($0, under: book) != $0 }
    #expect(differs)
  }

  @Test("Recorded chains become the fixture of a version", .enabled(if: recordings != nil))
  func freeze() throws {
    var freezer = try ChainFreezer(recordings: #require(Self.recordings))
    try freezer.freeze(TestRules.version, of: LegacyInvoices.rules)
    try everyMethod(version: TestRules.version)
    try everyRefusal(version: TestRules.version)
  }
}
