package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
package import Wording

// The lines that divide an institution's claim by the region of the insured. They also say which
// money is for visitors, and so stays out of a year's clearing (CL9, CL20).

extension RegionSums {
  /// These sums of a month's settlements, less the lines of the claims that have asked for them or
  /// have set their debt off.
  /// - Parameter claims: The institution's granted claims of one fund, in their order.
  package func less(_ claims: [ClaimState], in month: ClaimFacts) -> RegionSums {
    var unclaimed = self
    var isCleared = false
    for claim in claims {
      let facts = claim.facts
      if facts.business == .clearing, facts.periodMonth.year == month.periodMonth.year {
        isCleared = true
      }
      guard facts.isMonthly, facts.month(of: month.fund, in: month.period) == month else {
        continue
      }
      var lines = claim.regions.filter { $0.period == month.period }
      if facts.period == month.period {
        lines += isCleared ? claim.ownMonth : asked(by: claim, of: unclaimed)
      }
      for line in lines { unclaimed.add(0 &- line.fen, to: line.code) }
    }
    return unclaimed
  }

  /// The lines of the amount that a claim has asked: a part that was kept back counts as claimed.
  private func asked(by claim: ClaimState, of unclaimed: RegionSums) -> [ClaimRegion] {
    let fen = claim.facts.askedFen
    // Scaling a smaller grant up again would leave odd fen.
    let isWhole =
      unclaimed.total == fen
      && (claim.ownMonth.isEmpty || unclaimed.dividing(claim.coveredFen) == claim.ownMonth)
    return (isWhole ? unclaimed : RegionSums(claim.ownMonth)).dividing(fen) ?? dividing(fen) ?? []
  }
}

extension ClaimState {
  /// The claim's lines without those of its set-offs.
  fileprivate var ownMonth: [ClaimRegion] { regions.filter { $0.period == 0 } }
}

extension RemoteLedger {
  /// The lines that an institution's claim is due. A monthly claim is divided as its month's
  /// settlements are, and each set-off as those of the month that owes.
  /// - Parameter place: The region code of the claim's name.
  func regions(ofInstitution claim: ClaimState, in place: String) async throws -> [ClaimRegion]? {
    let facts = claim.facts
    let province = place.province
    guard facts.isMonthly else {
      if let lines = try await regions(ofCorrection: claim, in: province) { return lines }
      return try await proportions(of: facts, in: province)?.dividing(claim.grantedFen)
    }
    guard facts.paysMonth else {
      return [ClaimRegion(facts.homeRegion, fen: claim.grantedFen)]
    }
    func lines(_ fen: Int64, of period: UInt32?) async throws -> [ClaimRegion] {
      let month = facts.month(of: facts.fund, in: period)
      let sums: RegionSums
      if claim.isGranted {
        sums = try await settled(in: month, province)
      } else if period == nil {
        sums = try await due(in: InstitutionMonth(month, in: self), province)
      } else {
        sums = try await unclaimed(in: month, province)
      }
      return sums.dividing(fen, period: period ?? 0) ?? [
        ClaimRegion(place, fen: fen, period: period ?? 0)
      ]
    }
    var all = try await lines(claim.coveredFen, of: nil)
    for setOff in claim.setOffs { all += try await lines(-setOff.fen, of: setOff.period) }
    return all
  }

