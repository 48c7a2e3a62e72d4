import Cryptography
import Merkle
import TestSupport
import Testing

@Suite("Nodes that remember their inner hashes")
struct InnerHashesTests {
  /// Gives nodes back as an update made them, without encoding.
  private struct Kept: IndexNodeSource {
    var nodes: [NodeKey: IndexNode] = [:]

    func node(_ key: NodeKey) throws(Never) -> IndexNode? { nodes[key] }
  }

  @Test("After each of many small updates the root is that of a tree built anew")
  func sameRoot() throws {
    let suite = SuiteID.sm.suite
    var random = SeededGenerator(seed: 3)
    func digest() -> Digest {
      let byte = [UInt8.random(in: 0...255, using: &random)]
      return suite.hash(byte.span)
    }
    var (kept, all) = (Kept(), [(key: Digest, value: Digest)]())
    var base: IndexVersion?
    for round in 1...120 {
      let version = IndexVersion(UInt64(round))
      let entries = (0...round % 5).map { _ in (key: digest(), value: digest()) }
      all += entries
      let update = try IndexTree(suite: suite, source: kept).update(
        entries, base: base, to: version)
      for (key, node) in update.newNodes { kept.nodes[key] = node }
      base = update.version
      let anew = try IndexTree(suite: suite, source: Kept()).update(all, base: nil, to: version)
      #expect(update.root == anew.root, "round \(round)")
    }
  }
}
