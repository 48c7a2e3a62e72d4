internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import LightVerifier
internal import Wire

/// The end of a stopped chain, proven block by block from its genesis document (SC1, SC2).
struct ProvenEnd {
  /// The header that the successor names.
  let header: BlockHeader
  /// The newest state that a certified header commits to.
  let certified: ExecutedState
  /// The state after the newest block.
  let newest: ExecutedState

  /// - Parameters:
  ///   - height: Of the header to name; `nil` for the last certified one.
  ///   - visit: Gets each block before it is proven.
  init(of ledger: StoppedLedger, at height: UInt64?, visit: (StoredBlock) throws -> Void) throws {
    guard let last = try Self.lastCertified(of: ledger, visit: visit) else {
      throw SuccessionFault.refused(
        reason: "\(ledger.genesis.name) has no certified block: found a new chain instead")
    }
    let height = height ?? last.height
    guard 1...last.height ~= height else {
      throw SuccessionFault.refused(
        reason: "--height is \(height), and this node's last certified header is \(last.height): "
          + "agree on the lowest height that a founder has")
    }
    header = try ledger.block(at: height).header
    certified = last.executed
    newest = try ledger.state(at: ledger.height)
    guard try ledger.state(at: height).logSize == newest.logSize else {
      throw SuccessionFault.refused(
        reason: "the blocks after height \(height) have records, which would be lost: all founders "
          + "must read the data of the node that came furthest")
    }
  }

  private static func lastCertified(
    of ledger: StoppedLedger, visit: (StoredBlock) throws -> Void
  ) throws -> BlockHeader? {
    let genesis = ledger.genesis
    var verifier = LightVerifier(genesis: genesis)
    var (parent, last): (Digest, BlockHeader?) = (genesis.chainID, nil)
    for height in stride(from: 1, through: ledger.height, by: 1) {
      let block = try ledger.block(at: height)
      let header = block.header
      guard header.height == height, header.parent == parent,
        header.batchesRoot == BlockHeader.batchesRoot(block.batches, suite: genesis.suite)
      else { throw SuccessionFault.notProven("block \(height) does not follow the one before") }
      parent = header.hash
      try visit(block)
      guard block.finalization != nil else { continue }
      var link = WireEpochLink()
      link.last = ProvenHeader(header: header, finalization: block.finalization).wire
      do {
        last = try verifier.verify(link.last)
        guard header.endsEpoch else { continue }
        link.validators = try ledger.validators(ofEpoch: header.epoch + 1)
        try verifier.follow(link)
      } catch let fault as ProofFault {
        throw SuccessionFault.notProven("block \(height): \(fault)")
      }
    }
    return last
  }
}
