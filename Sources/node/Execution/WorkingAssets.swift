internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import Wire

/// The assets and the log of a block while it is executed.
///
/// Assets are loaded once and changed event by event. Contracts see no digests, so nothing is
/// hashed before the block has run, and then many messages at a time.
struct WorkingAssets: Sendable {
  var table: AssetTable
  private let suite: any CryptoSuite
  private let block: BlockPlace
  private let logStart: UInt64
  /// The numbers in `table` of the assets that plain methods have named.
  private var numbers: [AssetID: Int] = [:]
  private var transactions: [BlockResult.Executed] = []
  private var bulkCalls: Int = 0

  /// - Parameters:
  ///   - logSize: Size of the operation log before the block.
  ///   - calls: About how many will run.
  init(suite: any CryptoSuite, block: BlockPlace, logSize: UInt64, calls: Int = 0) {
    (self.suite, self.block, logStart) = (suite, block, logSize)
    table = AssetTable(logSize: logSize, calls: calls)
  }

  /// Size of the operation log with what was logged so far.
  var logSize: UInt64 { table.logSize }

  /// Notes assets for the next `load`.
  mutating func name(_ ids: [AssetID]) {
    for id in ids where numbers[id] == nil {
      numbers[id] = table.nameCount
      table.name(id)
    }
  }

  /// Loads those that are not there yet, and all that were named.
  mutating func load(_ ids: [AssetID], from state: some StateView) throws(StateFault) {
    name(ids)
    try table.load(suite, read: state.assets)
  }

  /// The assets as they are now, for a contract.
  var reader: @Sendable (AssetID) -> AssetValue? {
    { [numbers, table] id in numbers[id].flatMap(table.copy) }
  }

  func state(_ id: AssetID) -> AssetValue? { numbers[id].flatMap { table.copy(of: $0) } }

  /// Appends the event to its asset's trail; an asset that was not loaded is new.
  mutating func apply(_ event: PendingEvent, transactionID: Digest, callIndex: Int) {
    let number = numbers[event.asset] ?? table.nameCount
    if number == table.nameCount {
      name([event.asset])
      table.load(suite) { _ in [] }
    }
    table.append(event, to: number, transactionID: transactionID, callIndex: callIndex)
  }

  /// Carries out a call in its bulk form.
  /// - Returns: The number of its events; `nil` if the call is for the plain method.
  mutating func run(
    _ form: BulkForm, call: Int, of transaction: Transaction, _ named: Range<Int>,
    by caller: BulkCaller
  ) -> Int? {
    let events = form.run(
      call: call, of: transaction, named, by: caller, contracts: block.contracts, in: &table)
    if events != nil { bulkCalls += 1 }
    return events
  }

  /// Logs what became of the calls of a transaction.
  mutating func record(_ receipts: [Receipt], of transaction: Transaction) {
    transactions.append(
      BlockResult.Executed(
        id: transaction.id, submission: transaction.submission, firstReceipt: logSize,
        receipts: receipts))
    table.logSize += UInt64(receipts.count)
  }
}

// From what happened to what is committed to.
extension WorkingAssets {
  /// The block's records in the order in which they are hashed, and each by its position.
  private struct Log {
    var queue: HashQueue
    var ranges: [Range<Int>]
    var digests: [Digest]

    init(count: Int) {
      queue = HashQueue(capacity: 256 * count)
      ranges = Array(repeating: 0..<0, count: count)
      digests = Array(repeating: .zero, count: count)
    }
  }

  /// What the block changed, with all digests.
  func result() -> BlockResult {
    var log = Log(count: Int(logSize - logStart))
    let leaves = logEvents(&log)
    logReceipts(&log)
    var result = BlockResult(height: block.height, logStart: logStart)
    result.set(log: ByteList(log.ranges, of: log.queue.bytes), digests: log.digests, suite: suite)
    (result.transactions, result.bulkCalls) = (transactions, bulkCalls)
    let assets = table.assets
    let order = assets.indices.filter { leaves[$0] != nil }.map { (assets[$0].indexKey, $0) }
    var changes: [ChangedAssets.Change] = []
    changes.reserveCapacity(order.count)
    for (key, place) in order.sorted(by: { $0.0 < $1.0 }) {
      guard let leaf = leaves[place], let current = assets[place].current else { continue }
      changes.append(
        ChangedAssets.Change(
          name: assets[place].name, indexKey: key, before: assets[place].loaded,
          after: ChangedAssets.State(leaf: leaf, value: current.open, closed: current.closed)))
    }
    result.assets = ChangedAssets(changes, names: table.names.bytes, values: table.values.bytes)
    return result
  }

