package import LedgerModel
internal import Wire

// CL16. A red invoice, a refund or the bank's later word reaches the claims that rest on it, in
// the call that records it.

extension Method {
  /// The method, after which the claims on the records that it changed are checked again. Nothing
  /// about a claim refuses the call: a check that fails is left to `checkDebt`.
  var reachingClaims: Method {
    followed(
      under: .lateFacts, derives: { ClaimContract.assets(reachedFrom: $0, $1) },
      by: { changed, scope in scope.checkClaims(on: changed) })
  }
}

extension ClaimContract {
  /// The claims among some assets or on them, and then those that share an invoice with these.
  package static func claims(on assets: [AssetID], _ bytes: (AssetID) -> [UInt8]?) -> [AssetID] {
    func holders(of asset: AssetID) -> [AssetID] {
      switch asset.namespace {
      case name: return [asset]
      case SettlementContract.name:
        return SettlementState(stored: bytes(asset))?.claims.map(Self.asset) ?? []
      case InvoiceContract.name:
        return (InvoiceState(stored: bytes(asset))?.postings ?? []).filter { !$0.claim.isEmpty }
          .map { Self.asset(claim(ofPosting: $0.postingID)) }
      default: return []
      }
    }
    let first = assets.flatMap(holders).distinct
    let records = first.flatMap { ClaimState(own: bytes($0))?.facts.records ?? [] }
    return (first + records.flatMap(holders)).distinct
  }

  static func assets(reachedFrom assets: [AssetID], _ state: AssetLookup) -> [AssetID] {
    claims(on: assets) { state($0)?.value }.flatMap { asset in
      guard let claim = ClaimState(own: state(asset)?.value) else { return [asset] }
      return [asset, debtList] + claim.facts.records
        + (claim.status == .paying ? FundContract.assets(recalling: claim.payment, state) : [])
    }.distinct
  }
}

extension ClaimState {
  /// `nil` also for the copy of another chain's claim.
  package init?(own bytes: [UInt8]?) {
    guard let claim = ClaimState(stored: bytes), !claim.head.hasOrigin else { return nil }
    self = claim
  }

  /// Its debt, with the causes and the lapsed amount that follow from its records as they are now.
  package func debt(named name: String, _ bytes: (AssetID) -> [UInt8]?) -> ClaimDebt {
    var debt = debt
    (debt.causes, debt.lapsedFen) = ([], 0)
    guard [.approved, .paying, .paid].contains(status) else { return limitingWriteOff(debt) }
    let holder = Holding(name: name, claim: self).holder
    let ended = facts.settlements.map(SettlementContract.settlements.asset)
      .map { (asset: $0, state: SettlementState(stored: bytes($0)) ?? SettlementState()) }
      .filter { !$0.state.isInForce || !$0.state.claims.contains(holder) }
    let alike = ended.isEmpty ? [:] : facts.alikeSettlements(bytes)
    var causes = ended.map(\.asset)
    for asset in facts.invoices.map(InvoiceContract.invoices.asset) {
      let invoice = InvoiceState(stored: bytes(asset)) ?? InvoiceState()
      let held = invoice.postings.filter { !$0.claim.isEmpty }
      let own = held.filter { $0.belongs(to: name) }
      let isRefunded = ended.contains {
        invoice.link.settlement == $0.asset.key || invoice.names($0.asset.key)
          || $0.state.names(asset.key) || alike[asset.key] == $0.asset.key
      }
      let isVoid =
        !invoice.counts
        || own.contains { $0.transfer == .overpaid || $0.owed && bouncedRepayment == nil }
      if isRefunded || isVoid {
        debt.lapsedFen += own.reduce(0) { $0 + $1.amountFen }
        if !isRefunded { causes.append(asset) }
      } else if case let excess = invoice.excessFen(of: name), excess > 0 {
        debt.lapsedFen += excess
        causes.append(asset)
      } else if status != .paid {
        if own.isEmpty && postedInvoices.contains(asset.key) || !own.allSatisfy(invoice.isSettled) {
          causes.append(asset)
        }
        // Z12. Other funds' shares have become known since the approval.
        if max(invoice.otherFundsFen, invoice.link.otherFundsFen) > 0,
          invoice.postedFen + invoice.fundFen > invoice.facts.amountFen
        {
          causes.append(asset)
        }
        causes += held.filter { $0.claim != holder }.prefix(1).map { ClaimContract.asset($0.claim) }
      }
    }
    // CL22. The debt is lowered by all that came back, also by what has left the postings.
    if debt.lapsedFen > 0 { debt.lapsedFen += coveredFen - postedFen }
    // FU7. All of it was asked back, and the repayment bounced.
    if let bouncedRepayment {
      causes.append(bouncedRepayment)
      debt.lapsedFen = coveredFen
    }
    debt.causes = causes.distinct.map { "\($0)" }
    return limitingWriteOff(debt)
  }

  /// The record that forbids its payment, as `KIND/NAME`; `nil` if none does.
  package var stopCause: String? {
    debt.causes.first ?? overpaid.first.map { "\(FundContract.payment($0))" }
  }
}

