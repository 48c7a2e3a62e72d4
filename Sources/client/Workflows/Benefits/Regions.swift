internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier

// CL20. Every sum by region follows the insured: a claim's lines say whose insured cost its money.

/// Amounts by region code.
struct RegionSums: Equatable, Sendable {
  private var fen: [String: Int64] = [:]

  init(_ lines: [ClaimRegion] = []) {
    for line in lines { add(line.fen, to: line.code) }
  }

  mutating func add(_ amount: Int64, to code: String) { fen[code, default: 0] &+= amount }

  mutating func add(_ settlement: KeptSettlement, _ fund: RecordFund) {
    add(settlement.fen(of: fund), to: settlement.state.facts.enrolmentPlace)
  }

  /// Each other province is one line.
  func seen(from province: String) -> RegionSums {
    RegionSums(fen.map { ClaimRegion($0.province == province ? $0 : $0.province, fen: $1) })
  }

  /// Divides an amount in these proportions.
  /// - Returns: `nil` if they make 0.
  func dividing(_ amount: Int64, period: UInt32 = 0) -> [ClaimRegion]? {
    let sorted = fen.filter { $1 != 0 }.sorted { $0.key < $1.key }
    return amount.apportioned(by: sorted.map(\.value)).map { parts in
      zip(sorted, parts).filter { $1 != 0 }.map { ClaimRegion($0.key, fen: $1, period: period) }
    }
  }

  func hasVisitors(of province: String) -> Bool {
    fen.contains { $1 != 0 && $0.province != province }
  }
}

extension ClaimRegion {
  init(_ code: String, fen: Int64, period: UInt32 = 0) {
    self.init()
    (self.code, self.fen, self.period) = (code, fen, period)
  }
}

extension [ClaimRegion] {
  /// Too many counties become their cities, and then their provinces.
  var bounded: [ClaimRegion] {
    [4, 2].reduce(self) { lines, digits in
      guard lines.count > ClaimContract.regionsMax else { return lines }
      let coarse = Dictionary(grouping: lines) { line in
        ClaimRegion(
          String((line.code.prefix(digits) + "0000").prefix(6)), fen: 0, period: line.period)
      }
      return coarse.map { ClaimRegion($0.code, fen: $1.map(\.fen).sum, period: $0.period) }
        .sorted { ($0.period, $0.code) < ($1.period, $1.code) }
    }
  }
}

extension ClaimCalculation {
  /// The grant by the enrolments on the days of care.
  func regions(making fen: Int64) -> [ClaimRegion] {
    guard fen != 0, let first = bills.first else { return [] }
    var sums = RegionSums()
    for bill in bills { sums.add(bill.granted.fen, to: bill.region) }
    return sums.dividing(fen) ?? [ClaimRegion(first.region, fen: fen)]
  }
}

extension ClaimState {
  /// The claim as an assessment leaves it.
  func assessed(by call: ClaimAssess) -> ClaimState {
    var claim = self
    (claim.facts.assessment, claim.setOffs) = (call.assessment, call.setOffs)
    return claim
  }
}

extension Session {
  /// The lines of a claim that has no calculation. Those of a granted claim are by today's ledger.
  /// - Returns: `nil` if the ledger does not tell yet, or the member may not read it.
  func regions(of claim: ClaimState, named name: String) async throws -> [ClaimRegion]? {
    do {
      let lines =
        claim.facts.institution.isEmpty
        ? try await regions(ofPerson: claim, named: name)
        : try await ledger.regions(ofInstitution: claim, in: name.placeOfRecord)
      return lines?.bounded
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return nil
    }
  }

