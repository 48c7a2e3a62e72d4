internal import LedgerModel
internal import Wire

// CL9. No month of a cleared year pays the province's own insured. The year names their late
// settlements, which then count in no claim, and leave no debt when they end.

extension ClaimYear {
  package static let leftOutMax: Int = 512

  package func leftOut(of period: UInt32) -> [ClaimLeftOut] {
    leftOut.filter { $0.period == period }
  }
}

extension ClaimLeftOut {
  var asset: AssetID { SettlementContract.settlements.asset(settlement) }
}

extension Method {
  /// `checkDebt`, which also takes a province's month, and the settlements that a month leaves out.
  var namingLeftOut: Method {
    widened(in: RuleChange.oneMonth.since) { (call: ClaimCheckDebt) in
      !call.homeRegion.isEmpty || !call.leftOut.isEmpty
    }.loading(
      under: .oneMonth, ClaimCheckDebt.self,
      derives: { call, state in
        let known = ClaimYear(stored: state(call.month.year)?.value)?.leftOut(of: call.period) ?? []
        return (known + call.leftOut.prefix(ClaimYear.leftOutMax)).map(\.asset).distinct
      })
  }
}

extension CallScope {
  /// Sets the amounts that a month leaves out; 0 removes an entry. The entry of a declared
  /// settlement that has ended or is held back is removed too.
  mutating func leaveOut(_ entries: [ClaimLeftOut], of month: ClaimFacts) throws(Refusal) {
    guard has(.oneMonth) else { return }
    let before = value(of: month.year, as: ClaimYear.self) ?? ClaimYear()
    try entries.map(\.settlement).checkNames("left_out", in: 0...ClaimYear.leftOutMax)
    var year = before
    for entry in entries {
      guard entry.period == month.period, 0...lateFen(of: entry, in: month, before) ~= entry.fen
      else { throw Refusal(Records.malformed, field: "left_out", value: entry.settlement) }
      guard !year.leftOut.contains(entry) else { continue }
      year.leftOut.removeAll { $0.settlement == entry.settlement && $0.period == entry.period }
      if entry.fen > 0 { year.leftOut.append(entry) }
    }
    year.leftOut.removeAll {
      $0.period == month.period && declares($0.asset) && lateFen(of: $0, in: month, before) == 0
    }
    guard year != before else { return }
    guard year.leftOut.count <= ClaimYear.leftOutMax else {
      throw Refusal(.tooLarge, field: "left_out", value: "\(year.leftOut.count)")
    }
    try append(
      to: month.year, "leaveOut", value: year, details: RecordListed(year.clearings.last ?? ""))
  }

  /// The pooled share of an own insured's settlement that counts in a month of a cleared year.
  private func lateFen(of entry: ClaimLeftOut, in month: ClaimFacts, _ year: ClaimYear) -> Int64 {
    guard let state = value(of: entry.asset, as: SettlementState.self), state.isInForce,
      !state.isLeftOut, !state.head.hasOrigin, state.facts.date / 100 == month.period,
      state.facts.months.contains(where: { $0.year == month.year }),
      state.facts.enrolmentPlace.province == year.clearings.last?.province
    else { return 0 }
    return max(0, state.facts.pooledFen)
  }
}