extension InvoiceState {
  /// Z12. The part of a claim's postings that other funds turn out to have paid. The newest claim
  /// yields first. A settlement that is held back gets no pooled share, so that one is left out.
  fileprivate func excessFen(of claim: String) -> Int64 {
    guard !hasBill else {
      let held = postings.filter { !$0.claim.isEmpty && $0.belongs(to: claim) }
      return held.reduce(0) { $0 + excessFen(of: $1) }
    }
    guard max(otherFundsFen, link.otherFundsFen, typed.copyFundsFen) > 0 else { return 0 }
    let linked = link.otherFundsFen + (link.differing.isEmpty ? link.pooledFen : 0)
    var excess = postedFen + max(statedFundsFen, linked, typed.copyFundsFen) - facts.amountFen
    var own: Int64 = 0
    for posting in postings.reversed() where !posting.claim.isEmpty && excess > 0 {
      if posting.belongs(to: claim) { own += min(excess, posting.amountFen) }
      excess -= posting.amountFen
    }
    return own
  }

  /// A posting that the origin refused is due again with each status that shows room for it.
  fileprivate mutating func retryTransfer(at index: Int) {
    let posting = postings[index]
    guard posting.transfer == .overpaid, !posting.hasPassage, posting.retriedAt < use.events,
      counts,
      posting.amountFen <= facts.amountFen - fundFen - postedAtOriginFen
    else { return }
    (postings[index].transfer, postings[index].retriedAt) = (.due, use.events)
  }
}

extension InvoicePosting {
  fileprivate func belongs(to claim: String) -> Bool {
    chain.isEmpty && [postingID, ClaimContract.claim(ofPosting: postingID)].contains(claim)
  }
}

extension CallScope {
  /// Rounds of posting ids that are left to clients (CL15).
  private static let clientRounds: Int = 100

  /// Checks the claims on some records, as far as the call has declared their assets.
  mutating func checkClaims(on records: [AssetID]) {
    for asset in ClaimContract.claims(on: records, { declared($0)?.value }) {
      guard let claim = ClaimState(own: declared(asset)?.value),
        (claim.facts.records + [ClaimContract.debtList]).allSatisfy(declares)
      else { continue }
      var trial = self
      if (try? trial.check(Holding(name: asset.key, claim: claim))) != nil { self = trial }
    }
  }

  private mutating func check(_ held: Holding) throws(Refusal) {
    try fitPostings(of: held)
    var claim = try record(held.name, of: ClaimContract.claims).1
    if [.withdrawn, .recovered].contains(claim.status) { try keepPostings(of: held) }
    claim.debt = claim.debt(named: held.name, bytes)
    if claim.status == .paying, let cause = claim.stopCause {
      recall(claim.payment, because: cause)
    }
    claim = try record(held.name, of: ClaimContract.claims).1
    let debt = claim.debt(named: held.name, bytes)
    guard debt != claim.debt || !claim.hasDebt && claim.stopCause != nil else { return }
    try changeDebt(of: held.name, "debt", details: debt) { $0 = debt }
  }

  /// An ended claim holds postings exactly while its payee has money of it, also above an
  /// invoice's amount. The origin of a copy has yet to get a posting that is made here (I32).
  /// A claim that is paid again after a bounce gets the postings that it had.
  mutating func keepPostings(of held: Holding) throws(Refusal) {
    let isReopened = held.claim.status == .paid
    let (assets, isPaid) = (held.claim.postedInvoices, isReopened || held.claim.paidTwiceFen > 0)
    let holder = isReopened ? held.holder : held.name
    var left = isReopened ? held.claim.postedFen : held.claim.grantedFen
    for (place, asset) in assets.map(InvoiceContract.invoices.asset).enumerated() {
      guard let before = value(of: asset, as: InvoiceState.self) else { continue }
      var invoice = before
      let own = invoice.postings.indices.filter {
        invoice.postings[$0].belongs(to: held.name) && !invoice.postings[$0].passage.ending
      }
      for index in own {
        invoice.postings[index].claim = isPaid ? holder : ""
        left -= invoice.postings[index].amountFen
        if isPaid { invoice.retryTransfer(at: index) }
      }
      if isPaid, own.isEmpty {
        var posting = InvoicePosting()
        let round = Self.clientRounds + Int(eventCount(of: ClaimContract.asset(held.name)))
        posting.postingID = ClaimContract.postingID(of: held.name, round: round)
        (posting.unit, posting.member) = (held.facts.agency, caller.id)
        (posting.claim, posting.timeMs) = (holder, timeMs)
        // Each further invoice keeps a fen.
        let most = left - Int64(assets.count - place - 1)
        let share = isReopened ? held.claim.postedShare(of: asset.key) : nil
        // A share that is held back has not been paid, and must not find room beside this money.
        let fundFen = has(.latestWord) && !invoice.link.differing.isEmpty ? 0 : invoice.fundFen
        posting.amountFen = max(1, min(most, share ?? invoice.facts.amountFen - fundFen))
        posting.owed = has(.billEntries)
        if invoice.head.hasOrigin { posting.transfer = .due }
        left -= posting.amountFen
        invoice.postings.append(posting)
      }
      guard invoice != before else { continue }
      try append(
        to: asset, isPaid ? "overpaid" : "unclaim", value: invoice, details: RecordListed(held.name)
      )
    }
  }
}
