package import LedgerModel
internal import Wire

// CL18. An approval ends debts in place of money (抵扣): those of the treatment that the claim
// replaces, or those of the institution's other months. Annulling it restores them.

extension ClaimContract {
  package static let debtors: String = "claim.debtor"

  /// The months for which an institution owes one fund of an insurance.
  package static func debtor(_ institution: String, insurance: String, fund: RecordFund = .pooled)
    -> AssetID
  {
    AssetID(namespace: debtors, key: "\(institution):\(insurance)\(fund.keyEnding)")
  }
}

extension Method {
  /// `assess`, which names the set-offs. They reserve nothing yet.
  var namingSetOffs: Method {
    widened(in: RuleChange.debts.since) { (call: ClaimAssess) in !call.setOffs.isEmpty }
      .amended(in: RuleChange.debts.since, ClaimAssess.self) {
        (call, scope, assess) throws(Refusal) in
        try assess(&scope)
        var (asset, claim) = try scope.record(call.record, of: ClaimContract.claims)
        claim.setOffs = call.setOffs
        try claim.checkSetOffs()
        try scope.revise(asset) { (known: inout ClaimState) in known = claim }
      }
  }

  /// A method that decides on a claim's approval, makes it or annuls it.
  func settingOff<Call: NamesRecord & WireMessage & Sendable>(_ type: Call.Type) -> Method {
    amended(
      in: RuleChange.debts.since, type,
      derives: { call, state in
        ClaimState(stored: state(ClaimContract.asset(call.record))?.value)?.setOffAssets ?? []
      },
      perform: { (call, scope, former) throws(Refusal) in
        let asset = ClaimContract.asset(call.record)
        let wasGranted = scope.value(of: asset, as: ClaimState.self)?.isGranted ?? false
        try former(&scope)
        guard scope.has(.debts), let claim = scope.value(of: asset, as: ClaimState.self),
          claim.isDecided || claim.isGranted != wasGranted
        else { return }
        var changed = scope
        try changed.setOff(by: Holding(name: call.record, claim: claim), sign: wasGranted ? -1 : 1)
        if !claim.isDecided { scope = changed }
      })
  }

  /// A method that ends a settlement, whose month may be claimed already.
  func notingDebt<Call: NamesRecord & WireMessage & Sendable>(_ type: Call.Type) -> Method {
    @Sendable func months(_ name: String, _ state: AssetLookup) -> [ClaimFacts] {
      SettlementState(stored: state(SettlementContract.settlements.asset(name))?.value)?.facts
        .months ?? []
    }
    return amended(
      in: RuleChange.debts.since, type,
      derives: { call, state in
        months(call.record, state).flatMap { $0.assetsToNote(state) }.distinct
      },
      perform: { (call, scope, end) throws(Refusal) in
        try end(&scope)
        for month in months(call.record, scope.declared) where month.isClaimed(scope.declared) {
          try scope.noteDebt(of: month)
        }
      })
  }
}

extension ClaimFacts {
  /// The facts that name an institution's month of one fund.
  package init(
    month period: UInt32, of institution: String, _ insurance: String, _ fund: RecordFund
  ) {
    self.init()
    (business, self.period, self.fund) = (.month, period, fund)
    (self.institution, self.insurance) = (institution, insurance)
  }

  /// The same month between two provinces, of which the institution is one.
  package func between(care: String, home: String) -> ClaimFacts {
    var month = self
    (month.business, month.careRegion, month.homeRegion) = (.between, care, home)
    return month
  }

  /// The entry of its institution's debts. A province's also names the other one of the two.
  package var debtEntry: AssetID {
    let entry = ClaimContract.debtor(institution, insurance: insurance, fund: fund)
    guard business == .between else { return entry }
    return AssetID(
      namespace: entry.namespace, key: "\(entry.key):\(isAtHome ? "for" : "at"):\(ownRegion)")
  }

  func isClaimed(_ state: AssetLookup) -> Bool {
    guard let year = ClaimYear(stored: state(year)?.value) else { return false }
    return year.claimed(in: period) != 0 || !year.leftOut(of: period).isEmpty
  }

  /// The assets that tell whether it is claimed, and then those for its debt and its payments.
  func assetsToNote(_ state: AssetLookup) -> [AssetID] {
    isClaimed(state) ? debtAssets + paymentAssets(state) : [year]
  }

  /// The assets that `noteDebt` reads and changes.
  var debtAssets: [AssetID] { [debtEntry, ClaimContract.debtList] + yearAssets + heldBack }
}

extension ClaimCheckDebt {
  var month: ClaimFacts {
    let month = ClaimFacts(month: period, of: institution, insurance, fund)
    return homeRegion.isEmpty ? month : month.between(care: institution, home: homeRegion)
  }
}

