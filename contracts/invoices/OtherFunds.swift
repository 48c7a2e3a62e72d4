internal import LedgerModel
internal import Wire

// Z12. Facts have only the pooled share, and chains compare them byte by byte. So the sum of the
// other funds stands beside them.

extension InvoiceContract {
  /// The member who recorded an invoice states what its file says. Its owner may raise that.
  static let stateFunds: Method = Method(
    "stateFunds", arguments: InvoiceStateFunds.self,
    touches: { call in [invoices.asset(call.facts.name)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, invoice) = try scope.ownInvoice(call.facts.code, call.facts.number)
      let isRecorder = invoice.head.contents.first?.sealer == scope.caller.id
      if !isRecorder { try invoice.head.checkOwner(scope.caller) }
      var facts = call.facts
      facts.signed = invoice.facts.signed
      guard facts.encoded == invoice.facts.encoded else {
        throw Refusal(Records.conflict, field: "facts", value: asset.key)
      }
      let fen = call.otherFundsFen
      guard fen >= (isRecorder ? 0 : invoice.otherFundsFen), fen <= facts.amountFen else {
        throw Refusal(Records.malformed, field: "other_funds_fen", value: "\(fen)")
      }
      guard scope.has(.allFunds), fen != invoice.otherFundsFen else {
        throw Refusal(Records.duplicate, field: "other_funds_fen", value: "\(fen)")
      }
      invoice.otherFundsFen = fen
      _ = try invoice.takeTurn(of: Party(id: scope.caller.organisation))
      try scope.append(to: asset, "stateFunds", value: invoice, details: call)
    }
  ).since(RuleChange.allFunds.since).reachingClaims
}
