internal import Cryptography
internal import LedgerModel
internal import Merkle
internal import Storage

// What is checked when a ledger is opened (docs/spec/09-storage.md, L2 to L6).

extension Ledger {
  /// Headers that are checked at every start; `checkChain` goes back to the first.
  private static let headersChecked = UInt64(Limits.headersPerCertificate)

  /// Reads the newest state and checks that blocks and log agree on it.
  /// - Parameter opensDamaged: Whether a block that `repair` can mend is no reason to stop.
  func soundState(opensDamaged: Bool) throws(LedgerFault) -> Current {
    guard let height = try get(Tables.meta, Meta.tip).flatMap({ UInt64(bigEndian: $0) }) else {
      throw .missing(what: "newest height", place: "meta")
    }
    let state = try stateRecord(at: height)
    let log = try log(of: state.executed)
    try checkEnd(of: log, at: height)
    guard height > 0 else {
      return Current(tip: nil, state: state, log: log, epoch: Epoch(first: genesis))
    }
    guard let tip = try block(at: height) else {
      throw .missing(what: "block", place: "height \(height)")
    }
    let oldest = height > Self.headersChecked ? height - Self.headersChecked + 1 : 1
    let first = max(oldest, (now().beginning?.height ?? 0) + 1)
    // The block of a snapshot was proven when that was taken over.
    if first <= height {
      do throws(LedgerFault) {
        try checkFinality(first...height)
        try checkChain(first...height)
      } catch {
        let heights = (max(first, 2) - 1)...height
        guard opensDamaged, damagedBlock(in: heights, below: tip) != nil else { throw error }
      }
    }
    return Current(
      beginning: now().beginning, detached: now().detached, tip: tip, state: state, log: log,
      epoch: try epoch(after: tip.header))
  }

  /// L3. Each header follows from the one before and commits to a state that this node had.
  public func checkChain(_ heights: ClosedRange<UInt64>) throws(LedgerFault) {
    var parent: StoredBlock?
    if heights.lowerBound > 1 {
      parent = try block(at: heights.lowerBound - 1)
      guard parent != nil else {
        throw .missing(what: "block", place: "height \(heights.lowerBound - 1)")
      }
    }
    var current = Epoch(first: genesis)
    if let parent { current = try epoch(after: parent.header) }
    for height in heights {
      guard let block = try block(at: height) else {
        throw .missing(what: "block", place: "height \(height)")
      }
      let header = block.header
      let place = "height \(height)"
      try expect(header.height, height, "header's height", place)
      try expect(header.chainID, genesis.chainID, "header's chain id", place)
      try expect(
        header.parent, parent?.header.hash ?? genesis.chainID, "header's parent", place)
      try expect(
        header.batchesRoot, BlockHeader.batchesRoot(block.batches, suite: suite),
        "header's batches root", place)
      if let state = try ownState(of: header) {
        try expect(header.executed, state, "header's executed state", place)
      }
      try expect(header.epoch, current.number, "header's epoch", place)
      try expect(header.validatorSet, current.hash, "header's validator set", place)
      try checkCertificate(block)
      if header.endsEpoch { current = try epoch(after: header) }
      parent = block
    }
  }

  /// The epoch that the block after this one belongs to. If this one ends its epoch, the record of
  /// the next must be the one that this header commits to.
  private func epoch(after header: BlockHeader) throws(LedgerFault) -> Epoch {
    guard header.endsEpoch else { return try recordedEpoch(header.epoch) }
    let (number, overflow) = header.epoch.addingReportingOverflow(1)
    guard !overflow else { throw .missing(what: "epoch", place: "after \(header.epoch)") }
    let next = try recordedEpoch(number)
    try expect(next.hash, header.nextValidatorSet, "validators of the epoch", "epoch \(number)")
    try expect(next.after, header.height, "beginning of the epoch", "epoch \(number)")
    return next
  }

  /// The recorded state that a header commits to; `nil` if this ledger begins after it.
  func ownState(of header: BlockHeader) throws(LedgerFault) -> ExecutedState? {
    let height = header.executed.height
    if height < now().beginning?.height ?? 0 { return nil }
    return try stateRecord(at: height).executed
  }

