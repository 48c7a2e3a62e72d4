internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Merkle

/// The log of a stopped chain, with the value that each trail ends in (SC2).
///
/// An asset's newest event has the digest of its value. So the log's root proves the whole state,
/// and the old index is not needed.
struct History {
  enum Record {
    /// `value` is set for the newest event of its asset.
    case event(AssetEvent, value: AssetValue?)
    case receipt(Receipt)
  }

  /// Leaves that are added to the log's tree at once.
  private static let portion: Int = 4_096

  let ledger: StoppedLedger
  let end: ProvenEnd

  /// Visits each record. They are proven only once this returns.
  func read(_ visit: (Record) throws -> Void) throws {
    let suite = ledger.genesis.suite
    var log = MerkleLog(suite: suite)
    var (leaves, openTrails): ([Digest], Int) = ([], 0)
    var unmet: Set<ExecutedState> = [end.certified, end.newest]
    try ledger.eachRecord { record in
      let position = log.size + UInt64(leaves.count)
      switch record {
      case .receipt(let bytes): try visit(.receipt(try Receipt(decoding: bytes)))
      case .event(let bytes):
        let event = try AssetEvent(decoding: bytes)
        let value = try value(after: event, at: position)
        openTrails += (event.sequence == 0 ? 1 : 0) - (value == nil ? 0 : 1)
        try visit(.event(event, value: value))
      }
      leaves.append(record.leafHash(suite))
      guard leaves.count == Self.portion || unmet.contains(where: { $0.logSize == position + 1 })
      else { return }
      _ = log.append(leaves)
      leaves = []
      unmet = unmet.filter { $0.logSize != log.size || $0.logRoot != log.root }
    }
    guard unmet.isEmpty else { throw SuccessionFault.notProven("its log has another root") }
    guard openTrails == 0 else {
      throw SuccessionFault.notProven("\(openTrails) stored values are of no event in its log")
    }
  }

  /// - Returns: `nil` if the store says that a later event follows.
  private func value(after event: AssetEvent, at position: UInt64) throws -> AssetValue? {
    let (state, suite) = (try ledger.asset(event.asset), ledger.genesis.suite)
    guard state.leaf.position <= position else { return nil }
    let digest =
      ledger.isLegacy
      ? suite.legacyValueDigest(state.value)
      : suite.valueDigest(
        state.value, closed: suite.closedDigest(state.closed, of: event.asset.indexKey(suite)))
    guard state.leaf.position == position, digest == event.valueDigest else {
      throw SuccessionFault.notProven("\(event.asset) has another value than its newest event")
    }
    return AssetValue(state)
  }
}
