internal import LedgerModel

// Z16. A copy does not show that its settlement was linked later. So a claim names the pair.

extension SettlementState {
  /// Whether a claim with these invoices may name this copy for one of them.
  package func mayBeNamed(with invoice: InvoiceState, among invoices: [String]) -> Bool {
    head.hasOrigin && invoice.lacksSettlement && invoice.facts.amountFen == facts.totalFen
      && !invoices.contains(facts.invoice)
  }
}

extension ClaimFacts {
  /// Pairs the records that have no partner by name, in their order.
  /// - Returns: The settlements, by the names of their invoices.
  func alikeSettlements(_ bytes: (AssetID) -> [UInt8]?) -> [String: String] {
    let copies = settlements.compactMap { name in
      SettlementState(stored: bytes(SettlementContract.settlements.asset(name))).map { (name, $0) }
    }.filter { $1.head.hasOrigin }
    guard !copies.isEmpty else { return [:] }
    let papers = invoices.compactMap {
      InvoiceState(stored: bytes(InvoiceContract.invoices.asset($0)))
    }
    var open = papers.filter { paper in !copies.contains { $1.names(paper.facts.name) } }
    var pairs: [String: String] = [:]
    for (name, copy) in copies where !papers.contains(where: { $0.names(name) }) {
      guard let place = open.firstIndex(where: { copy.mayBeNamed(with: $0, among: invoices) })
      else { continue }
      pairs[open.remove(at: place).facts.name] = name
    }
    return pairs
  }
}
