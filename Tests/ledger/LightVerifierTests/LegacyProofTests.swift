import Cryptography
import Foundation
import LedgerModel
import LedgerStore
import LightVerifier
import TestLedger
import TestSupport
import Testing
import Wire

@Suite("Proofs of commit 4ac7929")
struct LegacyProofTests {
  private func released(_ name: String) throws -> [UInt8] {
    [UInt8](try Data(contentsOf: Checkout.fixtures.appending(path: "releases/4ac7929/\(name)")))
  }

  private func bundle(_ name: String) throws -> WireProofBundle {
    try WireProofBundle(strict: released(name), limit: Limits.bundleBytes)
  }

  @Test(arguments: ["value", "absence", "trail", "record", "consistency", "all"])
  func goldenBundlesAreProvenAndNoAlteredOneIs(name: String) throws {
    let verifier = LightVerifier(genesis: try Genesis(document: released("golden/genesis.json")))
    let golden = try bundle("golden/golden-\(name)")
    let verified = try verifier.verify(golden)
    #expect(verified.facts.count == golden.items.count)
    #expect(verified.isLegacy == !["record", "consistency"].contains(name))
    // An altered name may be just as absent.
    guard ["value", "trail"].contains(name) else { return }
    let item = golden.items[0].encoded
    for index in item.indices {
      var (bytes, altered) = (item, golden)
      bytes[index] ^= 1
      guard let other = try? WireProofItem(strict: bytes, limit: bytes.count) else { continue }
      altered.items = [other]
      #expect(throws: ProofFault.self) { try verifier.verify(altered) }
    }
  }

  @Test func everyAbsenceIsProvenForACallerWhoKnowsTheFormat() throws {
    let genesis = try Genesis(document: released("proofs/genesis.json"))
    let verifier = try #require(LightVerifier(legacy: genesis))
    for number in 1...6 {
      #expect(try verifier.verify(bundle("proofs/absence-\(number).bundle")).isLegacy)
    }
  }

  @Test func settingsWithoutAVersionServeToVerifyOnly() throws {
    let text = String(decoding: try released("golden/genesis.json"), as: UTF8.self)
    let document = Array(#"{"settings": {"heartbeat_ms": 200000},"#.utf8) + text.dropFirst().utf8
    #expect(throws: ModelFault.self) { try Genesis(document: document) }
    #expect(try Genesis(document: document, admitsLegacy: true).mayBeLegacy)
  }

  @Test(arguments: [1, 3, 8, 40])
  func noLegacyFormForgesAProofOfTodaysChain(notes: Int) throws {
    let forger = try Forger(try TestWorld(), notes: notes)
    let genesis = forger.sample.world.genesis
    let (absences, credulous) = (
      try forger.absences(), try #require(LightVerifier(legacy: genesis))
    )
    // Each would pass if the legacy rule for keys counted without a sign of that format.
    #expect(!absences.isEmpty && absences.allSatisfy { (try? credulous.verify($0)) != nil })
    for forged in try absences + forger.values() {
      #expect(throws: ProofFault.self) { try LightVerifier(genesis: genesis).verify(forged) }
      var beside = forged
      beside.items += try bundle("golden/golden-value").items
      #expect(throws: ProofFault.self) { try LightVerifier(genesis: genesis).verify(beside) }
    }
  }

  @Test func theClientsAreTriedWithTheSameForgeries() throws {
    let world = try TestWorld { $0.settings = ChainSettings.standard.wire }
    #expect(LightVerifier(legacy: world.genesis) == nil)
    let forger = try Forger(world, notes: 4)
    var files = [
      "genesis.json": world.genesis.document, "value.bundle": try forger.values()[0].encoded,
    ]
    for (number, forged) in try forger.absences().enumerated() {
      files["absence-\(number).bundle"] = forged.encoded
    }
    for (name, bytes) in files {
      let file = Checkout.fixtures.appending(path: "forged/\(name)")
      if ProcessInfo.processInfo.environment["YILIAN_WRITE_FIXTURES"] != nil {
        try Data(bytes).write(to: file)
      }
      #expect([UInt8](try Data(contentsOf: file)) == bytes)
    }
  }
}

/// A node of today's chain that answers in the legacy forms.
private struct Forger {
  var sample: TestLedger
  let assets: [AssetID]

  init(_ world: TestWorld, notes: Int) throws {
    sample = try TestLedger(world)
    try sample.put((0..<notes).map { (key: "\($0)", text: "text") })
    try sample.put()
    assets = sample.results.flatMap(\.updates).map(\.asset)
  }

  /// For each asset whose legacy key is another one: the true path to that key.
  func absences() throws -> [WireProofBundle] {
    let suite = sample.world.suite
    return try assets.filter { $0.legacyIndexKey(suite) != $0.indexKey(suite) }.map { asset in
      let key = asset.legacyIndexKey(suite)
      let namespace = key.bit(0) ? "other" : "public.other"
      let near = (0...).lazy.map { AssetID(namespace: namespace, key: "\($0)") }.first {
        let other = $0.indexKey(suite)
        return (0..<12).allSatisfy { other.bit($0) == key.bit($0) }
      }
      var bundle = try sample.bundle { [try $0.prove(try #require(near), at: $1)] }
      bundle.items[0].absence.namespace = asset.namespace
      bundle.items[0].absence.key = asset.key
      return bundle
    }
  }

  /// Values that take the closed part's digest for their beginning, and so have the same digest in
  /// the legacy format: under the true leaf, and under that leaf as a message.
  func values() throws -> [WireProofBundle] {
    let suite = sample.world.suite
    return try assets.filter { $0.legacyIndexKey(suite) == $0.indexKey(suite) }.flatMap { asset in
      var plain = try sample.bundle { [try $0.prove(asset, at: $1)] }
      plain.items[0].value.value = Digest.zero.bytes.data + plain.items[0].value.value
      let leaf = try AssetLeaf(decoding: plain.items[0].value.leaf.octets)
      var (message, writer) = (plain, WireWriter(capacity: 80))
      writer.bytes(2, leaf.head.bytes)
      writer.bytes(3, leaf.valueDigest.bytes)
      writer.uint64(4, leaf.position)
      message.items[0].value.leaf = writer.bytes.data
      return [plain, message]
    }
  }
}
