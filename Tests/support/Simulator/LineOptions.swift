internal import TestSupport

/// Lines with a speed and a delay, and the large transactions that meet them.
package struct LineOptions: Hashable, Sendable {
  /// Of each node's line, in both directions. Further nodes have the last.
  package var megabitsPerSecond: [Int]
  /// One way.
  package var delayMs: UInt64
  /// The sizes of the large transactions.
  package var transactionBytes: [Int]
  /// At which a validator that drips gives its large messages.
  package var dripBytesPerSecond: Int = 1_000

  package init(megabitsPerSecond: [Int], delayMs: UInt64, transactionBytes: [Int]) {
    self.megabitsPerSecond = megabitsPerSecond
    self.delayMs = delayMs
    self.transactionBytes = transactionBytes
  }

  init(nodes: Int, _ generator: inout SeededGenerator) {
    let speeds = [2, 5, 10, 100]
    let common = generator.pick(speeds)
    let differs = generator.chance(percent: 50)
    megabitsPerSecond = (0..<nodes).map { _ in differs ? generator.pick(speeds) : common }
    delayMs = generator.delay(2...50)
    // Each validator gets a copy, so a large chain has smaller ones.
    let largest = nodes > 9 ? 150_000 : 900_000
    transactionBytes = (0..<generator.number(2...4)).map { _ in
      generator.number(largest / 2...largest)
    }
    dripBytesPerSecond = generator.pick([1_000, 20_000, 80_000])
  }

  func bytesPerSecond(of node: Int) -> Int {
    megabitsPerSecond[min(node, megabitsPerSecond.count - 1)] * 1_000_000 / 8
  }

  /// How long the slowest line takes to give all large transactions to so many peers.
  func transferMs(peers: Int) -> UInt64 {
    let slowest = megabitsPerSecond.indices.map(bytesPerSecond).min() ?? 1
    return UInt64(transactionBytes.reduce(0, +) * peers * 1_000 / slowest)
  }
}
