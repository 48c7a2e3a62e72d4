public import Cryptography
public import LedgerModel
internal import Merkle
internal import Storage
public import Wire

/// A state of the chain that a node can begin with: what lies in its index comes in parts.
///
/// - Source: docs/spec/09-storage.md, rule L11.
public struct Snapshot: Sendable {
  /// From the block whose state it is to the one that commits to that state.
  public let headers: [ProvenHeader]
  /// From the first epoch to that of the last header.
  public let epochs: [EpochLink]
  let log: MerkleLog
  public let wire: WireSnapshotHead

  /// Levels of the log's tree that a head may have.
  public static let logLevels = 8
  /// Digests that one of them may have.
  public static let levelDigests = LogPage.digestCount

  /// The state that is taken over.
  public let executed: ExecutedState

  /// Reads what another node gives. Headers and links are only decoded, not proven.
  /// - Throws: `ModelFault` if they and the log do not belong to one state.
  public init(_ wire: WireSnapshotHead, suite: any CryptoSuite) throws(ModelFault) {
    self.wire = wire
    guard wire.epochs.count <= Limits.epochLinks else {
      throw .invalid(
        field: "epochs", value: "\(wire.epochs.count)", remedy: "at most \(Limits.epochLinks)")
    }
    guard 2...Limits.headersPerCertificate ~= wire.headers.count else {
      throw .invalid(
        field: "headers", value: "\(wire.headers.count)",
        remedy: "2 to \(Limits.headersPerCertificate)")
    }
    epochs = try wire.epochs.map { (link) throws(ModelFault) in try EpochLink(link, suite: suite) }
    headers = try wire.headers.map { (header) throws(ModelFault) in
      try ProvenHeader(header, suite: suite)
    }
    executed = headers[headers.count - 1].header.executed
    guard headers[0].header.height == executed.height, executed.height > 0 else {
      throw .invalid(
        field: "headers", value: "from \(headers[0].header.height)",
        remedy: "begin with the block of the state, \(executed.height)")
    }
    var levels: [[Digest]] = []
    for level in wire.log.prefix(Self.logLevels) {
      levels.append(
        try level.digests.prefix(Self.levelDigests).map { (digest) throws(ModelFault) in
          try Digest(digest, field: "log.digests")
        })
    }
    let log = try? MerkleLog(suite: suite, size: executed.logSize, openPages: levels)
    guard let log, log.root == executed.logRoot else {
      throw .invalid(
        field: "log", value: "\(wire.log.count) levels",
        remedy: "give the digests under the log root of the state")
    }
    self.log = log
  }
}

// What this node gives to others that join.
extension Ledger {
  /// Bytes of one part, unless it is a single asset.
  public static let partBytes = 2 << 20
  /// Leaves of one part: some 2 MB of invoices.
  public static let partLeaves = 4_096

  /// The newest state that a header with a certificate commits to; `nil` if there is none yet.
  public func snapshot() throws(LedgerFault) -> WireSnapshotHead? {
    guard let anchor = try anchor(), anchor.height >= heldFrom else { return nil }
    withExtendedLifetime(anchor) { index.offer(anchor.height) }
    let executed = anchor.proven.header.executed
    var head = WireSnapshotHead()
    head.epochs = anchor.links
    for height in executed.height..<anchor.proven.header.height {
      guard let block = try block(at: height) else {
        throw .missing(what: "block", place: "height \(height)")
      }
      head.headers.append(
        ProvenHeader(header: block.header, finalization: block.finalization).wire)
    }
    head.headers.append(anchor.proven.wire)
    head.log = try log(of: executed).openPages.map { digests in
      var level = WireLogLevel()
      level.digests = digests.map(\.bytes.data)
      return level
    }
    return head
  }

  /// What lies at a place of the index as of a block; without content if that is no longer known.
  /// - Parameters:
  ///   - place: As `IndexPlace` encodes it.
  ///   - most: Leaves; where more lie below the place, the part is the node there.
  public func snapshotPart(
    _ place: [UInt8], of height: UInt64, most: Int = Ledger.partLeaves
  ) throws(LedgerFault) -> WireSnapshotPart {
    var part = WireSnapshotPart()
    part.height = height
    part.place = place.data
    guard let place = try? IndexPlace(decoding: place), height >= heldFrom,
      height <= executed.height
    else { return part }
    let state = try stateRecord(at: height)
    guard let version = state.indexVersion else { return part }
    do throws(IndexFault<LedgerFault>) {
      switch try index.tree.content(at: place, of: version) {
      case nil: break
      case .leaf(let leaf): part.entries = [try entry(leaf.key, asOf: state.executed)]
      case .node(let node, let leafCount):
        // The number is estimated, so the entries are tried where they may be few enough.
        if leafCount <= 2 * most,
          let entries = try entries(place, asOf: state.executed, most: most)
        {
          part.entries = entries
        } else {
          part.node = node.encoded.data
        }
      }
    } catch .missingNode {
      // The state is too old.
      index.expectJoining()
    } catch {
      throw LedgerFault(error)
    }
    return part
  }

