package import LedgerModel
internal import SwiftProtobuf
package import Wire

// Which documents of the business contracts a hub passes on, and on which grounds.

extension VoucherReport: PassedKind {}
extension StandingShare: PassedKind {}
extension PostingFeedback: PassedKind {}
extension PaymentResult: PassedKind {}

extension PassedDocument {
  private var documentKind: any PassedKind.Type {
    switch self {
    case .voucher: return VoucherReport.self
    case .filing: return StandingShare.self
    case .feedback: return PostingFeedback.self
    case .result: return PaymentResult.self
    }
  }

  package var messageType: String { documentKind.name }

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
  /// The document that a hub passes on in it, with its kind; `nil` for any other packet.
  var passed: (kind: PassedDocument, document: RelayDocument)? {
    guard let document = passedDocument, let kind = PassedDocument(messageType: messageType) else {
      return nil
    }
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
}