  /// A correction's lines, in the proportions of the claim that it corrects. A clearing has repaid
  /// the own insured's part of a deposit, so a MAKE_UP after it is for the visitors' part, if that
  /// is large enough.
  private func regions(ofCorrection claim: ClaimState, in province: String) async throws
    -> [ClaimRegion]?
  {
    guard !claim.facts.corrects.isEmpty,
      let corrected = try await message(ClaimState.self, of: Claims.asset(claim.facts.corrects))
        .message
    else { return nil }
    let sums = RegionSums(corrected.ownMonth)
    let year = corrected.facts.periodMonth.year
    let others = try await grantedClaims(of: claim.facts.debtor, inYears: [year]).map(\.value)
    guard claim.grantedFen > 0, others.contains(where: { $0.facts.business == .clearing }) else {
      return sums.dividing(claim.grantedFen)
    }
    let repaid = others.filter { $0.facts.corrects == claim.facts.corrects }.flatMap(\.regions)
    let asked = RegionSums(sums.dividing(corrected.facts.askedFen) ?? [])
    let askedForVisitors = asked.visitors(of: province)
    let keptFen =
      askedForVisitors.total - RegionSums(corrected.ownMonth + repaid).visitors(of: province).total
    return (claim.grantedFen <= keptFen ? askedForVisitors : sums).dividing(claim.grantedFen)
  }

  /// The own insured's money of a claim's month, or else of its year. A clearing is of the year.
  private func proportions(of facts: ClaimFacts, in province: String) async throws -> RegionSums? {
    let months = try await grantedClaims(of: facts.debtor, inYears: [facts.periodMonth.year])
      .map(\.value).filter { $0.facts.business == .month }
    let own = months.filter { $0.facts.period == facts.period && facts.business != .clearing }
    for claims in [own, months] {
      var lines = claims.flatMap(\.regions)
      for claim in claims where claim.regions.isEmpty {
        lines += try await settled(in: claim.facts, province).dividing(claim.grantedFen) ?? []
      }
      let sums = RegionSums(lines.filter { $0.code.province == province })
      if sums.dividing(1) != nil { return sums }
    }
    return nil
  }

  /// The fund's share of a month's settlements that count.
  private func settled(in month: ClaimFacts, _ province: String) async throws -> RegionSums {
    var sums = RegionSums()
    for names in try await listed(in: month.days).chunks(of: Self.assetsAtOnce) {
      for settlement in try await settlements(named: Array(names))
      where settlement.counts(in: month) {
        sums.add(settlement, month.fund)
      }
    }
    return sums.seen(from: province)
  }

  /// The fund's share of a month's settlements, less the part that claims have asked for.
  func unclaimed(in month: ClaimFacts, _ province: String) async throws -> RegionSums {
    let year = month.periodMonth.year
    let claims = try await grantedClaims(of: month.debtor, inYears: [year, year + 1])
    return try await settled(in: month, province).less(claims.map(\.value), in: month)
  }

  /// The part of a month's unclaimed money that a further claim is granted. A year's clearing
  /// leaves to its months only visitors' money, and debts.
  package func due(in month: InstitutionMonth, _ province: String) async throws -> RegionSums {
    var open = try await unclaimed(in: month.facts, province)
    guard month.clearing != nil else { return open }
    let late = try await messages(
      SettlementState.self, of: month.lateEntries.map { Settlements.asset($0.settlement) })
    for (entry, state) in zip(month.lateEntries, late) {
      open.add(-entry.fen, to: state?.facts.enrolmentPlace ?? province)
    }
    // No line has the debts that the clearing took back, or own money that was not granted since.
    open.add(month.unclaimedFen &- open.total, to: province)
    let visitors = open.visitors(of: province)
    return open.total < visitors.total ? open : visitors
  }

  /// The amount that a claim of a month is granted, before set-offs.
  /// - Throws: If the year's clearing leaves it nothing.
  package func dueFen(in month: InstitutionMonth, _ province: String) async throws -> Int64 {
    guard let clearing = month.clearing else { return month.unclaimedFen }
    let sums = try await hasFunds() ? due(in: month, province) : RegionSums()
    if sums.isEmpty { throw LedgerClientFault(ClaimContract.cleared, "facts.period", clearing) }
    return sums.total
  }

  /// The amount that a claim of any business is granted, before set-offs. A member who may not read
  /// the sums grants what the claim asks.
  package func dueFen(of facts: ClaimFacts, named name: String) async throws -> Int64 {
    guard facts.business == .month, facts.fund == .pooled else { return facts.askedFen }
    do {
      guard try await ClaimYear(stored: bytes(of: [facts.year])[0])?.clearings.isEmpty == false
      else { return facts.askedFen }
      return try await dueFen(in: InstitutionMonth(facts, in: self), name.placeOfRecord.province)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return facts.askedFen
    }
  }
}

