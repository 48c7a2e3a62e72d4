package import BuiltinContracts
internal import LedgerModel
internal import Wire

/// A contract of test chains that marks an invoice as a successor chain inherits it: without the
/// fund's share. No built-in method does that, and `invoice.supply` needs it.
package enum LegacyInvoices {
  package static let contract: Contract = Contract(
    "legacy",
    methods: [
      Method(
        "inherit", arguments: InvoiceFacts.self,
        touches: { [InvoiceContract.asset(code: $0.code, number: $0.number)] },
        perform: { (facts, scope) throws(Refusal) in
          let asset = InvoiceContract.asset(code: facts.code, number: facts.number)
          guard var invoice = scope.value(of: asset, as: InvoiceState.self) else { return }
          invoice.lacksShare = true
          try scope.append(to: asset, "inherit", value: invoice, details: facts)
        })
    ])

  /// The built-in contracts and this one.
  package static let rules: RuleBook = RuleBook(BuiltinContracts.all + [contract])
}
