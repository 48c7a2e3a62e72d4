package import LedgerModel
internal import SwiftProtobuf
package import Wire

/// The documents that a hub passes on, by what its grounds call them.
///
/// - Source: docs/spec/21-routers.md, "Passing on".
package enum PassedDocument: String, CaseIterable, Sendable {
  case voucher, filing, feedback, result

  /// The policy of the hub's packet.
  package static let policy: String = "hub/pass"
  /// Begins the policy of a packet that is addressed to a region code.
  package static let regionPolicy: String = "region/"
  /// Most regions that the versions of one document are addressed to.
  fileprivate static let regionsMax: Int = 8

  package var messageType: String {
    switch self {
    case .voucher: VoucherReport.name
    case .filing: StandingShare.name
    case .feedback: PostingFeedback.name
    case .result: PaymentResult.name
    }
  }

  package init?(messageType: String) {
    guard let kind = Self.allCases.first(where: { $0.messageType == messageType }) else {
      return nil
    }
    self = kind
  }

  /// The destination's asset of the document with a key.
  package func asset(_ key: String) -> AssetID {
    AssetID(namespace: "document.received", key: "\(messageType):\(key)")
  }

  /// The key of the document in an asset; `nil` if it is not of this kind.
  package func key(of asset: AssetID) -> String? {
    let start = self.asset("")
    guard asset.namespace == start.namespace, asset.key.hasPrefix(start.key) else { return nil }
    return String(asset.key.dropFirst(start.key.count))
  }

  /// The settlement that a voucher's key names.
  package func settlement(_ key: String) -> AssetID? {
    self == .voucher ? SettlementContract.settlements.asset(key) : nil
  }

  /// The invoice's name with which a feedback's key ends.
  package static func invoice(ofFeedback key: String) -> String {
    key.split(separator: ":").suffix(2).joined(separator: ":")
  }

  /// Whether a document is meant for another chain than the hub, whatever the grounds say.
  package func isAddressed(_ document: RelayReceivedDocument) -> Bool {
    document.firstChain.isEmpty && (self == .feedback || !document.regions.isEmpty)
  }

  /// The grounds on which a hub passes a document on over a channel.
  /// - Parameter settlement: The hub's copy of the one that a voucher's key names.
  package func grounds(
    for document: RelayReceivedDocument, key: String, settlement: SettlementState?,
    in terms: WireChannelRecord, _ registers: Registers
  ) -> [WireGround] {
    guard document.firstChain.isEmpty, document.origin != terms.remoteChain else { return [] }
    var regions = document.regions
    if regions.isEmpty, self == .voucher {
      let isOfSender = settlement?.head.origin.chain == document.origin
      regions = [isOfSender ? settlement?.facts.enrolmentPlace ?? "" : ""]
    }
    if regions.isEmpty, self == .feedback {
      // Finance is the invoice's origin.
      let invoice = Self.invoice(ofFeedback: key)
      let origin = registers.register(InvoiceContract.name, for: invoice)?.chain
      regions = origin == terms.remoteChain ? ["\(invoice.prefix(2))0000"] : []
    }
    return terms.grounds.filter { $0.kind == rawValue && regions.contains(where: $0.covers) }
  }
}

extension RelayPacket {
  /// The document that a hub passes on in it; `nil` for any other packet.
  var passed: (kind: PassedDocument, document: RelayDocument)? {
    guard policy == PassedDocument.policy, let kind = PassedDocument(messageType: messageType),
      let document = try? RelayDocument(strict: body.octets, limit: RelayContract.Limit.bodyBytes),
      document.key.isRelayWord(within: RelayContract.Limit.documentKeyBytes)
    else { return nil }
    return (kind, document)
  }
}

extension Method {
  /// `relay.send`, by which the recipient at a hub passes a document on.
  var passingDocuments: Method {
    amended(
      in: 2, RelaySend.self,
      touches: { call in
        guard let (kind, document) = call.packet.passed else { return [] }
        return [kind.asset(document.key), kind.settlement(document.key)].compactMap(\.self)
      },
      perform: { (call, scope, send) throws(Refusal) in
        try send(&scope)
        guard let (kind, document) = call.packet.passed else { return }
        var told = RelayPassed()
        told.firstChain = try scope.checkPassing(document, of: kind, in: call.packet).origin
        let channel = call.packet.channel
        try scope.revise(RelayContract.sent(channel, scope.channelState(channel).sent)) {
          (sent: inout RelaySentPacket) in sent.packet.told = told.encoded.data
        }
      })
  }
}

extension CallScope {
  /// Refuses unless this version came here for the caller, and a ground of the hub releases it.
  fileprivate func checkPassing(
    _ document: RelayDocument, of kind: PassedDocument, in packet: RelayPacket
  ) throws(Refusal) -> RelayReceivedDocument {
    guard standing.registers.isHub,
      let held = value(of: kind.asset(document.key), as: RelayReceivedDocument.self),
      held.recipient == caller.id, held.answers == document.answers
    else { throw Refusal(RelayContract.noHub, field: "packet.body.key", value: document.key) }
    guard held.version == document.version else {
      throw Refusal(
        Records.newerVersion, field: "packet.body.version",
        value: "\(document.version), it is \(held.version)")
    }
    let settlement = kind.settlement(document.key).flatMap {
      value(of: $0, as: SettlementState.self)
    }
    let grounds = kind.grounds(
      for: held, key: document.key, settlement: settlement, in: try terms(packet.channel),
      standing.registers)
    guard grounds.contains(where: { $0.recipient == packet.recipient }) else {
      throw Refusal(RelayContract.noGround, field: "packet.recipient", value: packet.recipient)
    }
    return held
  }

  /// The chain whose document a hub passes on in an arriving packet; empty for the source's own.
  /// Only the hub that the registers name for that chain is believed.
  func firstChain(of packet: RelayPacket) throws(Refusal) -> [UInt8] {
    guard rules > 1, packet.passed != nil else { return [] }
    let told = try? RelayPassed(strict: packet.told.octets, limit: RelayContract.Limit.toldBytes)
    guard let chain = told?.firstChain,
      standing.registers.path(to: chain.octets)?.hub == packet.sourceChain
    else { throw Refusal(RelayContract.noHub, field: "packet.channel", value: packet.channel) }
    return chain.octets
  }

  /// The regions of a document with that of an arriving version. Those of earlier versions stay:
  /// they learn what became of it.
  func regions(of packet: RelayPacket, after earlier: [String]) throws(Refusal) -> [String] {
    guard rules > 1, PassedDocument(messageType: packet.messageType) != nil,
      packet.policy.hasPrefix(PassedDocument.regionPolicy)
    else { return earlier }
    let region = String(packet.policy.dropFirst(PassedDocument.regionPolicy.count))
    try region.checkPlace("packet.policy")
    return (earlier.filter { $0 != region } + [region]).suffix(PassedDocument.regionsMax)
  }
}