extension Session {
  /// Why a reviewer's step with an institution's claim must wait; `nil` if it need not.
  package func objection(toRegionsOf claim: ClaimState, named name: String) async throws -> Words? {
    let facts = claim.facts
    let province = name.placeOfRecord.province
    guard !facts.institution.isEmpty, try await ledger.hasFunds() else { return nil }
    if facts.business == .clearing { return try await objection(toClearing: facts, in: province) }
    guard facts.isMonthly ? !claim.regions.isEmpty : !facts.corrects.isEmpty,
      let lines = try await regions(of: claim, named: name), lines != claim.regions
    else { return nil }
    if facts.isMonthly {
      // A claim with another amount is the contract's to refuse.
      let month = try await InstitutionMonth(facts, in: ledger)
      guard month.unclaimedFen == facts.askedFen else { return nil }
    } else if [lines, claim.regions].allSatisfy({ RegionSums($0).visitors(of: province).isEmpty }) {
      return nil
    }
    return "\("\(LedgerClientFault(BenefitCause.otherRegions, "regions", "\(lines.count)"))")"
  }

  private func objection(toClearing facts: ClaimFacts, in province: String) async throws -> Words? {
    guard try await member().isKeeper else { return nil }
    let claims = try await ledger.grantedClaims(of: facts.debtor, inYears: [facts.periodMonth.year])
    let months = claims.map(\.value.facts).filter { $0.business == .month }.map(\.period)
    for period in Set(months).sorted() {
      let open = try await ledger.unclaimed(in: facts.debtor.month(period), province)
      guard !open.visitors(of: province).isEmpty else { continue }
      return "claim.month_owed: visitors' settlements of \(period) have changed, and a year's "
        + "clearing moves none of their money: claim that month again first"
    }
    return nil
  }

  /// A clearing counts a claim in the year of its period, so a later year's would undo this one.
  package func objection(toPeriodOf facts: ClaimFacts) async throws -> Words? {
    guard !facts.institution.isEmpty, facts.fund == .pooled,
      [.recovery, .makeUp].contains(facts.business), try await ledger.hasFunds()
    else { return nil }
    let named = [facts.corrects.isEmpty ? facts.basis : "\(Claims.asset(facts.corrects))"]
    guard let value = try await visible(named.compactMap(AssetID.init(named:))).values.first else {
      return nil
    }
    let period: UInt32? =
      switch value.asset.namespace {
      case Statements.name: StatementState(stored: value.value)?.facts.period
      case Claims.name: ClaimState(stored: value.value)?.facts.period
      default: nil
      }
    guard let period, LedgerMonth(period).year != facts.periodMonth.year,
      let year = try await visible([facts.debtor.month(period).year]).values.first,
      ClaimYear(stored: year.value)?.clearings.isEmpty == false
    else { return nil }
    return "claim.cleared: it is for \(period), whose year is cleared, and the clearing of its own "
      + "year would undo it: refuse it, and make a further CLEARING"
  }
}

extension KeptSettlement {
  /// Whether it is in force in a month. An annulled settlement's name may have gone to another.
  package func belongs(to month: ClaimFacts) -> Bool {
    let facts = state.facts
    guard state.isInForce, facts.insurance == month.insurance, facts.day.month == month.periodMonth
    else { return false }
    guard month.business == .month else {
      return state.between && facts.carePlace.province == month.careRegion
        && facts.enrolmentPlace.province == month.homeRegion
    }
    return !state.head.hasOrigin && facts.institution == month.institution
  }

  /// Whether a month's claims pay it.
  package func counts(in month: ClaimFacts) -> Bool {
    belongs(to: month) && (month.business == .month ? !state.isLeftOut : state.isInClearing)
  }
}
