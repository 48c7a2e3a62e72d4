internal import BuiltinContracts
internal import Documents
internal import LedgerClient
package import LedgerModel
package import LightVerifier

extension Invoice {
  /// The other funds' shares, as its file states them.
  var otherFundsFen: Int64 { max(0, min(payment?.otherFunds ?? .zero, totalAmount).rawValue) }
}

extension Session {
  /// Has the ledger stop or free the approved claims on invoices whose funds' shares have changed.
  package func checkClaims(on invoices: [AssetID]) async throws {
    let values = try await visible(invoices).values
    try await stateFunds(onPapersOf: values)
    let postings = try values.flatMap {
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

  /// Z12. The other funds of a copy's settlement also limit this member's paper of that e-invoice.
  /// The origin refuses a share without room, so the bill's status does not have them.
  package func stateFunds(onPapersOf copies: [ProvenValue]) async throws {
    for copy in try copies.map({ try ledger.invoiceState($0.value) })
    where copy.head.hasOrigin && copy.hasPaper && copy.link.otherFundsFen > 0 {
      let name = InvoiceContract.tenDigitSpelling(of: "\(copy.paper.code):\(copy.paper.number)")
      guard let value = try await visible([InvoiceRelease.asset(name)]).values.first,
        case let paper = try ledger.invoiceState(value.value), paper.hasTyped,
        paper.head.owner == identity.member,
        case let fen = min(copy.link.otherFundsFen, paper.facts.amountFen), fen > paper.fundFen,
        fen + paper.postedFen > paper.facts.amountFen
      else { continue }
      var call = InvoiceStateFunds()
      // The typed sum of the funds may include them.
      (call.facts, call.otherFundsFen) = (paper.facts, fen - paper.facts.settled.pooledFen)
      _ = try await refusals(of: [ledger.prepare("stateFunds", call)])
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