  private func regions(ofPerson claim: ClaimState, named name: String) async throws
    -> [ClaimRegion]?
  {
    let facts = claim.facts
    let names = [name, facts.corrects].filter { !$0.isEmpty }
    let values = try await visible(names.map(Claims.asset)).values
    if let corrected = ClaimState(stored: values.first { $0.asset.key != name }?.value),
      let lines = RegionSums(corrected.regions).dividing(claim.grantedFen)
    {
      return lines
    }
    let standings = try await ledger.standings(of: values.first?.patientTags ?? []).standings
    guard standings.knowsEnrolment else { return nil }
    let invoices = try await ledger.read(
      InvoiceState.self, facts.invoices.map(InvoiceRelease.asset))
    let bills = invoices.map { ($1.facts.issueDate, $1.facts.amountFen) }
    var sums = RegionSums()
    for (day, fen) in bills.isEmpty ? [(facts.date, Int64(1))] : bills {
      let enrolment = standings.enrolment(in: facts.insurance, of: name.placeOfRecord, on: day)
      sums.add(fen, to: enrolment?.place ?? name.placeOfRecord)
    }
    return sums.dividing(claim.grantedFen)
  }
}

extension RemoteLedger {
  /// - Parameter place: The region code of the claim's name.
  fileprivate func regions(ofInstitution claim: ClaimState, in place: String) async throws
    -> [ClaimRegion]?
  {
    let (facts, province) = (claim.facts, place.province)
    guard facts.isMonthly else {
      return try await proportions(of: facts, in: province)?.dividing(claim.grantedFen)
    }
    guard facts.business == .month || facts.isAtHome else {
      return [ClaimRegion(facts.homeRegion, fen: claim.grantedFen)]
    }
    func lines(_ fen: Int64, of period: UInt32?) async throws -> [ClaimRegion] {
      let month = facts.month(of: facts.fund, in: period)
      let sums =
        claim.isGranted
        ? try await settled(in: month, province) : try await unclaimed(in: month, province)
      return sums.dividing(fen, period: period ?? 0) ?? [
        ClaimRegion(place, fen: fen, period: period ?? 0)
      ]
    }
    var all = try await lines(claim.coveredFen, of: nil)
    for setOff in claim.setOffs { all += try await lines(-setOff.fen, of: setOff.period) }
    return all
  }

  /// The own insured's money of a claim's month, or else of its year.
  private func proportions(of facts: ClaimFacts, in province: String) async throws -> RegionSums? {
    let months = try await grantedClaims(of: facts.debtor, inYears: [facts.period / 100])
      .map(\.value).filter { $0.facts.business == .month }
    for claims in [months.filter { $0.facts.period == facts.period }, months] {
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
    for names in try await listed(in: month.days).chunks(of: WholeMonth.settlementsAtOnce) {
      for settlement in try await settlements(named: Array(names))
      where settlement.counts(in: month) {
        sums.add(settlement, month.fund)
      }
    }
    return sums.seen(from: province)
  }

  /// The same less the lines of the claims that have asked for it, or have set its debt off.
  func unclaimed(in month: ClaimFacts, _ province: String) async throws -> RegionSums {
    let settled = try await settled(in: month, province)
    let years = [month.period / 100, month.period / 100 + 1]
    var open = settled
    for (_, claim) in try await grantedClaims(of: month.debtor, inYears: years)
    where claim.facts.month(of: month.fund, in: month.period) == month && claim.facts.isMonthly {
      var lines = claim.regions.filter { $0.period == month.period }
      if claim.facts.period == month.period {
        let (own, asked) = (
          RegionSums(claim.regions.filter { $0.period == 0 }), claim.facts.askedFen
        )
        lines += own.dividing(asked) ?? settled.dividing(asked) ?? []
      }
      for line in lines { open.add(0 &- line.fen, to: line.code) }
    }
    return open
  }
}

extension KeptSettlement {
  /// Whether a month's claims pay it. An annulled settlement's name may have gone to another month.
  func counts(in month: ClaimFacts) -> Bool {
    let facts = state.facts
    guard facts.insurance == month.insurance, facts.date / 100 == month.period else { return false }
    guard month.business == .month else {
      return state.isInClearing && facts.carePlace.province == month.careRegion
        && facts.enrolmentPlace.province == month.homeRegion
    }
    return state.isInForce && !state.isLeftOut && !state.head.hasOrigin
      && facts.institution == month.institution
  }
}
