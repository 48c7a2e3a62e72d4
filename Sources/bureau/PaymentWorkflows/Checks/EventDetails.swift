package import BuiltinContracts
internal import ClaimWorkflows
package import LedgerModel
internal import RecordWorkflows
package import Wire

/// The details of a record's event. An event does not name their message, so this table does. The
/// client libraries are generated from it.
/// - Source: docs/spec/25-records.md, "Reading a trail".
package struct EventDetails: Sendable {
  package typealias Form = any WireMessage.Type

  /// The step of a packet that changed the record.
  package let packet: RelayStep?
  /// The call's arguments, or the packet's public part; `nil` if its form is not known.
  package let message: (any WireMessage & Sendable)?

  package init(_ event: AssetEvent) {
    // A record's own step has the same first fields, but begins with the record's name.
    packet = RelayStep(stored: event.details).flatMap { step in
      let isKnown = Self.messageTypes.contains(step.messageType)
      return isKnown && step.channel != event.asset.key ? step : nil
    }
    if let packet {
      let form = packet.body.isEmpty ? nil : Self.bodies[packet.messageType]
      message = Self.read(packet.body.octets, as: form)
    } else {
      let form = Self.forms[event.asset.namespace].map { $0[event.operation] ?? Self.otherwise }
      message = Self.read(event.details, as: form)
    }
  }

  private static func read(_ bytes: [UInt8], as form: Form?) -> (any WireMessage & Sendable)? {
    try? form?.init(strict: bytes, limit: Limits.valueBytes)
  }

  package static let messageTypes: Set<String> = Set(RelayContract.messageTypeNames)

  /// The form of an event that no call of the record's own contract makes: it names its cause.
  package static let otherwise: Form = RecordListed.self

  /// The public parts of packets, by message type.
  package static let bodies: [String: Form] = [
    "invoice.share": InvoiceShare.self, "invoice.status": InvoiceUpdate.self,
    "invoice.refuse": InvoiceRefusedShare.self, "invoice.lock": InvoiceRemoteLock.self,
    "invoice.unlock": InvoiceRemoteUnlock.self, "invoice.post": InvoiceRemotePost.self,
    "invoice.feedback": InvoiceRemotePost.self, "invoice.unpost": InvoiceRemoteUnpost.self,
    "invoice.authorise": InvoiceGrantee.self, "invoice.revoke": InvoiceGrantee.self,
    "invoice.reserve": InvoicePaperReservation.self, "bill.report": InvoiceBillReport.self,
    "bill.status": InvoiceBillNews.self, "settlement.upload": SettlementUpload.self,
    "settlement.revoke": SettlementUpload.self, "settlement.reserve": SettlementReservation.self,
  ]

  /// By the namespace of each kind of record, and then by operation.
  package static let forms: [String: [String: Form]] = {
    var forms: [String: [String: Form]] = [:]
    for contract in BuiltinContracts.all + [Payments.contract, Budgets.contract] {
      guard let namespace = contract.assets.first?.namespace, !contract.facts.isEmpty else {
        continue
      }
      var own: [String: Form] = ["use": AuthorisationReason.self]
      for method in contract.methods { own[method.name] = method.arguments as? Form }
      forms[namespace] = own.merging(exceptions[contract.name] ?? [:]) { $1 }
    }
    return forms
  }()

  /// By kind: the events whose details are not the arguments of their call.
  private static let exceptions: [String: [String: Form]] = [
    InvoiceContract.name: [
      "putBlue": InvoiceFacts.self, "putRed": InvoiceFacts.self, "putPaper": InvoiceFacts.self,
      "reverse": InvoiceFacts.self, "supply": InvoiceFacts.self, "putDetail": RecordContent.self,
      "link": SettlementLink.self, "unsettle": SettlementLink.self,
    ],
    Claims.name: ["debt": ClaimDebt.self],
    Payments.name: [
      "add": FundAdd.Entry.self, "order": RecordStep.self, "stop": FundStop.self,
      "recall": FundStop.self, "report": FundResult.self, "correct": FundResult.self,
      "propose": FundResult.self, "defer": FundResult.self,
    ],
    PublicationContract.name: [
      "setItems": PublicationChange.self, "propose": PublicationChange.self,
      "backdate": PublicationChange.self,
    ],
    Budgets.name: ["setBudget": FundSetBudget.self],
  ]
}
