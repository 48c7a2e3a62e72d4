internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension FlowContext {
  /// Compares the member's invoices with their settlements where only the earlier of the two
  /// names the other (Z4). An import links what it names itself, and version 2 of the rules links
  /// all.
  var linkingLate: Follower {
    follower("links", of: [Settlements.name, InvoiceContract.name]) { events in
      let arrived = events.filter { ["put", "putBlue"].contains($0.event.operation) }
      guard let last = arrived.last, ledger.mayHaveUnreserved, try await !ledger.hasReservations()
      else { return }
      let links = try await find(including: last.position) {
        try await self.links(of: arrived.assets, by: $0)
      }
      let invoices = try await session.visible(
        links.map { AssetID(namespace: InvoiceContract.name, key: $0.invoice) })
      for (settlement, invoice) in try await session.link(links, among: invoices.values) {
        let invoice = AssetID(namespace: InvoiceContract.name, key: invoice)
        try await follow(Job(.linkLate, [invoice, Settlements.asset(settlement)]))
      }
    }
  }

  /// Pairs these records with the newest that name them. The finder only suggests them.
  private func links(of records: [AssetID], by finder: any RecordFinder) async throws -> [(
    settlement: String, invoice: String
  )] {
    let invoices = records.filter { $0.namespace == InvoiceContract.name }.map(\.key)
    let settlements = records.filter { $0.namespace != InvoiceContract.name }.map(\.key)
    let numbers = settlements.map { String($0.drop { $0 != ":" }.dropFirst()) }
    let ofInvoice = try await finder.keys(
      of: Settlements.name, where: "invoice", isAmong: invoices, limit: 4)
    let ofNumber = try await finder.keys(
      of: InvoiceContract.name, where: "settledId", isAmong: numbers, limit: 4)
    var pairs: [(settlement: String, invoice: String)] = []
    for invoice in invoices { pairs += ofInvoice[invoice, default: []].map { ($0, invoice) } }
    for (settlement, number) in zip(settlements, numbers) {
      pairs += ofNumber[number, default: []].map { (settlement, $0) }
    }
    return pairs
  }
}

extension Rule {
  /// Links an invoice of the member with what another place settled. The contract lets an owner do
  /// that, but a rival's settlement could then end the invoice: so a person always decides.
  static let linkLate: Rule = Rule(
    name: "linkLate", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { context, job in
      let invoices = try await context.session.visible(Array(job.assets.prefix(1))).values
      return try invoices.contains { try !context.ledger.invoiceState($0.value).hasLink }
    },
    perform: { context, job in
      let keys = job.assets.map(\.key)
      try await context.session.submit(
        context.session.link(settlement: keys.last ?? "", to: keys.first ?? ""))
    })
}
