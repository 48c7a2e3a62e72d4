internal import Wire

extension InvoiceState: ActedOn {
  /// Those that printed, locked, posted, linked or asked about it.
  var actors: [String] {
    let units = turns.map { Party(chain: $0.chain.octets, id: $0.unit) }
    return (units + postings.map(\.party) + (hasHold ? [hold.party] : []))
      .filter(\.chain.isEmpty).map(\.id)
  }
}