  /// S7. The digest of the value after each event.
  private func valueDigests() -> [Digest] {
    let (events, values) = (table.events, table.values.bytes)
    let withClosed = events.indices.filter { !events[$0].after.closed.isEmpty }
    let domain = Domain.closedPart.rawValue
    var closed = HashQueue.digests(of: withClosed.count, domain: domain, suite) {
      $1.append(digest: table.assets[events[withClosed[$0]].asset].indexKey)
      $1.append(events[withClosed[$0]].after.closed, of: values)
    }.makeIterator()
    return HashQueue.digests(of: events.count, domain: Domain.assetValue.rawValue, suite) {
      $1.append(digest: events[$0].after.closed.isEmpty ? .zero : closed.next() ?? .zero)
      $1.append(events[$0].after.open, of: values)
    }
  }

  /// - Returns: The new leaf of each asset that has one.
  private func logEvents(_ log: inout Log) -> [AssetLeaf?] {
    let (events, values) = (table.events, valueDigests())
    var leaves = [AssetLeaf?](repeating: nil, count: table.assets.count)
    for wave in waves {
      for index in wave {
        let event = events[index]
        let leaf = leaves[event.asset] ?? table.assets[event.asset].loaded?.leaf
        log.ranges[Int(event.position - logStart)] =
          log.queue.add(domain: Domain.assetEvent.rawValue) {
            write(event, values[index], after: leaf, to: &$0)
          }
      }
      for (index, digest) in zip(wave, log.queue.digests(suite)) {
        let position = events[index].position
        log.digests[Int(position - logStart)] = digest
        leaves[events[index].asset] = AssetLeaf(
          sequence: events[index].after.eventCount - 1, head: digest, valueDigest: values[index],
          position: position)
      }
    }
    return leaves
  }

  /// An event names the digest of the one before it. So the first events of all assets are hashed
  /// together, then the second ones, and so on.
  private var waves: [[Int]] {
    var waves: [[Int]] = []
    var counts = [Int](repeating: 0, count: table.assets.count)
    for index in table.events.indices {
      let place = table.events[index].asset
      if counts[place] == waves.count { waves.append([]) }
      waves[counts[place]].append(index)
      counts[place] += 1
    }
    return waves
  }

  /// Appends what `AssetEvent.encoded` would give.
  private func write(
    _ event: AssetTable.Event, _ value: Digest, after leaf: AssetLeaf?, to writer: inout WireWriter
  ) {
    let (names, values) = (table.names.bytes, table.values.bytes)
    let name = names.span.extracting(table.assets[event.asset].name)
    let keyStart = 1 + Int(name[0])
    writer.span(1, name.extracting(1..<keyStart))
    writer.span(2, name.extracting(keyStart...))
    writer.uint64(3, event.after.eventCount - 1)
    writer.digest(4, leaf?.head ?? .zero)
    writer.span(5, values.span.extracting(event.operation))
    writer.digest(6, value)
    writer.span(7, values.span.extracting(event.cause.actor))
    writer.digest(8, event.cause.transactionID)
    writer.uint32(9, UInt32(event.cause.callIndex))
    writer.uint64(10, block.height)
    writer.uint64(11, block.timeMs)
    writer.span(12, values.span.extracting(event.details))
    writer.uint64(14, leaf?.position ?? 0)
  }

  private func logReceipts(_ log: inout Log) {
    var positions: [Int] = []
    for executed in transactions {
      for (position, receipt) in zip(Int(executed.firstReceipt - logStart)..., executed.receipts) {
        log.ranges[position] = log.queue.add(domain: Domain.receipt.rawValue) {
          receipt.write(to: &$0)
        }
        positions.append(position)
      }
    }
    for (position, digest) in zip(positions, log.queue.digests(suite)) {
      log.digests[position] = digest
    }
  }
}
