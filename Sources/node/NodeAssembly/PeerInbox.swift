internal import Cryptography
internal import NIOPosix
internal import NodeCore
internal import Synchronization
internal import Transport

/// Turns what links deliver into messages for the ordering thread.
final class PeerInbox: Sendable {
  private struct Links {
    weak var value: PeerLinks?
  }

  private let suite: any CryptoSuite
  private let mailbox: Mailbox<OrderingDriver.Message>
  private let watch: NodeWatch
  private let strangers: Strangers
  private let checkers: NIOThreadPool
  /// They are made after this, and hold it.
  private let links: Mutex<Links> = Mutex(Links())

  init(
    suite: any CryptoSuite, mailbox: Mailbox<OrderingDriver.Message>, watch: NodeWatch,
    strangers: Strangers, checkers: NIOThreadPool
  ) {
    self.suite = suite
    self.mailbox = mailbox
    self.watch = watch
    self.strangers = strangers
    self.checkers = checkers
  }

  func connect(_ links: PeerLinks) { self.links.withLock { $0.value = links } }

  /// Called on the links' event loop: decodes small messages, and leaves large ones to the workers.
  @Sendable func take(_ event: LinkEvent) {
    guard !strangers.takes(event, perform) else { return }
    switch event {
    case .up(let peer): mailbox.send(.event(.linkUp(PeerID(key: peer.bytes))))
    case .down(let peer, _): mailbox.send(.event(.linkDown(PeerID(key: peer.bytes))))
    case .arriving(let peer, let kind, let byteCount):
      guard let kind = PeerMessage.Kind(rawValue: kind) else { return }
      mailbox.send(.event(.arriving(kind, byteCount: byteCount, from: PeerID(key: peer.bytes))))
    case .left(let peer, let batch):
      mailbox.send(.event(.left(batch, for: PeerID(key: peer.bytes))))
    case .message(let peer, let received):
      let id = PeerID(key: peer.bytes)
      do {
        let message = try PeerMessage(
          kind: received.kind, decoding: received.payload, suite: suite)
        mailbox.send(.peer(message, from: id, received))
      } catch {
        watch.count(.refused(id, reason: "message: \(error)"))
        mailbox.send(.event(.nonsense(byteCount: received.payload.count, from: id)))
      }
    }
  }

  /// The ledger may register further peers now.
  func epochBegan() { strangers.promote(perform) }

  private func perform(_ step: Strangers.Step) {
    switch step {
    case .tell(let event): mailbox.send(.event(event))
    case .ask(let peer):
      let request = PeerMessage.snapshotRequest(height: 0, place: [])
      links.withLock { $0.value }?.send(kind: request.kind.rawValue, request.encoded, to: peer)
    case .judge(let offer, let peer):
      checkers.submit { [self] state in
        if state == .active { strangers.judge(offer, of: peer, perform) }
      }
    case .recheck: links.withLock { $0.value }?.recheck()
    }
  }
}
