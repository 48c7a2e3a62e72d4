internal import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

// Where no reservation can reach an invoice's origin, a settlement's share is posted there instead.

extension Session {
  /// The postings of shares, and their ends, for the copies that came over a channel (Z15).
  package func postingSteps(forSharesOf invoices: [AssetID], over crossing: Crossing) async throws
    -> [(invoice: AssetID, step: SyncStep)]
  {
    guard !invoices.isEmpty, try await ledger.standing().settings.has(.originReservations),
      let terms = try await ledger.terms(crossing.channel).terms,
      terms.messageTypes.contains("invoice.post")
    else { return [] }
    var steps: [(AssetID, SyncStep)] = []
    for value in try await visible(invoices).values {
      let copy = try ledger.invoiceState(value.value)
      guard copy.head.origin.channel == terms.id, let act = try await dueAct(on: copy, terms) else {
        continue
      }
      let step =
        if copy.hasPostedShare, try await isOwed(copy.postedShare.settlement) {
          SyncStep(plan: nil, failure: .owed(copy.postedShare.settlement))
        } else {
          try await syncStep(
            self.act(act, on: (copy.facts.code, copy.facts.number), over: crossing), crossing)
        }
      steps.append((value.asset, step))
    }
    return steps
  }

  /// The posting or revocation that a copy's share needs; `nil` if it needs none.
  private func dueAct(on copy: InvoiceState, _ terms: WireChannelRecord) async throws -> InvoiceAct?
  {
    if copy.hasPostedShare {
      let share = copy.postedShare
      guard !share.hasPassage, copy.unstatedShare?.settlement != share.settlement,
        try await member().organisation == share.unit
      else { return nil }
      return .unpost(posting: share.postingID)
    }
    guard !terms.carriesUploads(for: copy), let share = copy.unstatedShare,
      let state = try await ledger.read(SettlementState.self, [Settlements.asset(share.settlement)])
        .first?.value,
      state.isInForce, !state.isHeld, state.partner == copy.asset.key, case let pair = state.pair,
      pair.needsOrigin, !pair.reservedAtOrigin, pair.olderOrigin || !terms.carriesReservations,
      // Another province's share waits for its waiver. Any other is waived because this has failed.
      pair.otherProvince == pair.waived
    else { return nil }
    return .post(fen: share.fen, posting: share.postingID)
  }

  private func syncStep(_ plan: Plan, _ crossing: Crossing) async throws -> SyncStep {
    guard let packet = plan.packet,
      let last = try await ledger.sentPacket(of: packet.messageType, key: packet.businessKey)
    else { return SyncStep(plan: plan) }
    let maker = try await PacketMaker(self, over: crossing)
    return try await SyncStep(
      plan: plan, failure: maker.refusal(ofPacket: last.sequence, over: last.channel))
  }
}
