internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel

extension Invoice {
  /// What its file says that funds paid beside the pooled one.
  var otherFundsFen: Int64 { max(0, min(payment?.otherFunds ?? .zero, totalAmount).rawValue) }
}

extension RemoteLedger {
  /// The calls that state the other funds of invoices, for the transaction that records them.
  func statingFunds(of invoices: [Invoice]) async throws -> [Transaction.Call] {
    let funded = invoices.filter { $0.otherFundsFen > 0 }
    guard !funded.isEmpty, try await standing().settings.has(.allFunds) else { return [] }
    return funded.map { invoice in
      var call = InvoiceStateFunds()
      call.facts = facts(of: invoice)
      call.otherFundsFen = invoice.otherFundsFen
      return prepare("stateFunds", call).call
    }
  }
}
