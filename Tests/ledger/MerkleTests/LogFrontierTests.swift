import Cryptography
import Merkle
import TestSupport
import Testing

@Suite("Frontiers of the operation log") struct LogFrontierTests {
  @Test("A proof of any leaf in a log of any size gives the frontier that appending gives")
  func agreement() throws {
    let suite = SuiteID.intl.suite
    var random = SeededGenerator(seed: 9162)
    let leaves = (0..<35).map { _ in random.digest() }
    var log = MerkleLog(suite: suite)
    _ = log.append(leaves)
    var frontier = try #require(LogFrontier(size: 0, peaks: []))
    for leaf in leaves {
      for size in frontier.size + 1...log.size {
        let proof = try log.inclusionProof(
          of: frontier.size, inSize: size, pages: FixedPages(answer: nil))
        #expect(LogFrontier(before: proof) == frontier)
      }
      frontier.append(leaf, suite: suite)
    }
    #expect(LogFrontier(size: 36, peaks: frontier.peaks) == nil)
  }
}
