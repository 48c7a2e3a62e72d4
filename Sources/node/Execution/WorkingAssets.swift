internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel

/// The assets and the log of a block while it is executed.
///
/// Assets are loaded once and changed event by event. Contracts see no digests, so nothing is
/// hashed before the block has run, and then many messages at a time.
struct WorkingAssets: Sendable {
  private struct Asset {
    let id: AssetID
    let indexKey: Digest
    let loaded: AssetState?
    var current: AssetValue?
  }

  private struct Event {
    /// Place in `assets`.
    let asset: Int
    let pending: PendingEvent
    let transactionID: Digest
    let callIndex: Int
    /// In the operation log.
    let position: UInt64
    let before: AssetValue?

    var sequence: UInt64 { before?.eventCount ?? 0 }
  }

  private let suite: any CryptoSuite
  private let block: BlockPlace
  private let logStart: UInt64
  private var places: [AssetID: Int] = [:]
  private var assets: [Asset] = []
  private var events: [Event] = []
  private var transactions: [BlockResult.Executed] = []
  /// Size of the operation log with what was logged so far.
  private(set) var logSize: UInt64

  /// - Parameter logSize: Size of the operation log before the block.
  init(suite: any CryptoSuite, block: BlockPlace, logSize: UInt64) {
    (self.suite, self.block, logStart, self.logSize) = (suite, block, logSize, logSize)
  }

  /// Makes room at once: most calls change a record and a list.
  mutating func reserve(forCalls count: Int) {
    places.reserveCapacity(2 * count + 16)
    assets.reserveCapacity(2 * count + 16)
    events.reserveCapacity(2 * count)
  }

  /// Loads those that are not there yet.
  mutating func load(_ ids: [AssetID], from state: some StateView) throws(StateFault) {
    var missing: [AssetID] = []
    for id in ids where places[id] == nil {
      places[id] = assets.count + missing.count
      missing.append(id)
    }
    guard !missing.isEmpty else { return }
    let keys = AssetID.indexKeys(of: missing, suite)
    for (id, (key, loaded)) in zip(missing, zip(keys, try state.assets(keys))) {
      assets.append(
        Asset(id: id, indexKey: key, loaded: loaded, current: loaded.map(AssetValue.init)))
    }
  }

  /// The assets as they are now, for a contract.
  var reader: @Sendable (AssetID) -> AssetValue? {
    { [places, assets] id in places[id].flatMap { assets[$0].current } }
  }

  func state(_ id: AssetID) -> AssetValue? { places[id].flatMap { assets[$0].current } }

  /// Appends the event to its asset's trail; an asset that was not loaded is new.
  mutating func apply(_ event: PendingEvent, transactionID: Digest, callIndex: Int) {
    let place = places[event.asset] ?? assets.count
    if place == assets.count {
      places[event.asset] = place
      assets.append(Asset(id: event.asset, indexKey: event.asset.indexKey(suite), loaded: nil))
    }
    let before = assets[place].current
    events.append(
      Event(
        asset: place, pending: event, transactionID: transactionID, callIndex: callIndex,
        position: logSize, before: before))
    assets[place].current = event.value(after: before)
    logSize += 1
  }

  /// Takes back the events from a position on, which lies after the newest receipt.
  mutating func undo(from position: UInt64) {
    while logSize > position, let event = events.popLast() {
      assets[event.asset].current = event.before
      logSize -= 1
    }
  }

  /// Logs what became of the calls of a transaction.
  mutating func record(_ receipts: [Receipt], of transaction: Transaction) {
    transactions.append(
      BlockResult.Executed(
        id: transaction.id, submission: transaction.submission, firstReceipt: logSize,
        receipts: receipts))
    logSize += UInt64(receipts.count)
  }
}

// From what happened to what is committed to.
extension WorkingAssets {
  private typealias Log = [(record: LogRecord, digest: Digest)]

  /// What the block changed, with all digests.
  func result() -> BlockResult {
    var log = Log(repeating: (.event([]), .zero), count: Int(logSize - logStart))
    let leaves = logEvents(&log)
    logReceipts(&log)
    var result = BlockResult(height: block.height, logStart: logStart)
    result.log(log, suite: suite)
    result.transactions = transactions
    let order = assets.indices.map { (key: assets[$0].indexKey, place: $0) }
    result.updates = order.sorted { $0.key < $1.key }.compactMap { key, place in
      guard let leaf = leaves[place], let current = assets[place].current else { return nil }
      return BlockResult.Update(
        asset: assets[place].id, indexKey: key, before: assets[place].loaded,
        after: AssetState(leaf: leaf, value: current.value, closed: current.closed))
    }
    return result
  }

  /// - Returns: The new leaf of each asset that has one.
  private func logEvents(_ log: inout Log) -> [AssetLeaf?] {
    let values = suite.valueDigests(
      events.map { (assets[$0.asset].indexKey, $0.pending.value(after: nil)) })
    var leaves = [AssetLeaf?](repeating: nil, count: assets.count)
    for wave in waves {
      let records = wave.map { index in
        let place = events[index].asset
        return encode(
          events[index], values[index], after: leaves[place] ?? assets[place].loaded?.leaf)
      }
      for (index, (record, digest)) in zip(wave, zip(records, suite.hashes(.assetEvent, records))) {
        let position = events[index].position
        log[Int(position - logStart)] = (.event(record), digest)
        leaves[events[index].asset] = AssetLeaf(
          sequence: events[index].sequence, head: digest, valueDigest: values[index],
          position: position)
      }
    }
    return leaves
  }

  /// An event names the digest of the one before it. So the first events of all assets are hashed
  /// together, then the second ones, and so on.
  private var waves: [[Int]] {
    var waves: [[Int]] = []
    var counts = [Int](repeating: 0, count: assets.count)
    for index in events.indices {
      let place = events[index].asset
      if counts[place] == waves.count { waves.append([]) }
      waves[counts[place]].append(index)
      counts[place] += 1
    }
    return waves
  }

  private func encode(_ event: Event, _ value: Digest, after leaf: AssetLeaf?) -> [UInt8] {
    AssetEvent(
      asset: event.pending.asset, sequence: event.sequence, previous: leaf?.head ?? .zero,
      previousPosition: leaf?.position ?? 0, operation: event.pending.operation,
      valueDigest: value, actor: event.pending.actor, transactionID: event.transactionID,
      callIndex: event.callIndex, height: block.height, timeMs: block.timeMs,
      details: event.pending.details
    ).encoded
  }

  private func logReceipts(_ log: inout Log) {
    let records = transactions.flatMap { $0.receipts.map(\.encoded) }
    let positions = transactions.flatMap {
      $0.firstReceipt..<$0.firstReceipt + UInt64($0.receipts.count)
    }
    for (position, (record, digest)) in zip(
      positions, zip(records, suite.hashes(.receipt, records)))
    {
      log[Int(position - logStart)] = (.receipt(record), digest)
    }
  }
}
