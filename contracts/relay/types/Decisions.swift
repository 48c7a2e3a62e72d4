internal import Cryptography
internal import LedgerModel
internal import Wire

// A document that carries a decision leaves only from the record that holds the decision.
// Applications, queries, notices and feedback carry none.

/// A kind of document that carries a decision.
protocol DecidedKind: DocumentKind {
  /// The role of its sender.
  static var sender: String { get }

  /// The assets that hold the decision.
  static func records(of document: RelayDocument, _ state: AssetLookup) -> [AssetID]

  /// Refuses unless the decision stands and may leave now.
  /// - Returns: What the contract tells in the packet.
  static func release(
    _ document: RelayDocument, in packet: RelayPacket, _ scope: inout CallScope
  ) throws(Refusal) -> [UInt8]
}

private protocol CarriesDecision {
  static var decided: any DecidedKind.Type { get }
}

extension DocumentMessage: CarriesDecision where Kind: DecidedKind {
  fileprivate static var decided: any DecidedKind.Type { Kind.self }
}

extension Method {
  /// `relay.send`, which asks the contract that holds a packet's decision.
  var askingDeciders: Method {
    amended(
      in: 2, RelaySend.self,
      derives: { call, state in
        call.packet.decision.map { $0.kind.records(of: $0.document, state) } ?? []
      },
      perform: { (call, scope, send) throws(Refusal) in
        guard scope.has(.decidedPackets), let (kind, document) = call.packet.decision else {
          return try send(&scope)
        }
        try scope.check(kind.sender)
        let told = try kind.release(document, in: call.packet, &scope)
        try send(&scope)
        let channel = call.packet.channel
        try scope.revise(RelayContract.sent(channel, scope.channelState(channel).sent)) {
          (sent: inout RelaySentPacket) in sent.packet.told = told.data
        }
      })
  }
}

extension RelayPacket {
  /// `nil` for other types, and for a public part that `send` refuses.
  fileprivate var decision: (kind: any DecidedKind.Type, document: RelayDocument)? {
    // The decision of a document that a hub passes on was checked where it was taken.
    guard passed == nil,
      let type = RelayContract.messageType(messageType) as? any CarriesDecision.Type,
      let document = try? RelayDocument(strict: body.octets, limit: RelayContract.Limit.bodyBytes),
      document.key.isRelayWord(within: RelayContract.Limit.documentKeyBytes)
    else { return nil }
    return (type.decided, document)
  }
}
