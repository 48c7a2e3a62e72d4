internal import LedgerModel
internal import Wire

// Z13. The packet that reverses an invoice's copy holds its settlement back, and so stops the
// payments of that settlement's month.

extension Method {
  /// `relay.receive` or `relay.deposit`.
  func holdingReversed<Call: Sendable>(_ packets: @escaping @Sendable (Call) -> [RelayPacket])
    -> Method
  {
    @Sendable func linked(_ packets: [RelayPacket], _ state: AssetLookup) -> [AssetID] {
      let ofPapers = packets.flatMap { packet -> [AssetID] in
        guard let news = packet.billNews, news.chain == packet.destinationChain else { return [] }
        return news.settlements(state)
      }
      return ofPapers
        + packets.compactMap { packet -> AssetID? in
          guard [StatusMessage.name, ShareMessage.name].contains(packet.messageType),
            InvoiceUse(stored: packet.told.octets)?.redNumber.isEmpty == false,
            let asset = RelayContract.messageType(packet.messageType)?.delivery(packet),
            let name = InvoiceState(at: asset, state)?.link.settlement, !name.isEmpty
          else { return nil }
          return SettlementContract.settlements.asset(name)
        }
    }
    @Sendable func months(_ settlement: AssetID, _ state: AssetLookup) -> [ClaimFacts] {
      SettlementState(stored: state(settlement)?.value)?.facts.months ?? []
    }
    return amended(
      in: RuleChange.oneMonth.since, Call.self,
      derives: { call, state in
        linked(packets(call), state).flatMap { asset -> [AssetID] in
          [asset] + SettlementContract.assets(comparing: asset.key, state)
            + months(asset, state).flatMap { $0.assetsToNote(state) }
        }.distinct
      },
      perform: { (call, scope, receive) throws(Refusal) in
        try receive(&scope)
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
