import Cryptography
import LedgerModel
import SwiftProtobuf
import Wire

@testable import BuiltinContracts

/// One direction of a channel, with what the relay promises and its own tests hold it to: packets
/// arrive in order and at most once, and their source learns the truth at some later time.
final class BareChannel {
  private static let terms = Channel.asset("channel")

  let source: BareChain
  let destination: BareChain
  private let router: Member
  private var sent: UInt64 = 0
  private var travelling: [RelayPacket] = []
  private var outcomes: [(packet: RelayPacket, outcome: RelayAcknowledgement)] = []
  /// Business keys of the packets that had effect, or still may.
  private var keys: Set<String> = []

  init(from source: BareChain, to destination: BareChain, router: Member) {
    (self.source, self.destination, self.router) = (source, destination, router)
    var terms = WireChannelRecord()
    terms.grounds = ["invoice", "settlement", "claim"].map { kind in
      .with { ($0.kind, $0.recipient, $0.purpose) = (kind, "handler", "-") }
    }
    source.apply([
      PendingEvent(asset: Self.terms, operation: "", value: terms.encoded, details: [], actor: "")
    ])
  }

  var isIdle: Bool { travelling.isEmpty && outcomes.isEmpty }

  /// Sends to the destination's `handler`.
  @discardableResult
  func send(_ name: String, _ body: some Message, by sender: Member, sealed: Bool = false) -> Bool {
    guard let type = RelayContract.messageType(name) else { return false }
    var packet = RelayPacket()
    (packet.sourceChain, packet.destinationChain) = (
      source.id.bytes.data, destination.id.bytes.data
    )
    (packet.channel, packet.sequence, packet.messageType) = ("channel", sent + 1, name)
    (packet.sender, packet.organisation, packet.recipient) =
      (sender.id, sender.organisation, "handler")
    (packet.body, packet.sentMs) = (body.encoded.data, source.chain.timeMs)
    if sealed { (packet.schema, packet.commitment) = (1, Digest.zero.bytes.data) }
    packet.businessKey = RelayContract.businessKey(of: packet) ?? ""
    guard !keys.contains(name + packet.businessKey) else { return false }
    var scope = source.scope(
      sender, RelayContract.origin(packet) + RelayContract.besides(packet, .sent) + [Self.terms])
    packet.told = type.told(packet, scope).data
    do { try type.send(packet, &scope) } catch { return false }
    source.apply(scope.pending)
    keys.insert(name + packet.businessKey)
    travelling.append(packet)
    sent += 1
    return true
  }

  /// The next packet arrives, or its time runs out.
  func deliver(inTime: Bool = true) {
    guard !travelling.isEmpty else { return }
    let packet = travelling.removeFirst()
    var outcome = RelayAcknowledgement()
    outcome.failure = .content
    if inTime, let type = RelayContract.messageType(packet.messageType) {
      var sealed = RelaySealed()
      sealed.attachment = Digest.zero.bytes.data
      sealed.keys = [.with { $0.recipient = packet.recipient }]
      let assets = RelayContract.besides(arriving: packet, destination.value)
      var scope = destination.scope(router, [type.delivery(packet), Self.terms] + assets)
      outcome.failure = type.receive(packet, sealed, &scope).failure
      destination.apply(scope.pending)
    }
    outcomes.append((packet, outcome))
  }

  /// The source learns what became of one of the packets, in any order.
  func answer(_ choice: Int = 0) throws {
    guard !outcomes.isEmpty else { return }
    let (packet, outcome) = outcomes.remove(at: choice % outcomes.count)
    let type = RelayContract.messageType(packet.messageType)
    var scope = source.scope(router, RelayContract.origin(packet))
    if outcome.failure == .none {
      try type?.acknowledge(packet, outcome, &scope)
    } else {
      try type?.compensate(packet, because: outcome, &scope)
      keys.remove(packet.messageType + packet.businessKey)
    }
    source.apply(scope.pending)
  }

  func drain() throws {
    while !isIdle {
      deliver()
      try answer()
    }
  }
}
