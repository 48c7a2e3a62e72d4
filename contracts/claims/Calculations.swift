internal import Cryptography
package import LedgerModel
internal import Wire

// CL20, CL21. A claim keeps how its grant is divided: by invoice, by region, and for keepers by
// visit and fund. No policy runs here. Clients calculate, and reviewers' clients do so again.
// They also build a patient's year, in `PersonYear`: Years.swift has only institutions' years.

extension ClaimContract {
  /// Lines of a grant by region.
  package static let regionsMax: Int = 256
  /// Lists of a person that one approval names: both kinds, of several years and index keys.
  package static let yearListsMax: Int = 512

  package static let yearMoved: Refusal.Code = Refusal.Code(
    "claim.year_moved", "another record of the patient came a moment ago: repeat this step")
  package static let otherDate: Refusal.Code = Refusal.Code(
    "claim.other_date",
    "a claim is dated from the year of its last day of care to this year: update its date")

  /// CL21. It begins the transaction of an approval, and appends nothing.
  static let checkYear: Method = Method(
    "checkYear", roles: [AccountContract.handler, AccountContract.reviewer],
    arguments: ClaimCheckYear.self, touches: { _ in [] },
    derives: { call, _ in call.isBounded ? call.lists.map(\.asset) : [] },
    perform: { (call, scope) throws(Refusal) in
      guard scope.caller.isKeeper else {
        throw Refusal(Records.notKeeper, field: "member", value: scope.caller.id)
      }
      guard call.isBounded else {
        throw Refusal(Records.malformed, field: "lists", value: "\(call.lists.count)")
      }
      for list in call.lists where scope.has(.benefits) {
        guard scope.value(of: list.asset, as: RecordTotals.self) ?? RecordTotals() == list.totals
        else { throw Refusal(yearMoved, field: list.kind, value: "\(list.year)") }
      }
    }
  ).since(RuleChange.benefits.since)
}

extension ClaimCheckYear {
  fileprivate var isBounded: Bool {
    lists.count <= ClaimContract.yearListsMax
      && lists.allSatisfy {
        [ClaimContract.name, SettlementContract.name].contains($0.kind)
          && $0.tag.count == Digest.byteCount
      }
  }
}

extension ClaimCheckYear.List {
  package var asset: AssetID { Records.list(of: kind, tag: tag.octets, year: year) }
}

extension Method {
  /// `submit` or `update`, whose facts may name a fund or two provinces.
  var namingFunds: Method {
    widened(in: RuleChange.benefits.since) { (call: ClaimSubmit) in call.facts.namesFund }
  }

  /// `assess`, which divides the grant.
  var keepingCalculation: Method {
    widened(in: RuleChange.benefits.since) { (call: ClaimAssess) in
      call.hasCalculation || !call.sharesFen.isEmpty || !call.regions.isEmpty || call.yearly
    }.amended(in: RuleChange.benefits.since, ClaimAssess.self) {
      (call, scope, assess) throws(Refusal) in
      try assess(&scope)
      var (asset, claim) = try scope.record(call.record, of: ClaimContract.claims)
      (claim.sharesFen, claim.regions, claim.yearly) = (call.sharesFen, call.regions, call.yearly)
      try claim.checkShares()
      try claim.checkRegions()
      try scope.check(call.calculation, of: claim)
      try scope.revise(asset) { (known: inout ClaimState) in known = claim }
      var (closed, details) = (scope.closedPart(of: asset), call)
      closed.particulars = call.calculation.encoded.data
      details.clearCalculation()
      try scope.revise(asset, closed: closed, details: details)
    }.widened(in: RuleChange.cityPolicies.since) { (call: ClaimAssess) in
      call.calculation != call.calculation.underThirdRules
    }
  }

  /// `approve`, which may be repeated also for a claim that it left paid.
  var payingNothing: Method {
    amended(in: RuleChange.benefits.since, RecordStep.self) {
      (call, scope, approve) throws(Refusal) in
      if let claim = scope.value(of: ClaimContract.asset(call.record), as: ClaimState.self),
        claim.status == .paid, claim.payment.isEmpty, claim.head.version == call.version &+ 1,
        claim.head.hands.last == scope.caller.id
      {
        throw Refusal(Records.duplicate, field: "record", value: call.record)
      }
      try approve(&scope)
    }
  }
}

