internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
package import LedgerModel
package import LightVerifier
internal import RecordWorkflows
package import Wording

// A settlement is held back once its invoice's origin has reversed that invoice (Z13).

extension SettlementPairing {
  /// Whether the settlement counts only because nobody has had it compared since the reversal.
  package var countsDespiteReversal: Bool {
    settlement.pair.needsOrigin && !settlement.isHeld && invoice?.head.hasOrigin == true
      && invoice?.status == .reversed
  }

  /// The cause and the next step, if the settlement counts despite a reversal.
  package var reversal: Words? {
    guard countsDespiteReversal else { return nil }
    return "invoice \(invoiceName) is reversed: run 'settlement reserve \(name)', and claim the "
      + "month again"
  }
}

extension Session {
  /// Has the settlements of reversed copies compared again.
  /// - Parameters:
  ///   - records: Invoices that have changed.
  ///   - naming: Settlements that name them, and may not be linked.
  package func compareReversed(among records: [ProvenValue], naming: [AssetID]) async throws {
    let reversed = records.compactMap {
      BuiltinContracts.record($0.value, in: $0.asset.namespace) as? InvoiceState
    }.filter { $0.status == .reversed && $0.head.hasOrigin }
    guard !reversed.isEmpty else { return }
    let linked = reversed.filter(\.hasLink).map { Settlements.asset($0.link.settlement) }
    let own = try await visible(linked + naming).values.ownSettlements
    try await compareAgain(ledger.pairs(of: own).filter(\.countsDespiteReversal))
  }

  /// Has the ledger note what institutions owe for settlements that are held back after their
  /// month's approval, or that count again.
  package func updateDebts(after records: [ProvenValue]) async throws {
    let own = records.ownSettlements.map(\.value)
    guard !own.isEmpty, try await member().roles.contains(AccountContract.handler) else { return }
    let settings = try await ledger.standing().settings
    func months(of settlements: [SettlementState]) -> [ClaimFacts] {
      var seen: Set<ClaimFacts> = []
      return settlements.map(\.facts.month).filter { seen.insert($0).inserted }
        .flatMap { $0.months(under: settings) }
    }
    do {
      let held = try await ledger.months(months(of: own.filter(\.isHeld)))
      try await updateDebts(in: held.filter { $0.unclaimedFen < 0 })
    } catch let fault as LedgerClientFault where fault.isNotPermitted {}
    var seen: Set<Debtor> = []
    let debtors = months(of: own).map(\.debtor)
    _ = try await updateDebts(of: debtors.filter { seen.insert($0).inserted })
  }
}

extension [ProvenValue] {
  /// The settlements in force that this chain recorded under version 3 of the rules.
  fileprivate var ownSettlements: Named<SettlementState> {
    compactMap { value in
      let state =
        BuiltinContracts.record(value.value, in: value.asset.namespace) as? SettlementState
      guard let state, state.isInForce, state.pair.needsOrigin else { return nil }
      return (value.asset.key, state)
    }
  }
}
