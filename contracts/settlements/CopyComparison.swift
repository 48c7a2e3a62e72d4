internal import LedgerModel
internal import Wire

// Z11. The copy of another chain's settlement is compared with its invoice too. That chain pays, so
// the result reserves nothing here and holds nothing back.

extension SettlementContract {
  /// Notes the copy at its number, where a later invoice finds it, and compares it with the invoice
  /// that it names or that states its number. The invoice keeps the result while the copy is in
  /// force.
  static let compareCopy: Method = Method(
    "compareCopy", arguments: SettlementCompareCopy.self,
    touches: { call in [settlements.asset(call.record)] },
    derives: { call, state in
      guard let copy = settlements.record(in: state(settlements.asset(call.record))) else {
        return []
      }
      let number = number(of: call.record, at: copy.facts.institution)
      let taken = state(number).decoded(as: SettlementNumber.self) ?? SettlementNumber()
      let invoices = copy.candidates(taken).map(InvoiceContract.invoices.asset)
      let rivals =
        [taken.copy]
        + invoices.map { InvoiceContract.invoices.record(in: state($0))?.copyLink.settlement ?? "" }
      return ([number] + invoices + rivals.filter { !$0.isEmpty }.map(settlements.asset)).distinct
    },
    perform: { (call, scope) throws(Refusal) in
      let copy = try scope.record(call.record, of: settlements).1
      guard copy.head.hasOrigin else {
        throw Refusal(Records.notArrived, field: "record", value: call.record)
      }
      let number = number(of: call.record, at: copy.facts.institution)
      var taken = scope.value(of: number, as: SettlementNumber.self) ?? SettlementNumber()
      var hasChanged = false
      if copy.isInForce, !scope.isCopyInForce(taken.copy) {
        taken.copy = call.record
        try scope.append(to: number, "reserve", value: taken, details: RecordListed(call.record))
        hasChanged = true
      }
      let found = copy.candidates(taken).lazy.compactMap { [scope] in scope.recordedInvoice($0) }
        .first { $0.isLive && $0.facts.institution.utf8.elementsEqual(copy.facts.institution.utf8) }
      if let before = found {
        var invoice = before
        let linked = invoice.copyLink.settlement
        if copy.isInForce, linked == call.record || !scope.isCopyInForce(linked) {
          invoice.copyLink = invoice.link(to: copy.facts, named: call.record)
        } else if linked == call.record {
          invoice.clearCopyLink()
        }
        if invoice != before {
          try scope.append(
            to: InvoiceContract.invoices.asset(invoice.facts.name), "compareCopy", value: invoice,
            details: call)
          hasChanged = true
        }
      }
      guard hasChanged else {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
    }
  ).since(2)
}

extension SettlementState {
  /// The invoices that may be a copy's own: the one that it names, then the one that names it.
  fileprivate func candidates(_ number: SettlementNumber) -> [String] {
    [facts.invoice, number.invoice].filter(InvoiceContract.isName)
  }
}

extension CallScope {
  fileprivate func isCopyInForce(_ name: String) -> Bool {
    !name.isEmpty
      && value(of: SettlementContract.settlements.asset(name), as: SettlementState.self)?.isInForce
        == true
  }
}

extension SettlementMethods {
  package static let compareCopy: MethodHandle<SettlementCompareCopy> = MethodHandle(
    SettlementContract.contract, "compareCopy")
}
