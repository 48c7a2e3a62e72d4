internal import Cryptography
package import Execution
internal import Foundation
package import LedgerModel

/// Writes the blocks of a test chain into the folder `YILIAN_RECORD_CHAINS`, if that is set.
/// `ChainFreezer` chooses among them.
package struct ChainRecorder: Sendable {
  struct Entry: Codable {
    /// The file of the block before; `nil` for a genesis.
    let parent: String?
    let block: FrozenBlock
    /// The outcomes and kinds of events that the block is an example of.
    let features: [String]
  }

  private static let heightMax: UInt64 = 400
  private static let blockBytesMax: Int = 64_000
  private static let target: String? = ProcessInfo.processInfo.environment["YILIAN_RECORD_CHAINS"]

  /// `nil` once the chain is too large for a fixture, or a block of it was not recorded.
  private var folder: URL? = Self.target.map { URL(filePath: $0) }
  private var parent: String?
  private var height: UInt64 = 0
  private var settings: ChainSettings

  package init(_ genesis: Genesis) throws {
    settings = genesis.settings
    try write(FrozenBlock(height: 0, timeMs: genesis.timeMs, input: [Data(genesis.document)]), [])
  }

  package mutating func record(
    _ transactions: [Transaction], timeMs: UInt64, endingEpoch: EpochEnd?, _ result: BlockResult
  ) throws {
    height += 1
    if result.height != height { folder = nil }
    guard folder != nil else { return }
    let packets = try FrozenBlock.refusedPackets(of: result)
    let block = FrozenBlock(
      height: result.height, timeMs: timeMs,
      input: transactions.map { Data($0.encoded(withAttachments: false)) },
      epoch: endingEpoch?.epoch, executedHeight: endingEpoch?.executedHeight,
      rules: settings.rulesVersion, receipts: FrozenBlock.receipts(of: result),
      refusedPackets: packets.isEmpty ? nil : packets)
    if block.height > Self.heightMax || block.input.map(\.count).reduce(0, +) > Self.blockBytesMax {
      folder = nil
    }
    let accepted = block.receipts.filter { !$0.contains(" ") }
    var features = accepted + block.codes
    if !settings.safeguards.enabled.isEmpty {
      features += accepted.map { "\($0) with safeguards" }
    }
    for case .event(let bytes) in result.records {
      let event = try AssetEvent(decoding: bytes)
      // A record's every operation counts. Lists and other assets have a dot in their namespace.
      let namespace = event.asset.namespace
      features.append("\(namespace)/\(namespace.contains(".") ? "" : event.operation)")
    }
    try write(block, Set(features).sorted())
    for update in result.updates where update.asset == ChainSettings.asset {
      settings = try ChainSettings(decoding: update.after.value)
    }
  }

  private mutating func write(_ block: FrozenBlock, _ features: [String]) throws {
    guard let folder else { return }
    let line = try JSONLines.line(Entry(parent: parent, block: block, features: features))
    let name = SuiteID.intl.suite.hash(.query, Array(line)).hex
    try line.write(to: folder.appending(path: name))
    parent = name
  }
}