extension ClaimDebtor {
  /// The debts of other months that a claim of `period` sets off: the oldest first, up to `due`.
  /// The last one may be set off in part.
  package func setOffs(in period: UInt32, due: Int64) -> [ClaimSetOff] {
    months.filter { $0.period != period }.within(due)
  }

  subscript(period: UInt32) -> Int64 {
    get { months.first { $0.period == period }?.fen ?? 0 }
    set {
      var month = ClaimSetOff()
      (month.period, month.fen) = (period, newValue)
      months = (months.filter { $0.period != period } + [month]).filter { $0.fen > 0 }
        .sorted { $0.period < $1.period }
    }
  }
}

extension [ClaimSetOff] {
  package var fen: Int64 { reduce(0) { $0 + $1.fen } }

  /// The first of these debts, as far as an amount reaches.
  package func within(_ due: Int64) -> [ClaimSetOff] {
    var left = due
    return prefix(ClaimContract.Limit.records).compactMap { debt in
      var part = debt
      part.fen = Swift.min(left, debt.fen)
      guard part.fen > 0 else { return nil }
      left -= part.fen
      return part
    }
  }
}

extension ClaimState {
  /// The sum of its grant and set-offs: its postings make this.
  public var coveredFen: Int64 { grantedFen + setOffs.fen }

  /// The most that another claim can set off. The payee still has what was written off.
  package var openToSetOffFen: Int64 {
    status == .paid ? max(0, debt.lapsedFen - recovery.approvedFen - debt.setOffFen) : 0
  }

  fileprivate var setOffAssets: [AssetID] {
    guard !facts.institution.isEmpty else { return setOffs.map { ClaimContract.asset($0.claim) } }
    return [month(facts.period).debtEntry, ClaimContract.debtList] + facts.heldBack
      + setOffs.map { month($0.period).year }.distinct
  }

  fileprivate func month(_ period: UInt32) -> ClaimFacts {
    ClaimFacts(month: period, of: facts.institution, facts.insurance, facts.fund)
  }

  fileprivate func checkSetOffs() throws(Refusal) {
    guard !setOffs.isEmpty else { return }
    let isMonth = facts.business == .month
    guard setOffs.count <= ClaimContract.Limit.records, isMonth || !facts.invoices.isEmpty,
      setOffs.allSatisfy({ 1...Records.Limit.amountFen ~= $0.fen && $0.claim.isEmpty == isMonth })
    else { throw Refusal(Records.malformed, field: "set_offs", value: "\(setOffs.count)") }
    for setOff in setOffs where !isMonth { try setOff.claim.checkRecordName("set_offs.claim") }
    var whole = facts.assessment
    whole.grantedFen = coveredFen
    try whole.checkGranted(
      atMost: isMonth ? facts.askedFen : whole.eligibleFen, isMonth ? "asked" : "eligible")
  }
}

extension CallScope {
  /// Whether these rules keep the debts of such a month.
  func keepsDebts(of month: ClaimFacts) -> Bool {
    month.paysMonth && has(month.business == .month ? .debts : .oneMonth)
  }

  /// A claim's debt, as far as these rules keep it.
  func owedFen(for claim: ClaimState) -> Int64 {
    claim.facts.business == .between && claim.grantedFen < 0 && !has(.oneMonth) ? 0 : claim.owedFen
  }

  /// `checkDebt` of a month.
  mutating func checkMonth(_ call: ClaimCheckDebt) throws(Refusal) {
    try call.period.checkMonth("period")
    try call.fund.check("fund")
    if call.homeRegion.isEmpty {
      try checkRegister(Standing.agency, call.institution, field: "institution")
    } else {
      guard call.homeRegion == call.homeRegion.province else {
        throw Refusal(Records.malformed, field: "home_region", value: call.homeRegion)
      }
      try checkRegister(ClaimContract.name, "\(call.homeRegion):", field: "home_region")
    }
    try noteDebt(of: call.month, leavingOut: call.leftOut)
  }

  /// Keeps what approved claims have asked for a month above its settlements.
  mutating func noteDebt(of month: ClaimFacts, leavingOut entries: [ClaimLeftOut] = [])
    throws(Refusal)
  {
    guard keepsDebts(of: month) else { return }
    try leaveOut(entries, of: month)
    let year = value(of: month.year, as: ClaimYear.self) ?? ClaimYear()
    let owed = Int64(clamping: -unclaimed(month, in: year))
    let before = value(of: month.debtEntry, as: ClaimDebtor.self)?[month.period] ?? 0
    try changeDebtor(of: month) { $0[month.period] = owed }
    if owed > before { recallPayments(of: month) }
  }

