public import Cryptography
public import LedgerModel
internal import Merkle
internal import Storage

extension Ledger {
  /// The state after the block at `height`, 0 for genesis.
  /// - Throws: `LedgerFault.notAvailable` if that block is not executed yet.
  public func state(asOf height: UInt64) throws(LedgerFault) -> PastState {
    // The base tables may have a part of the history behind a snapshot.
    if height > 0, height < now().beginning?.height ?? 0 { throw notHeld("state \(height)") }
    guard height <= executed.height,
      let bytes = try get(Tables.states, height.bigEndianBytes)
    else { throw .notAvailable(what: "state of height \(height)") }
    return PastState(ledger: self, try StateRecord(height: height, decoding: bytes).executed)
  }
}

/// The state that a ledger had after an earlier block.
///
/// Blocks may be committed while it is read; it does not see them.
public struct PastState: StateView {
  private let ledger: Ledger
  private let executed: ExecutedState
  public var height: UInt64 { executed.height }
  /// Size of the operation log after the block.
  public var logSize: UInt64 { executed.logSize }

  init(ledger: Ledger, _ executed: ExecutedState) {
    self.ledger = ledger
    self.executed = executed
  }

  public func assets(_ indexKeys: [Digest]) throws(StateFault) -> [AssetState?] {
    var states: [AssetState?] = []
    for key in indexKeys { states.append(try state(key)) }
    return states
  }

  public func transaction(_ submission: Submission) throws(StateFault) -> Digest? {
    guard let id = try ledger.transaction(submission) else { return nil }
    do throws(LedgerFault) {
      // Where a snapshot began, older receipts are not held, and are older than this state.
      guard let place = try ledger.receipts(of: id) else { return id }
      return place.height <= height ? id : nil
    } catch {
      throw .unavailable(reason: "\(error)")
    }
  }

  private func state(_ key: Digest) throws(StateFault) -> AssetState? {
    do throws(LedgerFault) {
      guard let value = try ledger.value(ofAsset: key, asOf: executed) else { return nil }
      let state = try value.state(place: key.hex)
      // Contracts trust what they once wrote.
      let closed = ledger.suite.closedDigest(state.closed, of: key)
      guard ledger.suite.valueDigest(state.value, closed: closed) == state.leaf.valueDigest else {
        throw .malformed(
          what: "asset", place: key.hex, reason: "its value has another digest than its leaf names")
      }
      return state
    } catch {
      throw .unavailable(reason: "\(error)")
    }
  }
}
