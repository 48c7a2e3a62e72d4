internal import LedgerModel
internal import Wire

// Who may read an invoice is told to another chain: S07, F07.
//
// What an owner decided stands here, whatever becomes of the packet: nothing is put aside, and what
// failed is that the other chain knows of it. There a grant of another chain's member hands out
// nothing; the keys are on that chain.

/// `invoice.authorise`: the owner's grant that is in force here.
enum AuthoriseMessage: InvoiceAct {
  static let name = "invoice.authorise"

  static func businessKey(_ packet: RelayPacket, _ grant: InvoiceGrantee) -> String {
    packet.key(grant.code, grant.number, grant.grantee, "\(grant.sinceMs)")
  }

  static func check(_ grant: InvoiceGrantee) throws(Refusal) { try grant.check() }

  static func begin(
    _ grant: InvoiceGrantee, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    try invoice.head.checkOwner(scope.caller)
    guard invoice.head.reader(grant.grantee)?.sinceMs == grant.sinceMs else {
      throw Refusal(Records.notReader, field: "grantee", value: grant.grantee)
    }
  }

  static func carryOut(
    _ grant: InvoiceGrantee, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    let grantee = Party(chain: chain, id: grant.grantee)
    if invoice.head.reader(grantee) != nil {
      throw Refusal(Records.alreadyReader, field: "grantee", value: "\(grantee)")
    }
    try scope.checkRoom(forReaderOf: chain, in: invoice.head)
    var kept = RecordReader()
    kept.by = packet.sender
    kept.member = grant.grantee
    kept.chain = chain.data
    kept.sinceMs = grant.sinceMs
    invoice.head.readers.append(kept)
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {}

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {}
}

/// `invoice.revoke`: the owner's grant that is no longer in force here.
enum RevokeMessage: InvoiceAct {
  static let name = "invoice.revoke"

  static func businessKey(_ packet: RelayPacket, _ grant: InvoiceGrantee) -> String {
    packet.key(grant.code, grant.number, grant.grantee, "\(grant.sinceMs)")
  }

  static func check(_ grant: InvoiceGrantee) throws(Refusal) { try grant.check() }

  static func begin(
    _ grant: InvoiceGrantee, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    try invoice.head.checkOwner(scope.caller)
    guard invoice.head.reader(grant.grantee)?.sinceMs != grant.sinceMs else {
      throw Refusal(Records.alreadyReader, field: "grantee", value: grant.grantee)
    }
  }

  static func carryOut(
    _ grant: InvoiceGrantee, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    let grantee = Party(chain: chain, id: grant.grantee)
    guard let kept = invoice.head.reader(grantee), kept.sinceMs == grant.sinceMs,
      kept.by == packet.sender
    else {
      throw Refusal(Records.notReader, field: "grantee", value: "\(grantee)")
    }
    invoice.head.removeReader(grantee)
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {}

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {}
}

extension InvoiceGrantee {
  fileprivate func check() throws(Refusal) {
    try checkInvoice()
    try grantee.checkRelayed("grantee")
  }
}
