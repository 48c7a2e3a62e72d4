internal import LedgerModel

// Print and paper exchange: C59, N03.

extension InvoiceContract {
  /// I7. Each print is counted; the owner prints, or an issuer who speaks for the invoice.
  static let print = Method(
    "print", isOpenAbroad: true, arguments: InvoicePrint.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, state) = try scope.invoice(call.code, call.number)
      try scope.checkOwnerOrIssuer(state)
      guard state.prints < .max else {
        throw Refusal(.tooLarge, field: "prints", value: "\(state.prints)")
      }
      _ = try state.takeTurn(of: Party(id: scope.caller.organisation))
      state.prints += 1
      try scope.write(state, of: invoices, at: asset, "print", details: call)
    })

  /// I8. A blue invoice in force is exchanged for a paper one at most once.
  static let exchangePaper = Method(
    "exchangePaper", roles: [issuer], isOpenAbroad: true, arguments: InvoiceExchangePaper.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      try call.paperCode.checkElement("paper_code")
      try call.paperNumber.checkElement("paper_number")
      // First: others learn nothing of the invoice.
      try scope.checkRegister(name, "\(call.code):\(call.number)", field: "number")
      var (asset, state) = try scope.ownInvoice(call.code, call.number)
      // I40. Only the exchange lets an invoice's end reach the claims on its paper.
      if state.isRed || !scope.has(.billEntries) { try state.checkUsable() }
      try scope.checkRegion(state.facts.region, field: "facts.region")
      guard !state.hasPaper else {
        throw Refusal(
          alreadyExchanged, field: "paper", value: "\(state.paper.code):\(state.paper.number)")
      }
      state.paper.code = call.paperCode
      state.paper.number = call.paperNumber
      state.paper.timeMs = scope.timeMs
      try scope.write(state, of: invoices, at: asset, "exchangePaper", details: call)
    })
}

extension CallScope {
  fileprivate func checkOwnerOrIssuer(_ state: InvoiceState) throws(Refusal) {
    if caller.id == state.head.owner { return }
    guard caller.roles.contains(InvoiceContract.issuer) else {
      throw Refusal(Records.notOwner, field: "member", value: caller.id)
    }
    try checkRegion(state.facts.region, field: "facts.region")
    try checkRegister(InvoiceContract.name, state.facts.name, field: "number")
  }
}
