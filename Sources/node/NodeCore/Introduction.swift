public import Cryptography
public import LedgerModel
internal import LedgerStore

/// The proof of a dialled peer with an unknown key: the chain's validators of today, of which it
/// is one (N15).
public struct Introduction: Sendable {
  /// Why a peer is not let in.
  public enum Fault: Error, Hashable, Sendable, CustomStringConvertible {
    case notProven(String)
    /// The links do not lead through this node's newest epoch, or not beyond it.
    case doesNotContinue(epoch: UInt64)
    case notRecent(ageSeconds: UInt64)
    case noValidator(epoch: UInt64)

    public var description: String {
      switch self {
      case .notProven(let reason): "its links between epochs are not proven: \(reason)"
      case .doesNotContinue(let epoch): "its links do not continue this node's epoch \(epoch)"
      case .notRecent(let seconds): "its newest block is \(seconds) s old"
      case .noValidator(let epoch): "its key is no validator's in epoch \(epoch)"
      }
    }
  }

  /// A thief can show a true list that ends before its key was withdrawn, for this long.
  static let ageMsMax: UInt64 = 24 * 3_600 * 1_000

  /// The newest epoch that was shown.
  public let epoch: UInt64
  /// The keys that were validators' in the epochs since this node's newest, and are no longer.
  public let withdrawn: Set<PeerID>

  /// Judges a peer's answer to a request for a snapshot, which has the links and a header.
  /// - Parameter own: This node's newest epoch.
  public init(
    of peer: PeerID, offer: [UInt8], genesis: Genesis, suite: any CryptoSuite, own: Epoch,
    nowMs: UInt64
  ) throws(Fault) {
    let shown: Snapshot
    do { shown = try JoiningStep.proven(offer, genesis: genesis, suite: suite) } catch {
      throw .notProven("\(error)")
    }
    let later = shown.epochs.map { link in
      Epoch(
        number: link.last.header.epoch + 1, validators: link.validators,
        after: link.last.header.height, suite: suite)
    }
    let epochs = ([Epoch(first: genesis)] + later).drop { $0.number < own.number }
    guard let first = epochs.first, first.hash == own.hash, first.after == own.after,
      let newest = epochs.last, newest.number > own.number,
      let header = shown.headers.last?.header, header.epoch == newest.number
    else { throw .doesNotContinue(epoch: own.number) }
    let ageMs = nowMs - min(nowMs, header.timeMs)
    guard ageMs <= Self.ageMsMax else { throw .notRecent(ageSeconds: ageMs / 1_000) }
    guard newest.peers.contains(peer) else { throw .noValidator(epoch: newest.number) }
    epoch = newest.number
    withdrawn = Set(epochs.flatMap(\.peers)).subtracting(newest.peers)
  }
}
