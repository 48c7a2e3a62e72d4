package import Cryptography
public import LedgerModel
package import SwiftProtobuf
package import Wire

// R45, R46. A channel with a trust root leads to a foreign chain. The content of each packet from
// there is evidence, which readers check: it holds names, so the contract never sees it.

extension RelayContract {
  /// R46. A reader of a foreign chain's packet records that its evidence fails.
  static let dispute: Method = Method(
    "dispute", arguments: RelayDispute.self,
    touches: { call in
      [
        channel(call.channel), received(call.channel, call.sequence),
        disputed(call.channel, call.sequence),
      ]
    },
    derives: { call, state in
      guard let bytes = state(received(call.channel, call.sequence))?.value,
        let packet = try? RelayReceivedPacket(strict: bytes, limit: Limits.valueBytes).packet,
        let type = messageType(packet.messageType)
      else { return [] }
      return [type.delivery(packet)]
    },
    perform: { (call, scope) throws(Refusal) in
      guard Array(call.cause.utf8).isCode else {
        throw Refusal(malformed, field: "cause", value: call.cause)
      }
      let name = received(call.channel, call.sequence)
      guard let arrived = scope.value(of: name, as: RelayReceivedPacket.self), arrived.hasDepositor,
        arrived.hasSealed, let type = messageType(arrived.packet.messageType)
      else { throw Refusal(unknownPacket, field: "packet", value: name.key) }
      let head = scope.bytes(of: type.delivery(arrived.packet)).flatMap(Records.head)
      let reads = isOfRecord(arrived.packet) && head?.reader(scope.caller.id) != nil
      guard reads || arrived.packet.recipient.utf8.elementsEqual(scope.caller.id.utf8) else {
        throw Refusal(notRecipient, field: "packet.recipient", value: arrived.packet.recipient)
      }
      let asset = disputed(call.channel, call.sequence)
      guard scope.bytes(of: asset) == nil else {
        throw Refusal(alreadyBlamed, field: "packet", value: name.key)
      }
      var state = scope.channelState(call.channel)
      guard state.blamed < Limit.blames else {
        throw Refusal(tooManyBlames, field: "channel", value: "\(state.blamed)")
      }
      var record = RelayBlamedRouter()
      record.router = arrived.depositor.gateway
      record.carrier = scope.caller.id
      record.cause = call.cause
      record.height = scope.height
      try scope.append(to: asset, "dispute", value: record, details: call)
      state.blamed += 1
      try scope.append(to: channel(call.channel), "dispute", value: state, details: call)
    }
  ).since(2)

  /// That a reader found the evidence of a foreign chain's packet wrong.
  public static func disputed(_ channel: String, _ sequence: UInt64) -> AssetID {
    AssetID(namespace: "relay.blame", key: "\(channel):\(sequence):gateway")
  }

  /// The message that is the public part of a type's packets; `nil` for an unknown type.
  package static func bodyType(of name: String) -> (any Message.Type)? {
    func body<Type: MessageType>(of type: Type.Type) -> any Message.Type { Type.Body.self }
    return messageType(name).map { body(of: $0) }
  }
}

extension WireChannelRecord {
  /// Types whose `told` is the state of a record. In others it names a chain or an order.
  private static let statedTypes: Set<String> = [
    "invoice.share", "invoice.status", "settlement.share", "catalogue.share", "policy.share",
    "catalogue.items",
  ]

  /// Whether evidence stands for what a chain's contract would add to the packet.
  func vouches(for packet: RelayPacket) -> Bool {
    !trustRoot.isEmpty && Self.statedTypes.contains(packet.messageType)
      && packet.told.count <= RelayContract.Limit.toldBytes
  }

  /// What a packet that is deposited under these terms keeps of them.
  package func depositor(_ suite: any CryptoSuite) -> RelayDepositor {
    var depositor = RelayDepositor()
    depositor.gateway = gateway
    depositor.trustRoot = suite.hash(trustRoot.octets.span).bytes.data
    return depositor
  }
}
