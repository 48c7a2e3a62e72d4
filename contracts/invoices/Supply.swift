internal import LedgerModel
internal import Wire

// I35. A legacy chain kept the fund's share only in the sealed file. Its successor reimburses
// nothing more of an invoice until the owner has stated that share.

extension InvoiceContract {
  static let supply: Method = Method(
    "supply", arguments: InvoiceSupply.self,
    touches: { call in [invoices.asset(call.facts.name), nameAsset(call.facts.name)] },
    derives: { call, state in
      invoices.lists(of: state(invoices.asset(call.facts.name)))
        + invoices.lists(of: call.subjects, call.facts) + otherSpelling(of: call.facts.name, state)
    },
    perform: { (call, scope) throws(Refusal) in
      try call.facts.check()
      try call.subjects.check("subjects")
      var (asset, invoice) = try scope.invoice(call.facts.code, call.facts.number)
      try invoice.head.checkOwner(scope.caller)
      guard invoice.lacksShare else {
        let isSame = invoice.facts.encoded == call.facts.encoded
        throw Refusal(
          isSame ? Records.duplicate : Records.conflict, field: "facts", value: asset.key)
      }
      guard invoice.facts(completedBy: call.facts).encoded == call.facts.encoded else {
        throw Refusal(Records.conflict, field: "facts", value: asset.key)
      }
      try scope.checkKeeper(naming: call.subjects)
      (invoice.facts, invoice.lacksShare) = (call.facts, false)
      // A legacy tag depends on how the payer's number was spelt.
      var subjects = call.subjects
      subjects.by = scope.caller.id
      let isNews = !subjects.subjects.isEmpty && !scope.subjects(of: asset).isSame(as: subjects)
      try scope.write(
        invoice, of: invoices, at: asset, "supply", details: call.facts,
        subjects: isNews ? subjects : nil)
      try scope.noteSpelling(asset.key)
    }
  ).since(2)

  static let shareUnknown: Refusal.Code = Refusal.Code(
    "invoice.share_unknown",
    "the fund's share is only in the sealed file: the named owner must run 'yilian invoice supply'")
}

extension InvoiceState {
  /// Its facts, with those that it lacks taken from others.
  package func facts(completedBy others: InvoiceFacts) -> InvoiceFacts {
    guard lacksShare else { return facts }
    var whole = facts
    whole.institutionName = others.institutionName
    if others.hasSettled { whole.settled = others.settled }
    return whole
  }

  func checkShareKnown() throws(Refusal) {
    if lacksShare { throw Refusal(InvoiceContract.shareUnknown, field: "owner", value: head.owner) }
  }

  /// A legacy lock of another chain names a member and no unit. That member's next packet does.
  mutating func nameHoldersUnit(from packet: RelayPacket) {
    guard hasHold, hold.unit.isEmpty, hold.chain == packet.sourceChain,
      hold.holder.utf8.elementsEqual(packet.sender.utf8)
    else { return }
    hold.unit = packet.organisation
  }
}