  private mutating func changeDebtor(of facts: ClaimFacts, _ change: (inout ClaimDebtor) -> Void)
    throws(Refusal)
  {
    let before = value(of: facts.debtEntry, as: ClaimDebtor.self)
    var debtor = before ?? ClaimDebtor()
    change(&debtor)
    guard debtor != before ?? ClaimDebtor() else { return }
    if before == nil { try listDebt(of: facts.debtEntry) }
    try append(to: facts.debtEntry, "debt", value: debtor, details: debtor)
  }

  /// - Parameter sign: 1 for an approval, -1 for its end.
  fileprivate mutating func setOff(by held: Holding, sign: Int64) throws(Refusal) {
    let facts = held.facts
    if facts.business == .clearing { try clearMonths(by: held, sign: sign) }
    if keepsDebts(of: facts) { try setOffMonths(by: held, sign: sign) }
    guard !keepsDebts(of: facts), facts.business != .clearing else {
      // A negative claim takes over the debt.
      if held.claim.owedFen > 0 { try listDebt(of: ClaimContract.asset(held.name)) }
      return
    }
    for setOff in held.claim.setOffs {
      let (asset, other) = try record(setOff.claim, of: ClaimContract.claims)
      if sign > 0 {
        try checkRegister(ClaimContract.name, setOff.claim, field: "set_offs.claim")
        let tags = [asset, ClaimContract.asset(held.name)].map { subjects(of: $0).person?.tag }
        // Tags of two index keys cannot be compared.
        guard tags[0] == tags[1] || tags[0]?.first != tags[1]?.first,
          other.facts.insurance == facts.insurance
        else { throw Refusal(ClaimContract.otherPerson, field: "set_offs", value: setOff.claim) }
        guard setOff.fen <= other.openToSetOffFen else {
          throw Refusal(
            ClaimContract.otherDebt, field: "\(asset)", value: "\(other.openToSetOffFen)")
        }
      }
      try changeDebt(of: setOff.claim, "setOff", details: RecordListed(held.name)) {
        $0.setOffFen += sign * setOff.fen
      }
    }
  }

  /// A province's claim names no set-offs, so it waits until its debts are claimed.
  private mutating func setOffMonths(by held: Holding, sign: Int64) throws(Refusal) {
    let (facts, claim) = (held.facts, held.claim)
    let debtor = value(of: facts.debtEntry, as: ClaimDebtor.self) ?? ClaimDebtor()
    let due = debtor.setOffs(in: facts.period, due: claim.coveredFen)
    guard sign < 0 || claim.setOffs == due else {
      throw Refusal(ClaimContract.otherDebt, field: "\(facts.debtEntry)", value: "\(due.fen)")
    }
    for setOff in claim.setOffs {
      let (month, fen) = (claim.month(setOff.period), sign * setOff.fen)
      try takeBack(fen, of: month, by: held)
      guard month.year != facts.year else { continue }
      try changeYear(of: month, by: held) { $0.setOffFen -= fen }
      try changeYear(of: facts, by: held) { $0.setOffFen += fen }
    }
    if sign > 0, claim.grantedFen > 0 { try noteApproval(of: held) }
    try noteDebt(of: facts)
  }

  /// CL9. A clearing takes back whatever the year's months got too much until then.
  private mutating func clearMonths(by held: Holding, sign: Int64) throws(Refusal) {
    let facts = held.facts
    let owed = value(of: facts.debtEntry, as: ClaimDebtor.self)?.months ?? []
    let cleared = value(of: facts.year, as: ClaimYear.self)?.cleared ?? []
    var debts =
      sign > 0
      ? owed.filter { $0.period / 100 == facts.period / 100 }
      : cleared.filter { $0.claim == held.name }
    guard !debts.isEmpty else { return }
    for (place, debt) in debts.enumerated() {
      try takeBack(sign * debt.fen, of: held.claim.month(debt.period), by: held)
      debts[place].claim = held.name
    }
    try changeYear(of: facts, by: held) {
      $0.cleared = sign > 0 ? cleared + debts : cleared.filter { $0.claim != held.name }
    }
  }

  /// Lowers what was claimed of a month, and with it the month's debt.
  private mutating func takeBack(_ fen: Int64, of month: ClaimFacts, by held: Holding)
    throws(Refusal)
  {
    try changeYear(of: month, by: held) { (year) throws(Refusal) in try year.claim(-fen, of: month)
    }
    try changeDebtor(of: month) { $0[month.period] -= fen }
  }

  private mutating func changeYear(
    of facts: ClaimFacts, by held: Holding, _ change: (inout ClaimYear) throws(Refusal) -> Void
  ) throws(Refusal) {
    var year = value(of: facts.year, as: ClaimYear.self) ?? ClaimYear()
    try change(&year)
    try append(to: facts.year, "setOff", value: year, details: RecordListed(held.name))
  }
}
