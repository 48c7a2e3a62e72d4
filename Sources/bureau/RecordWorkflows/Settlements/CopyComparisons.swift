internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import SwiftProtobuf
internal import Wire

extension Session {
  /// Has the copies of other chains' settlements compared with their invoices (票实核对, Z11).
  /// - Parameter records: Settlements and invoices that have arrived or changed.
  package func compareCopies(among records: [ProvenValue]) async throws {
    var copies: [String] = []
    var numbers: [AssetID] = []
    for value in records {
      switch BuiltinContracts.record(value.value, in: value.asset.namespace) {
      case let settlement as SettlementState where settlement.head.hasOrigin:
        copies.append(value.asset.key)
      case let invoice as InvoiceState where InvoiceVerdict(invoice) == .notCompared:
        if let number = SettlementContract.number(statedBy: invoice.facts) {
          numbers.append(number)
        }
      default: break
      }
    }
    guard !copies.isEmpty || !numbers.isEmpty, try await ledger.hasReservations() else { return }
    copies += try await ledger.messages(SettlementNumber.self, of: numbers).compactMap { $0?.copy }
    for names in Set(copies).subtracting([""]).sorted().chunks(of: 256) {
      let calls = names.map { name in
        ledger.prepare(
          Settlements.name, SettlementMethods.compareCopy.name,
          SettlementCompareCopy.with { $0.record = name })
      }
      for case let refused? in try await refusals(of: calls) where !Keeper.isOfRecord(refused.code)
      {
        throw LedgerClientFault(refused)
      }
    }
  }
}
