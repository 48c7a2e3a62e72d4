public import LedgerModel

// CL1, CL3. What a claim and its assessment must say, whatever the ledger has.

extension ClaimFacts.Business {
  /// Whether only an institution claims it.
  fileprivate var needsInstitution: Bool {
    [.month, .clearing, .prepayment, .between].contains(self)
  }

  /// The amounts that it may ask for, and be granted.
  fileprivate var amounts: ClosedRange<Int64> {
    let most = Records.Limit.amountFen
    switch self {
    case .recovery: return -most...(-1)
    case .month, .clearing, .between: return -most...most
    default: return 0...most
    }
  }
}

extension ClaimFacts {
  /// The kind and the name of its basis.
  var ground: (kind: String, name: String)? {
    let parts = basis.utf8.split(separator: UInt8(ascii: "/"), maxSplits: 1)
      .map { String(decoding: $0, as: UTF8.self) }
    return parts.count == 2 && basis.utf8.first != UInt8(ascii: "/") ? (parts[0], parts[1]) : nil
  }

  /// The assets of its invoices and settlements.
  public var records: [AssetID] {
    invoices.map(InvoiceContract.invoices.asset)
      + settlements.map(SettlementContract.settlements.asset)
  }

  func check() throws(Refusal) {
    if case .UNRECOGNIZED(let number) = business { throw malformed("business", "\(number)") }
    // Earlier rules do not know the business, and no call of theirs has this field.
    if business == .between, careRegion.isEmpty {
      throw malformed("business", "\(business.rawValue)")
    }
    try agency.checkElement("facts.agency")
    try insurance.checkElement("facts.insurance", atMost: Records.Limit.codeBytes)
    try date.checkDate("facts.date")
    try totalFen.checkAmount("facts.total_fen")
    guard business.amounts ~= askedFen else {
      throw malformed("asked_fen", "\(askedFen) of \(business)")
    }
    if business.needsInstitution || !institution.isEmpty {
      try institution.checkElement("facts.institution")
    }
    if period != 0 || !institution.isEmpty { try period.checkMonth("facts.period") }
    try checkRecords()
    try checkGrounds()
    try checkFund()
  }

  private func checkFund() throws(Refusal) {
    try fund.check("facts.fund")
    guard fund == .pooled || !institution.isEmpty && business != .clearing else {
      throw malformed("fund", "\(fund) of \(business)")
    }
    let provinces = [careRegion, homeRegion]
    guard business == .between else {
      if provinces != ["", ""] { throw malformed("care_region", "\(careRegion) of \(business)") }
      return
    }
    for code in provinces { try code.checkPlace("facts.care_region") }
    guard provinces == provinces.map(\.province), careRegion != homeRegion,
      provinces.contains(institution)
    else { throw malformed("institution", "\(institution) of \(careRegion) and \(homeRegion)") }
  }

  /// Whether it has a field that version 2 of the rules does not know.
  var namesFund: Bool { fund != .pooled || !careRegion.isEmpty || !homeRegion.isEmpty }

  private func checkRecords() throws(Refusal) {
    // What an institution settled is paid by the month; what is paid back frees its invoices.
    let most = institution.isEmpty && business != .recovery ? ClaimContract.Limit.records : 0
    try invoices.checkNames("facts.invoices", in: 0...most)
    try settlements.checkNames("facts.settlements", in: 0...min(most, invoices.count))
    if let other = invoices.first(where: { !InvoiceContract.isName($0) }) {
      throw malformed("invoices", other)
    }
    for settlement in settlements { try settlement.checkRecordName("facts.settlements") }
  }

  /// Nothing is paid for no reason.
  private func checkGrounds() throws(Refusal) {
    if !basis.isEmpty {
      guard let ground, ["statement", "filing", "task", "payment"].contains(ground.kind) else {
        throw malformed("basis", basis)
      }
      try ground.name.checkRecordName("facts.basis")
    }
    if !corrects.isEmpty {
      try corrects.checkRecordName("facts.corrects")
      guard business == .makeUp || business == .recovery else {
        throw malformed("corrects", "\(corrects) by \(business)")
      }
    }
    guard
      application.isEmpty || application.isRelayWord(within: RelayContract.Limit.documentKeyBytes)
    else { throw malformed("application", application) }
    let missing: String? =
      switch business {
      case .remote, .scattered, .maternity: invoices.isEmpty ? "invoices" : nil
      case .month, .between: nil
      case .clearing: ground?.kind == StatementContract.name ? nil : "basis"
      default: invoices.isEmpty && basis.isEmpty && corrects.isEmpty ? "basis" : nil
      }
    if let missing {
      throw Refusal(ClaimContract.noBasis, field: "facts.\(missing)", value: "none for \(business)")
    }
  }

  private func malformed(_ field: String, _ value: String) -> Refusal {
    Refusal(Records.malformed, field: "facts.\(field)", value: value)
  }
}

extension ClaimAssessment {
  /// CL3. The parts make the total, and the items make what is granted.
  func check(of facts: ClaimFacts) throws(Refusal) {
    let parts = [overLimitFen, classBFen, uncoveredFen, eligibleFen]
    if let part = parts.first(where: { !(0...Records.Limit.amountFen ~= $0) }) {
      throw Refusal(Records.malformed, field: "assessment", value: "\(part)")
    }
    guard facts.business.amounts ~= grantedFen else {
      throw Refusal(
        Records.malformed, field: "assessment.granted_fen",
        value: "\(grantedFen) of \(facts.business)")
    }
    if !catalogue.isEmpty { try catalogue.checkRecordName("assessment.catalogue") }
    try items.check(
      "assessment.items", atMost: ClaimContract.Limit.items, itemBytes: Records.Limit.codeBytes)
    guard items.isEmpty || items.fen == grantedFen else {
      throw differs("items", "\(items.fen), \(grantedFen) are granted")
    }
    if !facts.invoices.isEmpty || parts.contains(where: { $0 != 0 }) {
      guard parts.reduce(0, +) == facts.totalFen else {
        throw differs("eligible_fen", "the parts make \(parts.reduce(0, +)) of \(facts.totalFen)")
      }
      try checkGranted(atMost: eligibleFen, "eligible")
    }
    // These have other bounds: their postings, their statement, the claim that they correct.
    if facts.invoices.isEmpty, facts.business != .clearing, facts.business != .recovery {
      try checkGranted(atMost: facts.askedFen, "asked")
    }
  }

  func checkGranted(atMost fen: Int64, _ what: String) throws(Refusal) {
    guard grantedFen <= fen else {
      throw differs("granted_fen", "\(grantedFen), \(fen) are \(what)")
    }
  }

  private func differs(_ field: String, _ value: String) -> Refusal {
    Refusal(ClaimContract.sumsDiffer, field: "assessment.\(field)", value: value)
  }
}

extension ClaimState {
  /// The grant by item of the budget. Without items the business is the only one, or
  /// the fund if that is not the pooled one.
  public var items: [StatementLine] {
    let item = facts.fund == .pooled ? "\(facts.business)" : "\(facts.fund)"
    return facts.assessment.items.isEmpty
      ? [StatementLine(item, fen: grantedFen)] : facts.assessment.items
  }
}