extension ClaimCalculation {
  /// Without the fields that version 3 of the rules lacks.
  package var underThirdRules: ClaimCalculation {
    var earlier = self
    earlier.bills = bills.map { bill in
      var bill = bill
      // A client that cannot open the invoice must not calculate aid on another fund's money.
      bill.limited = bill.limited || bill.otherFundsFen != 0
      (bill.classBFen, bill.otherFundsFen, bill.deductedFen, bill.dueFen) = (0, 0, [], [])
      bill.admissionDate = 0
      return bill
    }
    return earlier
  }
}

extension ClaimState {
  /// The invoices that need a posting: all but those that are granted nothing.
  package var postedInvoices: [String] {
    guard sharesFen.count == facts.invoices.count else { return facts.invoices }
    return zip(facts.invoices, sharesFen).filter { $1 > 0 }.map(\.0)
  }

  fileprivate func checkShares() throws(Refusal) {
    guard !sharesFen.isEmpty else { return }
    let isRecovery = facts.business == .recovery
    let amounts = isRecovery ? -Records.Limit.amountFen...0 : 0...Records.Limit.amountFen
    guard
      isRecovery
        ? sharesFen.count <= ClaimContract.Limit.records : sharesFen.count == facts.invoices.count,
      sharesFen.allSatisfy(amounts.contains)
    else { throw Refusal(Records.malformed, field: "shares_fen", value: "\(sharesFen.count)") }
    try check(sharesFen, make: coveredFen, "shares_fen")
  }

  fileprivate func checkRegions() throws(Refusal) {
    guard !regions.isEmpty else { return }
    guard regions.count <= ClaimContract.regionsMax else {
      throw Refusal(Records.malformed, field: "regions", value: "\(regions.count)")
    }
    for region in regions {
      try region.code.checkPlace("regions.code")
      guard region.period == 0 || setOffs.contains(where: { $0.period == region.period }) else {
        throw Refusal(Records.malformed, field: "regions.period", value: "\(region.period)")
      }
    }
    try check(regions.map(\.fen), make: grantedFen, "regions")
  }

  fileprivate func check(_ parts: [Int64], make fen: Int64, _ field: String) throws(Refusal) {
    for part in parts { try part.checkAmount(field) }
    let sum = parts.reduce(Int128(0)) { $0 + Int128($1) }
    guard sum == Int128(fen) else {
      throw Refusal(ClaimContract.sumsDiffer, field: field, value: "\(sum), \(fen) are granted")
    }
  }
}

extension CallScope {
  /// A person's year is read from the lists of its own year up to today's.
  fileprivate func check(_ calculation: ClaimCalculation, of claim: ClaimState) throws(Refusal) {
    var billed: Int64 = 0
    for name in claim.facts.invoices {
      billed += try record(name, of: InvoiceContract.invoices).1.facts.amountFen
    }
    guard claim.facts.invoices.isEmpty || claim.facts.totalFen <= billed else {
      throw Refusal(
        ClaimContract.sumsDiffer, field: "facts.total_fen",
        value: "\(claim.facts.totalFen), the invoices make \(billed)")
    }
    guard !calculation.bills.isEmpty else { return }
    let granted = calculation.bills.flatMap(\.granted.parts)
    try claim.check(granted, make: claim.coveredFen, "calculation.bills")
    for bill in calculation.bills {
      try bill.careDate.checkDate("calculation.bills.care_date")
      let parts = [bill.eligibleFen, bill.classBFen, bill.otherFundsFen]
      for fen in bill.stated.parts + parts + bill.deductedFen + bill.dueFen {
        try fen.checkAmount("calculation.bills")
      }
      guard claim.facts.isDated(from: bill.careDate, to: today) else {
        throw Refusal(ClaimContract.otherDate, field: "facts.date", value: "\(claim.facts.date)")
      }
    }
  }
}

extension ClaimFacts {
  /// Whether the claim is in a list that the fold of a day's year reads.
  package func isDated(from careDate: UInt32, to today: UInt32) -> Bool {
    careDate / 10_000 <= date / 10_000 && date / 10_000 <= today / 10_000
  }
}

extension ClaimMethods {
  package static let checkYear: MethodHandle<ClaimCheckYear> = MethodHandle(
    ClaimContract.contract, "checkYear")
}