  /// What a leaf stands for.
  private func entry(
    _ key: Digest, asOf state: ExecutedState
  ) throws(IndexFault<LedgerFault>) -> WireSnapshotEntry {
    do throws(LedgerFault) {
      if let stored = try get(Tables.assets, key.bytes),
        let entry = try entry(key.bytes, asset: stored, asOf: state)
      {
        return entry
      }
      guard let transaction = try get(Tables.submissions, key.bytes) else {
        throw .missing(what: "asset", place: key.hex)
      }
      return WireSnapshotEntry(key.bytes, transaction: transaction)
    } catch {
      throw .source(error)
    }
  }

  /// What the leaves at a place stand for; `nil` if they are more than `most` or too many bytes.
  ///
  /// The store has assets in the order of the index, so one pass reads them. Later blocks may have
  /// added many: then it ends early.
  private func entries(
    _ place: IndexPlace, asOf state: ExecutedState, most: Int
  ) throws(IndexFault<LedgerFault>) -> [WireSnapshotEntry]? {
    do throws(LedgerFault) {
      let keys = place.keys
      let range = KeyRange(from: keys.lowerBound.bytes, to: keys.upperBound.bytes + [0])
      var assets: [(key: [UInt8], stored: [UInt8])] = []
      var submissions: [(key: [UInt8], transaction: [UInt8])] = []
      var byteCount = 0
      try scan(Tables.assets, in: range) { key, stored in
        assets.append((key, stored))
        byteCount += stored.count
        return assets.count <= 2 * most && byteCount <= Self.partBytes
      }
      try scan(Tables.submissions, in: range) { key, transaction in
        submissions.append((key, transaction))
        return assets.count + submissions.count <= 2 * most
      }
      guard assets.count + submissions.count <= 2 * most, byteCount <= Self.partBytes else {
        return nil
      }
      let receipts = try get(Tables.receipts, submissions.map(\.transaction))
      // Last first; where a snapshot began, older receipts are not held.
      var others = zip(submissions, receipts).reversed().filter { _, receipts in
        receipts.flatMap { UInt64(bigEndian: $0.prefix(8)) } ?? 0 <= state.height
      }
      var entries: [WireSnapshotEntry] = []
      entries.reserveCapacity(assets.count + others.count)
      func appendOthers(before key: [UInt8]?) {
        while let (next, _) = others.last,
          key.map({ next.key.lexicographicallyPrecedes($0) }) ?? true
        {
          entries.append(WireSnapshotEntry(next.key, transaction: next.transaction))
          others.removeLast()
        }
      }
      for (key, stored) in assets {
        appendOthers(before: key)
        if let entry = try entry(key, asset: stored, asOf: state) { entries.append(entry) }
      }
      appendOthers(before: nil)
      return entries.count <= most ? entries : nil
    } catch {
      throw .source(error)
    }
  }

  /// An asset as of a block; `nil` if it came later.
  private func entry(
    _ key: [UInt8], asset stored: [UInt8], asOf state: ExecutedState
  ) throws(LedgerFault) -> WireSnapshotEntry? {
    let leaf = try AssetState.leaf(ofStored: stored, place: key.hex)
    guard leaf.position >= state.logSize else { return WireSnapshotEntry(key, asset: stored) }
    guard let name = Digest(key), let old = try self.state(name, asOf: state.height),
      old.leaf.position < state.logSize
    else { return nil }
    return WireSnapshotEntry(key, asset: old.encoded)
  }
}

extension WireSnapshotEntry {
  fileprivate init(_ key: [UInt8], asset: [UInt8]) {
    self.init()
    self.key = key.data
    self.asset = asset.data
  }

  fileprivate init(_ key: [UInt8], transaction: [UInt8]) {
    self.init()
    self.key = key.data
    self.transaction = transaction.data
  }
}
