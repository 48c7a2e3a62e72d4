internal import LedgerModel
internal import Wire

// Z13. The packet that reverses an invoice's copy holds its settlement back, and so stops the
// payments of that settlement's month.

extension Method {
  /// `relay.receive` or `relay.deposit`.
  func holdingReversed<Call: Sendable>(_ packets: @escaping @Sendable (Call) -> [RelayPacket])
    -> Method
  {
    @Sendable func reversed(_ packets: [RelayPacket]) -> [AssetID] {
      packets.compactMap { packet -> AssetID? in
        guard [StatusMessage.name, ShareMessage.name].contains(packet.messageType),
          InvoiceUse(stored: packet.told.octets)?.redNumber.isEmpty == false
        else { return nil }
        return RelayContract.messageType(packet.messageType)?.delivery(packet)
      }
    }
    @Sendable func linked(_ packets: [RelayPacket], _ state: AssetLookup) -> [AssetID] {
      let ofPapers = packets.flatMap { packet -> [AssetID] in
        guard let news = packet.billNews, news.chain == packet.destinationChain else { return [] }
        return news.settlements(state)
      }
      return ofPapers
        + reversed(packets).compactMap { InvoiceState(at: $0, state)?.link.settlement }
        .filter { !$0.isEmpty }.map(SettlementContract.settlements.asset)
    }
    @Sendable func months(_ settlement: AssetID, _ state: AssetLookup) -> [ClaimFacts] {
      SettlementState(stored: state(settlement)?.value)?.facts.months ?? []
    }
    return amended(
      in: RuleChange.oneMonth.since, Call.self,
      derives: { call, state in
        let debts = reversed(packets(call)).isEmpty ? [] : [ClaimContract.debtList]
        let held = linked(packets(call), state).flatMap { asset -> [AssetID] in
          [asset] + SettlementContract.assets(comparing: asset.key, state)
            + months(asset, state).flatMap { $0.assetsToNote(state) }
        }
        return (held + debts).distinct
      },
      perform: { (call, scope, receive) throws(Refusal) in
        try receive(&scope)
        if scope.has(.oneMonth) { scope.listOwedElsewhere(among: reversed(packets(call))) }
        for asset in linked(packets(call), scope.declared) where scope.has(.oneMonth) {
          let needed = [asset] + SettlementContract.assets(comparing: asset.key, scope.declared)
          guard needed.allSatisfy(scope.declares) else { continue }
          // No refusal may stop a channel: the flow `compare` makes up for it.
          var trial = scope
          do throws(Refusal) {
            try trial.compare(asset.key)
            for month in months(asset, trial.declared)
            where month.isClaimed(trial.declared) && month.debtAssets.allSatisfy(trial.declares) {
              try trial.noteDebt(of: month)
            }
            scope = trial
          } catch {}
        }
      }
    )
  }
}

// CL18. The list of debts names a reversed invoice that another chain has reimbursed, so that a
// month finds it without reading each patient's invoices.

extension InvoiceState {
  /// Whether it had no settlement, is reversed, and still has a posting of another chain.
  package var isOwedElsewhere: Bool { status == .reversed && isReimbursedElsewhere }

  fileprivate var isReimbursedElsewhere: Bool {
    !hasLink && !hasUpload && facts.settled.pooledFen == 0
      && (postedAtOriginFen > postedFen || postings.contains { !$0.chain.isEmpty })
  }
}

extension Method {
  /// `invoice.putRed`.
  var listingOwedElsewhere: Method {
    followed(
      under: .oneMonth,
      derives: { assets, state in
        assets.contains { InvoiceState(at: $0, state)?.isReimbursedElsewhere == true }
          ? [ClaimContract.debtList] : []
      }, by: { changed, scope in scope.listOwedElsewhere(among: changed) })
  }
}

extension CallScope {
  fileprivate mutating func listOwedElsewhere(among assets: [AssetID]) {
    guard declares(ClaimContract.debtList) else { return }
    for asset in assets.distinct where InvoiceState(at: asset, declared)?.isOwedElsewhere == true {
      // An entry is far below the size of a value.
      try? listDebt(of: asset)
    }
  }
}
