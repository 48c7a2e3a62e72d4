internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

// The part of the last check that compares paper invoices with settlements that came later.

extension Session {
  /// For each claim on a paper, a like settlement that came after its last review, and leaves no
  /// room for it. That settlement has another invoice, so no contract compares the two (CL18).
  func lateSettlements(besidePapersOf names: [String]) async throws -> [String: String] {
    let claims = try await ledger.read(ClaimState.self, names.map(Claims.asset))
    let invoices = claims.flatMap(\.value.facts.invoices).map(Invoices.asset)
    let papers = try await visible(invoices).values.compactMap { InvoiceState(stored: $0.value) }
      .filter { $0.hasTyped && $0.lacksSettlement }
    var lateByClaim: [String: String] = [:]
    for (paper, settlements) in try await zip(papers, ledger.settlements(beside: papers)) {
      for (name, settlement) in settlements where paper.mayRepeat(settlement) {
        let asset = Settlements.asset(name)
        let arrival = try await ledger.events(of: asset, since: 0)
          .last { $0.sequence == 0 || $0.operation == "attribute" }
        for (claim, _) in claims where paper.postedFen(for: claim) > 0 {
          let lastReview = try await ledger.events(of: Claims.asset(claim), since: 0)
            .last { ClaimStep.lastReviews.map(\.rawValue).contains($0.operation) }
          if arrival?.height ?? .max >= lastReview?.height ?? 0 { lateByClaim[claim] = "\(asset)" }
        }
      }
    }
    return lateByClaim
  }
}

extension InvoiceState {
  fileprivate func mayRepeat(_ settlement: SettlementState) -> Bool {
    let paid = InvoiceContract.tenDigitSpelling(of: settlement.paidInvoice)
    return !settlement.isHeld && !["", asset.key].contains(paid)
      && lacksRoom(for: settlement) && Treatment(self).compare(with: settlement) != .different
  }
}
