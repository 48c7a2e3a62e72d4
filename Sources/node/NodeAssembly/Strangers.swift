internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import Pacing
internal import Synchronization
internal import Transport

/// Stands between the links and the machine for dialled peers with unknown keys: the machine hears
/// of one only after its links between epochs have proven it (N15).
final class Strangers: Sendable {
  /// The steps to take, in this order.
  enum Step {
    case tell(NodeCore.Event)
    /// Ask the peer for its links.
    case ask(PeerKey)
    /// Call `judge` with this answer, on a thread that may block.
    case judge([UInt8], of: PeerKey)
    /// Other keys may be linked now.
    case recheck
  }

  private enum Standing {
    case asked(MovingDeadline)
    case judged
    case guest
  }

  private static let patienceMs: UInt64 = 10_000

  private let ledger: Ledger
  private let allowed: AllowedPeers
  private let clock: @Sendable () -> Moment
  private let linked: Mutex<[PeerKey: Standing]> = Mutex([:])

  init(ledger: Ledger, allowed: AllowedPeers, clock: @escaping @Sendable () -> Moment) {
    self.ledger = ledger
    self.allowed = allowed
    self.clock = clock
  }

  /// Takes an event of the links, and has `perform` do what follows.
  /// - Returns: False if the machine gets the event as it is.
  func takes(_ event: LinkEvent, _ perform: (Step) -> Void) -> Bool {
    linked.withLock { linked in
      switch event {
      case .up(let peer):
        guard !allowed.isServed(peer) else { return false }
        let deadline = MovingDeadline(dueMs: clock().steadyMs + Self.patienceMs)
        let isProven = allowed.contains(peer)
        linked[peer] = isProven ? .guest : .asked(deadline)
        perform(isProven ? .tell(.guestUp(PeerID(key: peer.bytes))) : .ask(peer))
        return true
      case .down(let peer, _):
        linked[peer] = nil
        return false
      case .arriving(let peer, _, let byteCount):
        guard case .asked(var deadline) = linked[peer] else { return false }
        deadline.credit(
          byteCount, bytesPerSecond: MovingDeadline.slowestLine / Committee.countMax,
          silenceMs: Self.patienceMs, nowMs: clock().steadyMs)
        linked[peer] = .asked(deadline)
        return true
      case .message(let peer, let message):
        guard let standing = linked[peer] else { return false }
        if case .guest = standing { return false }
        guard case .asked(let deadline) = standing else { return true }
        if message.kind == PeerMessage.Kind.snapshot.rawValue {
          linked[peer] = .judged
          perform(.judge(message.payload, of: peer))
        } else if deadline.hasPassed(atMs: clock().steadyMs) {
          allowed.refuse(peer, because: "it shows no links between epochs", at: clock())
          perform(.recheck)
        }
        return true
      case .left: return false
      }
    }
  }

  /// Lets the peer in, or has it rest.
  func judge(_ offer: [UInt8], of peer: PeerKey, _ perform: (Step) -> Void) {
    let id = PeerID(key: peer.bytes)
    do {
      let introduction = try Introduction(
        of: id, offer: offer, genesis: ledger.genesis, suite: ledger.suite, own: ledger.epoch,
        nowMs: clock().wallMs)
      allowed.admit(peer, introduction)
    } catch {
      allowed.refuse(peer, because: "\(error)", at: clock())
    }
    linked.withLock { linked in
      guard case .judged = linked[peer], allowed.contains(peer) else { return }
      linked[peer] = .guest
      perform(.tell(.guestUp(id)))
    }
    promote(perform)
    perform(.recheck)
  }

  /// Makes ordinary peers of those that the ledger registers by now.
  func promote(_ perform: (Step) -> Void) {
    linked.withLock { linked in
      for peer in linked.keys where allowed.isServed(peer) {
        linked[peer] = nil
        perform(.tell(.linkUp(PeerID(key: peer.bytes))))
      }
    }
  }
}
