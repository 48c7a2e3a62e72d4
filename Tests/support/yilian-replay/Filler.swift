internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import LedgerStore
internal import TestLedger
internal import TestSupport

/// Gives a ledger the index of a large one, in a fraction of the time and disk that records take.
///
/// Its assets have random keys and nothing else: no name, value, event or content.
struct Filler {
  private static let blockAssets = 32_768
  /// The log's positions number the segments of values, and a segment holds more assets than this.
  private static let assetsPerLogRecord = 32

  private let chain: TestLedger
  private var generator: SeededGenerator

  init(_ chain: TestLedger) {
    self.chain = chain
    generator = SeededGenerator(seed: chain.height)
  }

  mutating func add(assets count: Int) throws {
    // New pages have room to spare. The second sweep fills them as far as records would.
    try sweep(count - count / 4)
    try sweep(count / 4)
    // The checkpoint is of the state that the newest header commits to.
    try commit([])
    chain.ledger.saveIndex()
  }

  /// Sets keys all over the index, and makes a checkpoint after each interval.
  /// - Returns: The bytes written to the file for each key, from one whole checkpoint to the next.
  mutating func checkpointBytes(every interval: Int, in file: String) throws -> Int {
    var written = 0
    var keys = 0
    var wholes = 0
    while wholes < 2 {
      let before = try Self.size(of: file)
      try sweep(interval)
      try commit([])
      chain.ledger.saveIndex()
      let after = try Self.size(of: file)
      if wholes == 1 {
        written += after > before ? after - before : after
        keys += interval
      }
      if after <= before { wholes += 1 }
    }
    return written / keys
  }

  private static func size(of file: String) throws -> Int {
    try FileManager.default.attributesOfItem(atPath: file)[.size] as? Int ?? 0
  }

  /// Goes through the keys of private assets in order, so that each page is written once.
  private mutating func sweep(_ count: Int) throws {
    let (blocks, half) = (count / Self.blockAssets + 1, UInt64(1) << 63)
    let width = half / UInt64(blocks)
    var bytes: [UInt8] = []
    for block in 0..<blocks {
      let start = half + UInt64(block) * width
      let firstWords = (0..<(count + block) / blocks).map { _ in start + generator.next() % width }
      let keys = firstWords.sorted().map { first in
        bytes.removeAll(keepingCapacity: true)
        bytes.append(bigEndian: first)
        while bytes.count < Digest.byteCount { bytes.append(bigEndian: generator.next()) }
        return bytes.digest(at: 0)
      }
      try commit(keys)
    }
  }

  private func commit(_ keys: [Digest]) throws {
    let leaf = AssetLeaf(sequence: 0, head: .zero, valueDigest: .zero, position: 0)
    let state = ChangedAssets.State(leaf: leaf, value: 0..<0, closed: 0..<0)
    let log = [LogRecord](repeating: .event([]), count: keys.count / Self.assetsPerLogRecord + 1)
    let block = try chain.block()
    var result = BlockResult(height: block.header.height, logStart: chain.ledger.executed.logSize)
    result.assets = ChangedAssets(
      keys.map { ChangedAssets.Change(name: 0..<0, indexKey: $0, before: nil, after: state) })
    let suite = chain.world.suite
    let digest = suite.hash(.assetEvent, [UInt8]())
    result.set(log: ByteList(log: log), digests: log.map { _ in digest }, suite: suite)
    try chain.ledger.commit(result, of: block, sync: false)
  }
}
