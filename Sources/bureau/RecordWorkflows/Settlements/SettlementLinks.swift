internal import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import LightVerifier

extension Session {
  /// Compares a settlement with its invoice, and joins them on the ledger (票据关联).
  package func link(settlement: String, to invoice: String) -> Plan {
    SettlementMethods.link {
      $0.record = settlement
      $0.invoice = invoice
    }
  }

  /// Links the member's unlinked invoices with settlements of their own region (Z4).
  /// - Parameter invoices: The values of the invoices that the pairs name.
  /// - Returns: The pairs whose settlement is another region's. A rival's settlement could end the
  ///   invoice, so a person decides on these.
  package func link(
    _ pairs: [(settlement: String, invoice: String)], among invoices: [ProvenValue]
  ) async throws -> [(settlement: String, invoice: String)] {
    var regions: [String: [String]] = [:]
    for value in invoices {
      let invoice = try ledger.invoiceState(value.value)
      guard !invoice.hasLink, invoice.head.owner == identity.member, invoice.facts.amountFen > 0
      else { continue }
      regions[value.asset.key] = invoice.facts.placesOfCare
    }
    func isOfOwnRegion(_ pair: (settlement: String, invoice: String)) -> Bool? {
      regions[pair.invoice]?.contains(String(pair.settlement.prefix(6)))
    }
    let calls = pairs.filter { isOfOwnRegion($0) == true }.flatMap {
      link(settlement: $0, to: $1).calls
    }
    if !calls.isEmpty { _ = try await ledger.submit(calls, by: identity) }
    return pairs.filter { isOfOwnRegion($0) == false }
  }
}
