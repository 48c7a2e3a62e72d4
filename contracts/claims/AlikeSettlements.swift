internal import LedgerModel

// Z16. A copy does not show that its settlement was linked later. So a claim names the pair.

extension SettlementState {
  /// Whether a claim with these invoices may name this copy for one of them.
  package func mayBeNamed(with invoice: InvoiceState, among invoices: [String]) -> Bool {
    head.hasOrigin && invoice.lacksSettlement && invoice.facts.amountFen == facts.totalFen
      && !invoices.contains(facts.invoice)
  }
}

extension [InvoiceState] {
  /// Pairs a claim's invoices and copies that have no partner by name, in their order.
  /// - Returns: The settlements, by the names of their invoices.
  package func alikeSettlements(among settlements: [(name: String, value: SettlementState)])
    -> [String: String]
  {
    let (copies, names) = (settlements.filter(\.value.head.hasOrigin), map(\.facts.name))
    var open = filter { paper in !copies.contains { $1.names(paper.facts.name) } }
    var pairs: [String: String] = [:]
    for (name, copy) in copies where !contains(where: { $0.names(name) }) {
      guard let place = open.firstIndex(where: { copy.mayBeNamed(with: $0, among: names) })
      else { continue }
      pairs[open.remove(at: place).facts.name] = name
    }
    return pairs
  }
}

extension ClaimFacts {
  func alikeSettlements(_ bytes: (AssetID) -> [UInt8]?) -> [String: String] {
    let named = settlements.compactMap { name in
      SettlementState(stored: bytes(SettlementContract.settlements.asset(name))).map { (name, $0) }
    }
    guard named.contains(where: \.1.head.hasOrigin) else { return [:] }
    return invoices.compactMap { InvoiceState(stored: bytes(InvoiceContract.invoices.asset($0))) }
      .alikeSettlements(among: named)
  }
}