  /// The state that was recorded after a block.
  func stateRecord(at height: UInt64) throws(LedgerFault) -> StateRecord {
    try store.stateRecord(at: height)
  }

  /// L4. The log as of a state: its root follows from its records and pages.
  func log(of executed: ExecutedState) throws(LedgerFault) -> MerkleLog {
    let first = MerkleLog.firstOpenLeaf(size: executed.logSize)
    let begun = now().beginning?.log
    var tail: [Digest] = []
    if let begun, begun.size > first { tail = begun.openPages.first ?? [] }
    tail += try records(first + UInt64(tail.count)..<executed.logSize)
      .map { $0.leafHash(suite) }
    let log: MerkleLog
    do {
      log = try MerkleLog(
        suite: suite, size: executed.logSize, tail: tail, pages: LogPages(store: store),
        after: begun)
    } catch {
      throw LedgerFault(error)
    }
    try expect(log.root, executed.logRoot, "log root", "height \(executed.height)")
    return log
  }

  private func checkEnd(of log: MerkleLog, at height: UInt64) throws(LedgerFault) {
    if let beyond = try record(at: log.size) {
      throw .inconsistent(
        what: "end of the log", place: "height \(height)", expected: "nothing",
        found: "a record of kind \(beyond.kind)")
    }
  }

  /// The states that proofs can be made against, now or with the next certificate: from the one
  /// that the newest certified header commits to, up to the newest. L5 checks their index roots.
  func provableStates(upTo newest: ExecutedState) throws(LedgerFault) -> [ExecutedState] {
    var first = min(now().beginning?.height ?? 0, newest.height)
    for height in stride(from: newest.height, to: first, by: -1) {
      guard let block = try block(at: height), block.finalization != nil else { continue }
      first = min(max(first, block.header.executed.height), height)
      break
    }
    return try (first...newest.height).map { (height) throws(LedgerFault) in
      try stateRecord(at: height).executed
    }
  }

  /// L6. The newest certificate was signed by a quorum of its block's epoch. The blocks above it
  /// are final through blocks to come; `checkChain` links them to it.
  private func checkFinality(_ heights: ClosedRange<UInt64>) throws(LedgerFault) {
    for height in heights.reversed() {
      guard let block = try block(at: height) else {
        throw .missing(what: "block", place: "height \(height)")
      }
      guard let certificate = block.finalization else { continue }
      try checkCertificate(block)
      let epoch = try recordedEpoch(block.header.epoch)
      do {
        try certificate.verify(by: epoch.validators, chainID: genesis.chainID, suite: suite)
      } catch {
        throw .malformed(what: "certificate", place: "height \(height)", reason: "\(error)")
      }
      return
    }
    // A node may stop between its first blocks and the one through which they are final.
    let begun = now().beginning?.height ?? 0
    guard heights.lowerBound > begun + 1 || heights.upperBound > begun + Limits.executionLag
    else { return }
    throw .missing(
      what: "certificate", place: "heights \(heights.lowerBound) to \(heights.upperBound)")
  }

  /// A block's own certificate is about it; the last block of an epoch has one. Signatures are not
  /// checked.
  private func checkCertificate(_ block: StoredBlock) throws(LedgerFault) {
    let place = "height \(block.header.height)"
    guard let certificate = block.finalization else {
      if block.header.endsEpoch { throw .missing(what: "certificate", place: place) }
      return
    }
    try expect(
      certificate.subject.block ?? .zero, block.header.hash, "block of the certificate", place)
    do {
      try certificate.checkSubject(block.header)
    } catch {
      throw .malformed(what: "certificate", place: place, reason: "\(error)")
    }
  }

  private func expect<Value: Equatable>(
    _ found: Value, _ expected: Value, _ what: String, _ place: String
  ) throws(LedgerFault) {
    guard found == expected else {
      throw .inconsistent(
        what: what, place: place, expected: "\(expected)", found: "\(found)")
    }
  }
}
