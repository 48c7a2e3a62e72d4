import BuiltinContracts
import Foundation
import TestLedger
import TestSupport
import Testing

/// A released version of the rules gives the same bytes for ever.
///
/// To freeze a version, run `ExecutionTests` and `RelayTests` under it with
/// `YILIAN_RECORD_CHAINS=FOLDER`, with and without safeguards. Then run `freeze` with
/// `YILIAN_FREEZE_CHAINS=FOLDER`, and add the version to `frozen`.
struct FrozenRulesTests {
  private static let frozen: [UInt64] = [2]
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

  @Test(
    "The replay notices a change that is switched off",
    arguments: RuleChange.allCases.filter { frozen.contains($0.since) })
  func planted(change: RuleChange) throws {
    let book = LegacyInvoices.rules.without(change)
    let chains = try FrozenBlock.chains(ofRules: change.since)
    let differs = try chains.contains { try FrozenBlock.replay($0, under: book) != $0 }
    #expect(differs)
  }

  @Test("Recorded chains become the fixture of a version", .enabled(if: recordings != nil))
  func freeze() throws {
    var freezer = try ChainFreezer(recordings: #require(Self.recordings))
    try freezer.freeze(TestRules.version, of: LegacyInvoices.rules)
    try everyMethod(version: TestRules.version)
  }
}
