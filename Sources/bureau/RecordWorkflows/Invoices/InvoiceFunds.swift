internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier

// The other funds' shares of invoices, which limit what claims may post on them (Z12).

extension Invoice {
  /// The other funds' shares as the invoice's file states them, kept between 0 and its total.
  package var otherFundsFen: Int64 {
    max(0, min(payment?.otherFunds ?? .zero, totalAmount).rawValue)
  }
}

extension Session {
  /// Has the ledger stop or free the approved claims on invoices whose funds' shares have changed.
  package func checkClaims(on invoices: [AssetID]) async throws {
    let postings = try await visible(invoices).values.flatMap {
      try ledger.invoiceState($0.value).postings.filter { !$0.claim.isEmpty }
    }
    guard !postings.isEmpty, try await ledger.standing().settings.has(.allFunds),
      try await member().roles.contains(AccountContract.handler)
    else { return }
    for part in postings.chunks(of: Self.reservationsAtOnce) {
      let calls = part.flatMap { posting in
        ClaimMethods.checkDebt { $0.record = ClaimContract.claim(ofPosting: posting.postingID) }
          .calls
      }
      // A refused call leaves its claim as it is.
      _ = try await ledger.submit(calls, by: identity)
    }
  }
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
