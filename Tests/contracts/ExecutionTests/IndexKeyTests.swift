import BuiltinContracts
import LedgerModel
import TestSupport
import Testing
import Wire

/// The key of the blind index is replaced by a joint decision.
struct IndexKeyTests {
  static let recorders = TestRules.version > 1 ? TestChain.recorders : []
  static let keepers = recorders + ["employer", "relative", "former"]

  @Test("All who have the index key get the next one in one decision, and the former with it")
  func replaced() throws {
    var chain = try TestChain()
    let change = WireChange(.replaceIndexKey(.next(1, for: Self.keepers)))
    try chain.givenDecision("p", change)
    #expect(try chain.registered("relative")?.indexGeneration == 0)

    try chain.endEpoch()

    for keeper in Self.keepers {
      let member = try #require(try chain.registered(keeper))
      #expect(member.indexGeneration == 1)
      #expect(member.wrappedIndexKey == [UInt8](repeating: 1, count: 80))
    }
    #expect(try chain.registered("fund")?.wrappedIndexKey == [])
    let index = try chain.indexKey()
    #expect(index.keepers == Self.keepers)
    #expect(index.generation == 1)
    #expect(index.former == change.replaceIndexKey.former)
    #expect(try chain.operations(BlindIndexKey.asset) == ["genesis", "replaceIndexKey"])
  }

  @Test("Who lost the index key gets no other one, and a newcomer gets the next")
  func others() throws {
    var chain = try TestChain()
    var lost = WireMemberKeys()
    lost.member = "relative"
    lost.sealingKey = try #require(try chain.registered("relative")).sealingKey.data
    let newcomer = try chain.newMember("n") {
      $0.wrappedIndexKey = [UInt8](repeating: 5, count: 80).data
    }
    try chain.givenDecision(
      "p", WireChange(.replaceMemberKeys(lost)), WireChange(.addMember(newcomer)),
      WireChange(.replaceIndexKey(.next(1, for: Self.recorders + ["employer", "former", "n"]))))

    try chain.endEpoch()

    #expect(try chain.proposal("p").status == .applied)
    #expect(try chain.registered("relative")?.wrappedIndexKey == [])
    #expect(try chain.registered("n")?.indexGeneration == 1)
    #expect(try chain.indexKey().keepers == Self.recorders + ["employer", "former", "n"])
  }

  @Test("A member is not given a key that was replaced since this was proposed")
  func late() throws {
    var chain = try TestChain()
    let newcomer = try chain.newMember("n") {
      $0.wrappedIndexKey = [UInt8](repeating: 5, count: 80).data
    }
    try chain.givenDecision("p", WireChange(.replaceIndexKey(.next(1, for: Self.keepers))))
    try chain.givenDecision("q", WireChange(.addMember(newcomer)))

    try chain.endEpoch()

    let second = try chain.proposal("q")
    #expect(second.status == .impossible)
    #expect(second.obstacle.field == "changes[0].add_member.index_generation")
    #expect(try chain.registered("n") == nil)
  }

  @Test("An invoice of a former key's time is reversed under the newest, and stays its payer's")
  func reversed() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    let red = try chain.red("2", of: "1") {
      $0.subjects.subjects[0].tag = ([0x12] + [UInt8](repeating: 0x77, count: 31)).data
    }

    try chain.given("hospital", red)

    #expect(try chain.totals(TestChain.payer).records == 0)
    #expect(chain.asset(TestChain.asset("2"))?.closed == chain.asset(TestChain.asset("1"))?.closed)
  }
}

extension TestChain {
  func indexKey() throws -> WireIndexKey {
    try BlindIndexKey.record(decoding: asset(BlindIndexKey.asset)?.value ?? [])
  }
}

extension WireIndexKeyReplacement {
  /// A key for these members; nodes look at lengths alone.
  static func next(_ generation: UInt32, for keepers: [String]) -> Self {
    var key = Self()
    key.generation = generation
    key.keepers = keepers.map { id in
      var keeper = WireKeeperKey()
      keeper.member = id
      keeper.wrappedIndexKey = [UInt8](repeating: 1, count: 80).data
      return keeper
    }
    key.former = (0..<generation).map { [UInt8](repeating: UInt8($0), count: 72).data }
    return key
  }
}
