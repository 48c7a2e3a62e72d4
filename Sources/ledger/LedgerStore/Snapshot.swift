public import Cryptography
public import LedgerModel
internal import Merkle
internal import PagedIndex
internal import Synchronization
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
    index.kept.withLock { $0.offer(anchor.state) }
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
    guard let state = try index.state(at: height) else {
      index.kept.withLock { $0.expectJoining() }
      return part
    }
    try index.read(state) { (state) throws(LedgerFault) in
      if let entries = try entries(at: place, in: state, most: most) {
        part.entries = entries
      } else {
        part.node = try node(at: place, in: state).encoded.data
      }
    }
    return part
  }

  /// What the leaves at a place stand for; `nil` if they are more than `most` or too many bytes.
  private func entries(
    at place: IndexPlace, in state: IndexState, most: Int
  ) throws(LedgerFault) -> [WireSnapshotEntry]? {
    guard let found = try state.entries(at: place, most: max(1, most)) else { return nil }
    var entries: [WireSnapshotEntry] = []
    var byteCount = 0
    for leaf in found {
      var entry = WireSnapshotEntry()
      entry.key = leaf.key.bytes.data
      switch try value(of: leaf, in: state) {
      case .transaction(let id): entry.transaction = id.bytes.data
      case .asset(let bytes):
        entry.asset = bytes.data
        byteCount += bytes.count
      }
      guard byteCount <= Self.partBytes || found.count == 1 else { return nil }
      entries.append(entry)
    }
    return entries
  }

  /// The four levels below a place as one node. Its versions mean nothing to the taker.
  private func node(at place: IndexPlace, in state: IndexState) throws(LedgerFault) -> IndexNode {
    var node = IndexNode()
    for nibble in 0..<IndexNode.width {
      let child = place.child(nibble)
      guard let few = try state.entries(at: child, most: 1) else {
        node[nibble] = .subtree(version: IndexVersion(0), hash: try state.hash(at: child))
        continue
      }
      guard let only = few.first else { continue }
      let digest = try value(of: only, in: state).leafDigest(suite)
      node[nibble] = .leaf(IndexLeaf(key: only.key, value: digest))
    }
    return node
  }
}

extension IndexState {
  fileprivate func entries(at place: IndexPlace, most: Int) throws(LedgerFault) -> [IndexEntry]? {
    do {
      return try version.entries(
        under: place.keys.lowerBound, bits: 4 * place.nibbleCount, most: most)
    } catch {
      throw LedgerFault(error)
    }
  }

  fileprivate func hash(at place: IndexPlace) throws(LedgerFault) -> Digest {
    do {
      return try version.hash(under: place.keys.lowerBound, bits: 4 * place.nibbleCount)
    } catch {
      throw LedgerFault(error)
    }
  }
}
