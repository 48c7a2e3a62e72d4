package import LedgerModel
internal import Wire

// CL19. Nothing is paid for a month that its approved claims exceed.

extension Method {
  /// `fund.add`, which takes no claim of such a month.
  var addingUnowed: Method {
    amended(
      in: RuleChange.debts.since, FundAdd.self,
      derives: { call, state in
        call.payments.prefix(FundContract.Limit.perCall).flatMap { entry in
          entry.claims.prefix(FundContract.Limit.claims).flatMap { name -> [AssetID] in
            let facts = ClaimState(stored: state(ClaimContract.asset(name))?.value)?.facts
            return facts?.business == .month ? facts?.owingAssets(state) ?? [] : []
          }
        }
      },
      perform: { (call, scope, add) throws(Refusal) in
        try add(&scope)
        for event in scope.pending where event.asset.namespace == ClaimContract.name {
          guard let claim = ClaimState(stored: event.value), claim.status == .paying,
            claim.grantedFen > 0, scope.isOwed(claim.facts)
          else { continue }
          throw Refusal(
            FundContract.notApproved, field: "\(event.asset)",
            value: "a settlement of \(claim.facts.period) ended: claim the month again")
        }
      })
  }

  /// A method that approves, annuls or pays claims, with the assets of provinces' debts.
  var reachingProvinces: Method {
    followed(
      under: .oneMonth,
      derives: { assets, state in
        assets.filter { $0.namespace == ClaimContract.name }
          .compactMap { ClaimState(stored: state($0)?.value)?.facts }
          .filter { $0.business == .between }.flatMap(\.debtAssets).distinct
      }, by: { _, _ in })
  }

  /// `relay.receive`, by which a copy may leave a month that its home has claimed.
  var notingProvinces: Method {
    @Sendable func months(_ lists: [AssetID]) -> [ClaimFacts] {
      lists.distinct.flatMap(ClaimFacts.months(atHomeOf:))
    }
    return followed(
      under: .oneMonth,
      derives: { assets, state in
        let lists = assets.filter { $0.namespace == SettlementContract.name }
          .flatMap { SettlementState(stored: state($0)?.value)?.clearingLists ?? [] }
        return months(lists).flatMap { $0.assetsToNote(state) }.distinct
      },
      by: { changed, scope in
        for month in months(changed)
        where month.isClaimed(scope.declared) && month.debtAssets.allSatisfy(scope.declares) {
          let home = scope.standing.registers.register(
            ClaimContract.name, for: "\(month.homeRegion):")
          var trial = scope
          if home?.chain.isEmpty == true, (try? trial.noteDebt(of: month)) != nil { scope = trial }
        }
      })
  }
}

extension SettlementFacts {
  /// The month whose claims pay it, once for each fund.
  var months: [ClaimFacts] {
    RecordFund.allCases.map { ClaimFacts(month: date / 100, of: institution, insurance, $0) }
  }

  /// The assets that `owingMonth` reads.
  func owingAssets(_ state: AssetLookup) -> [AssetID] {
    months.flatMap { $0.owingAssets(state) }.distinct
  }
}

extension ClaimYear {
  /// The approved claims that a year keeps of each month.
  fileprivate static let approvedMax: Int = 8

  /// The newest claims that were granted money for a month.
  package func claims(of period: UInt32) -> [AssetID] {
    approved.filter { $0.period == period }.map { ClaimContract.asset($0.claim) }
  }
}

extension ClaimFacts {
  /// The home province's month of each fund, if the asset is a list between provinces.
  package static func months(atHomeOf list: AssetID) -> [ClaimFacts] {
    guard list.namespace == SettlementContract.betweenLists else { return [] }
    let parts = list.key.split(separator: ":").map(String.init)
    guard parts.count == 4, let period = UInt32(parts[3]) else { return [] }
    return RecordFund.allCases.map {
      ClaimFacts(month: period, of: parts[0], parts[2], $0).between(care: parts[0], home: parts[1])
    }
  }

  /// The assets that `isOwed` reads.
  func owingAssets(_ state: AssetLookup) -> [AssetID] {
    let fen = ClaimDebtor(stored: state(debtEntry)?.value)?[period] ?? 0
    return fen > 0 ? debtAssets : [debtEntry]
  }

  /// The assets that `recallPayments` reads and changes.
  func paymentAssets(_ state: AssetLookup) -> [AssetID] {
    (ClaimYear(stored: state(year)?.value)?.claims(of: period) ?? [])
      + waitingPayments(state).flatMap { FundContract.assets(recalling: $0, state) }
  }

  fileprivate func waitingPayments(_ state: AssetLookup) -> [String] {
    (ClaimYear(stored: state(year)?.value)?.claims(of: period) ?? [])
      .compactMap { ClaimState(stored: state($0)?.value) }
      .filter { $0.status == .paying && $0.facts.year == year }.map(\.payment)
  }
}

extension CallScope {
  /// Whether a month has a debt that no later settlement has made up for.
  func isOwed(_ month: ClaimFacts) -> Bool {
    guard keepsDebts(of: month), month.owingAssets(declared).contains(month.year) else {
      return false
    }
    return unclaimed(month, in: value(of: month.year, as: ClaimYear.self) ?? ClaimYear()) < 0
  }

  /// A settlement's month, of the first fund that has such a debt.
  func owingMonth(of settlement: SettlementFacts) -> ClaimFacts? {
    settlement.months.first(where: isOwed)
  }

  mutating func noteApproval(of held: Holding) throws(Refusal) {
    var entry = ClaimSetOff()
    (entry.claim, entry.period) = (held.name, held.facts.period)
    try revise(held.facts.year) { (year: inout ClaimYear) in
      let own = year.approved.filter { $0.period == entry.period } + [entry]
      year.approved.removeAll { $0.period == entry.period }
      year.approved += own.suffix(ClaimYear.approvedMax)
    }
  }

  /// A batch that is not approved yet keeps the payment: its reviewers see a mark, and the
  /// treasurer's client refuses the order.
  mutating func recallPayments(of month: ClaimFacts) {
    for name in month.waitingPayments(declared) {
      let payment = FundPaymentState(stored: declared(FundContract.payment(name))?.value)
      let batch = FundState(stored: declared(FundContract.batch(payment?.facts.batch ?? ""))?.value)
      if [.approved, .ordered].contains(batch?.status) {
        recall(name, because: "\(month.debtEntry)")
      }
    }
  }
}
