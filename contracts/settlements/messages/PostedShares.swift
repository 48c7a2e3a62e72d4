internal import LedgerModel
internal import Wire

// Z15. An origin that no upload reaches holds the unstated part of a share as a posting. The copy
// has the whole share in its link, so it keeps that posting apart from the others.

extension InvoicePostedShare {
  package var postingID: String { "settlement.\(settlement.drop { $0 != ":" }.dropFirst())" }
}

extension InvoiceState {
  /// The postings of all units, as the origin of a copy told last. It may tell any number.
  package var postedAtOriginFen: Int64 { max(use.postedFen, postedShare.fen) - postedShare.fen }

  /// The posting that its linked settlement needs; `nil` if the invoice states the whole share.
  package var unstatedShare: InvoicePostedShare? {
    var share = InvoicePostedShare()
    share.settlement = link.settlement
    share.fen = link.pooledFen + link.otherFundsFen - max(0, facts.settled.pooledFen)
    return head.hasOrigin && isLive && hasLink && share.fen > 0 ? share : nil
  }

  /// Whether the origin holds all of that share.
  var isSharePosted: Bool {
    guard let due = unstatedShare, !postedShare.hasPassage else { return false }
    return postedShare.settlement == due.settlement && postedShare.fen >= due.fen
  }

  /// - Returns: Whether the packet posts that share.
  mutating func postShare(by post: InvoiceRemotePost, _ packet: RelayPacket) throws(Refusal) -> Bool
  {
    guard var share = unstatedShare, share.postingID == post.postingID else { return false }
    try packet.checkHub(self)
    guard !hasPostedShare, share.fen == post.amountFen else {
      throw Refusal(RelayContract.noDecision, field: "packet.body", value: post.postingID)
    }
    (share.unit, share.passage) = (post.unit, packet.passage(ending: false))
    postedShare = share
    return true
  }

  /// - Returns: Whether the packet revokes the posted share.
  mutating func unpostShare(by unpost: InvoiceRemoteUnpost, _ packet: RelayPacket) throws(Refusal)
    -> Bool
  {
    guard hasPostedShare,
      (postedShare.postingID, postedShare.unit) == (unpost.postingID, unpost.unit)
    else {
      // On a slow channel an end that is only told could follow the posting, and free it.
      guard head.hasOrigin, unpost.postingID.utf8.starts(with: InvoicePostedShare().postingID.utf8)
      else { return false }
      _ = try ownPosting(unpost.postingID, of: Party(id: unpost.unit))
      return false
    }
    try packet.checkHub(self)
    guard !postedShare.hasPassage else { throw postedShare.passage.isUnderWay }
    guard unstatedShare?.settlement != postedShare.settlement else {
      throw Refusal(Records.inUse, field: "settlement", value: postedShare.settlement)
    }
    postedShare.passage = packet.passage(ending: true)
    return true
  }
}

extension Method {
  /// `relay.send`, which revokes no posted share that the institution still owes.
  var keepingOwedShares: Method {
    @Sendable func settlement(_ packet: RelayPacket, _ state: AssetLookup) -> AssetID? {
      guard packet.messageType == UnpostMessage.name, let unpost = UnpostMessage.body(of: packet),
        let copy = InvoiceState(at: unpost.asset, state), copy.hasPostedShare,
        copy.postedShare.postingID == unpost.postingID
      else { return nil }
      return SettlementContract.settlements.asset(copy.postedShare.settlement)
    }
    return amended(
      in: RuleChange.originReservations.since, RelaySend.self,
      derives: { call, state in
        guard let asset = settlement(call.packet, state) else { return [] }
        let facts = SettlementState(stored: state(asset)?.value)?.facts
        return [asset] + (facts?.owingAssets(state) ?? [])
      },
      perform: { (call, scope, send) throws(Refusal) in
        try send(&scope)
        guard let asset = settlement(call.packet, scope.declared),
          let state = scope.value(of: asset, as: SettlementState.self), !state.isInForce,
          let month = scope.owingMonth(of: state.facts)
        else { return }
        throw Refusal(Records.inUse, field: "debtor", value: month.debtEntry.key)
      })
  }

  /// `relay.acknowledge` or `relay.settle`, after which a settlement whose share is posted counts.
  var countingPostedShares: Method {
    @Sendable func settlements(_ assets: [AssetID], _ state: AssetLookup) -> [String] {
      assets.distinct.compactMap { InvoiceState(at: $0, state)?.postedShare.settlement }
        .filter { !$0.isEmpty }
    }
    return followed(
      under: .originReservations,
      derives: { assets, state in
        settlements(assets, state).flatMap {
          [SettlementContract.settlements.asset($0)]
            + SettlementContract.assets(comparing: $0, state)
        }
      },
      by: { changed, scope in
        for name in settlements(changed, scope.declared)
        where scope.declares(SettlementContract.settlements.asset(name))
          && SettlementContract.assets(comparing: name, scope.declared).allSatisfy(scope.declares)
        {
          var trial = scope
          if (try? trial.compare(name)) != nil { scope = trial }
        }
      })
  }
}
