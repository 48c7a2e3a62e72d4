internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

extension Session {
  /// CL18. For each claim on a paper, a like settlement that came after its last review, and leaves
  /// no room for it. That settlement has another invoice, so no contract compares the two.
  func lateSettlements(besidePapersOf names: [String]) async throws -> [String: String] {
    let claims = try await ledger.read(ClaimState.self, names.map(Claims.asset))
    let invoices = claims.flatMap(\.value.facts.invoices).map(Invoices.asset)
    let papers = try await visible(invoices).values.compactMap { InvoiceState(stored: $0.value) }
      .filter { $0.hasTyped && $0.lacksSettlement }
    var found: [String: String] = [:]
    for (paper, settlements) in try await zip(papers, ledger.settlements(beside: papers)) {
      for (name, settlement) in settlements where paper.mayRepeat(settlement) {
        let asset = Settlements.asset(name)
        let known = try await ledger.events(of: asset, since: 0)
          .last { $0.sequence == 0 || $0.operation == "attribute" }
        for (claim, _) in claims where paper.postedFen(for: claim) > 0 {
          let reviewed = try await ledger.events(of: Claims.asset(claim), since: 0)
            .last { ClaimStep.lastReviews.map(\.rawValue).contains($0.operation) }
          if known?.height ?? .max >= reviewed?.height ?? 0 { found[claim] = "\(asset)" }
        }
      }
    }
    return found
  }
}

extension InvoiceState {
  fileprivate func mayRepeat(_ settlement: SettlementState) -> Bool {
    let paid = InvoiceContract.tenDigitSpelling(of: settlement.paidInvoice)
    return !settlement.isHeld && !["", asset.key].contains(paid)
      && lacksRoom(for: settlement) && Treatment(self).compare(with: settlement) != .different
  }
}
