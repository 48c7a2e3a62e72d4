public import BuiltinContracts
public import Documents
public import LedgerModel
internal import SwiftProtobuf

extension RemoteLedger {
  /// The calls that compare invoices with settlements that came before them (Z4). None if this
  /// member may not ask for settlements: any member can link them later.
  public func links(of invoices: [Invoice]) async -> [Transaction.Call] {
    (try? await settlementLinks(of: invoices)) ?? []
  }

  /// The same, but an outage is thrown.
  package func settlementLinks(of invoices: [Invoice]) async throws -> [Transaction.Call] {
    let links = invoices.filter { !$0.isRed }.map { facts(of: $0) }
      .filter { !$0.settled.id.isEmpty }.flatMap { facts in
        facts.placesOfCare.map { place in
          SettlementLink.with {
            $0.record = "\(place):\(facts.settled.id)"
            $0.invoice = "\(facts.code):\(facts.number)"
          }
        }
      }
    let known = try await unlessRefused {
      try await allValues(
        of: links.map { AssetID(namespace: SettlementContract.name, key: $0.record) })
    }
    return zip(links, known ?? []).filter { $1 != nil }.map {
      prepare(SettlementContract.name, "link", $0.0).call
    }
  }
}

extension InvoiceFacts {
  /// Where its settlement may be from: its county, city or province.
  public var placesOfCare: [String] {
    Set([region, "\(region.prefix(4))00", "\(region.prefix(2))0000"]).sorted()
  }
}
