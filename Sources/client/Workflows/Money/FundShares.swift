internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel

// An invoice need not state what the pooled fund paid at the hospital. The contract then knows that
// share only where the settlement was recorded or uploaded, and not on a chain that holds copies.

extension RemoteLedger {
  /// The pooled fund's share of some invoices, by all that this chain knows.
  /// - Parameter names: The settlements that a claim names.
  func fundFen(of invoices: [InvoiceState], settledBy names: [String]) async throws -> Int64 {
    let counted = invoices.reduce(0) { $0 + $1.fundFen }
    let silent = invoices.filter { $0.fundFen == 0 }
    guard !silent.isEmpty else { return counted }
    let settlements = try await messages(SettlementState.self, of: names.map(Settlements.asset))
    return silent.reduce(counted) { sum, invoice in
      let named = zip(names, settlements).first { name, settlement in
        invoice.names(name) || settlement?.facts.invoice == invoice.asset.key
      }
      let share = invoice.uncountedLink?.pooledFen ?? named?.1?.facts.pooledFen ?? 0
      return sum + min(share, invoice.facts.amountFen)
    }
  }
}

extension InvoiceState {
  /// Its link to another chain's settlement, if that has a larger share than the contract counts.
  var uncountedLink: InvoiceLink? {
    !copyLink.ended && copyLink.pooledFen > fundFen ? copyLink : nil
  }
}
