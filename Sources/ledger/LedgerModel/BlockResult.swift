public import Cryptography

/// All that executing a block changes. Nothing has been written yet.
public struct BlockResult: Sendable {
  /// An asset's new state; `before` is what it replaces.
  public struct Update: Sendable {
    public let asset: AssetID
    public let indexKey: Digest
    public let before: AssetState?
    public let after: AssetState

    package init(asset: AssetID, indexKey: Digest, before: AssetState?, after: AssetState) {
      self.asset = asset
      self.indexKey = indexKey
      self.before = before
      self.after = after
    }
  }

  /// A transaction that was executed here for the first time.
  public struct Executed: Sendable {
    public let id: Digest
    /// Whose it is, and under which key.
    public let submission: Submission
    /// Position of its first receipt in the operation log; the others follow.
    public let firstReceipt: UInt64
    public let receipts: [Receipt]

    package init(
      id: Digest, submission: Submission, firstReceipt: UInt64, receipts: [Receipt]
    ) {
      self.id = id
      self.submission = submission
      self.firstReceipt = firstReceipt
      self.receipts = receipts
    }
  }

  public let height: UInt64
  /// Size of the operation log before this block.
  public let logStart: UInt64
  /// New entries of the operation log, in order, each behind its domain byte.
  package private(set) var log: ByteList = ByteList()
  /// Their leaf hashes.
  public private(set) var leafHashes: [Digest] = []
  package var assets: ChangedAssets = ChangedAssets()
  /// Calls that were carried out in their bulk form.
  package var bulkCalls: Int = 0
  public package(set) var transactions: [Executed] = []

  /// The validators of the next epoch, if the block ends its epoch.
  public package(set) var nextEpoch: ValidatorSet?

  package init(height: UInt64, logStart: UInt64) {
    self.height = height
    self.logStart = logStart
  }

  /// Size of the operation log with what was logged so far.
  public var logSize: UInt64 { logStart + UInt64(log.count) }

  /// Copies of the new entries of the operation log, in order.
  public var records: [LogRecord] {
    log.ranges.compactMap { range in
      LogRecord(
        kind: LogRecord.kind(ofDomain: log.bytes[range.lowerBound]),
        bytes: Array(log.bytes[range].dropFirst()))
    }
  }

  /// Copies of the changed assets in the order of their index keys, each once.
  public var updates: [Update] { assets.changes.map(assets.update) }

  /// - Parameter digests: Of the entries of `log`.
  package mutating func set(log: ByteList, digests: [Digest], suite: any CryptoSuite) {
    self.log = log
    leafHashes = HashQueue.digests(of: log.count, domain: 0x00, suite) { position, entry in
      entry.append(LogRecord.kind(ofDomain: log.bytes[log.ranges[position].lowerBound]))
      entry.append(digest: digests[position])
    }
  }
}

extension ByteList {
  /// Log records, each behind its domain byte.
  package init(log records: [LogRecord]) {
    let entries = records.map { record in
      switch record {
      case .event(let bytes): [Domain.assetEvent.rawValue] + bytes
      case .receipt(let bytes): [Domain.receipt.rawValue] + bytes
      }
    }
    self.init(joining: entries)
  }
}
