package import LedgerModel
internal import Wire

// Z14. The origin keeps a share without an invoice under its institution, total and day.

extension SettlementReservation {
  /// The assets that `keepUnpaired` reads and changes.
  func unpairedAssets(_ state: AssetLookup) -> [AssetID] {
    guard (try? ReserveMessage.check(self)) != nil else { return [] }
    let number = state(SettlementContract.number(of: record, at: institution))
    return (number.decoded(as: SettlementNumber.self)?.lists(at: institution) ?? []) + alikeLists
      + postedInvoices(state)
  }

  fileprivate var alikeLists: [AssetID] {
    guard invoice.isEmpty, !ends else { return [] }
    return TreatmentDays.months(of: TreatmentDays.near(date)).map {
      InvoiceKin.alike(at: institution, totalFen: totalFen, month: $0)
    }
  }

  var paperList: AssetID {
    InvoiceKin.papers(at: institution, totalFen: totalFen, month: date / 100)
  }

  /// Whether a paper of its treatment may state another total, in whole yuan.
  fileprivate var mayBeRounded: Bool { totalFen % InvoiceKin.yuanFen != 0 }

  func roundedPapers(_ state: AssetLookup) -> [AssetID] {
    mayBeRounded ? invoices(in: [paperList], state) : []
  }

  func postedInvoices(_ state: AssetLookup) -> [AssetID] { invoices(in: alikeLists, state) }

  private func invoices(in lists: [AssetID], _ state: AssetLookup) -> [AssetID] {
    let days = TreatmentDays.near(date)
    return lists.flatMap { InvoiceKin($0, state).invoices }
      .filter {
        days ~= $0.date && !released.contains(InvoiceContract.tenDigitSpelling(of: $0.record))
      }
      .map { InvoiceContract.invoices.asset($0.record) }
  }
}

extension SettlementNumber {
  /// The lists that count its shares without an invoice.
  func lists(at institution: String) -> [AssetID] { unpaired.flatMap { $0.lists(at: institution) } }
}

extension SettlementNumber.Unpaired {
  fileprivate func lists(at institution: String) -> [AssetID] {
    [InvoiceKin.alike(at: institution, totalFen: totalFen, month: date / 100)]
      + (rounded ? [InvoiceKin.papers(at: institution, totalFen: totalFen, month: date / 100)] : [])
  }
}

extension InvoiceKin {
  fileprivate mutating func change(day date: UInt32, _ change: (inout Entry) -> Void) {
    var day = shares.first { $0.date == date } ?? Entry()
    day.date = date
    change(&day)
    shares = shares.filter { $0.date != date } + (day.count > 0 ? [day] : [])
  }
}

extension CallScope {
  /// Counts a share for as long as no invoice is known for it.
  mutating func keepUnpaired(
    _ share: SettlementReservation, fen: Int64, in number: inout SettlementNumber
  ) throws(Refusal) {
    try freeUnpaired(of: &number, at: share.institution) { $0 == share.record }
    guard share.invoice.isEmpty, !share.ends, number.invoice.isEmpty else { return }
    for asset in share.postedInvoices(declared) + share.roundedPapers(declared) where !share.waived
    {
      guard let invoice = bill(asset.key)?.invoiceOrPaper ?? InvoiceState(at: asset, declared),
        invoice.lacksSettlement,
        fen > invoice.facts.amountFen - invoice.postedFen
      else { continue }
      throw invoice.hasNoRoom(for: fen)
    }
    if has(.billEntries), !share.waived,
      let full = (share.alikeLists + [share.paperList]).first(where: {
        InvoiceKin($0, declared).mayLackInvoices
      })
    {
      throw Refusal(SettlementContract.exceedsInvoice, field: "\(full)", value: "\(fen)")
    }
    var unpaired = SettlementNumber.Unpaired()
    (unpaired.record, unpaired.date, unpaired.totalFen) = (share.record, share.date, share.totalFen)
    unpaired.released = share.released
    unpaired.rounded = has(.billEntries) && share.mayBeRounded
    number.unpaired.append(unpaired)
    try changeDay(of: unpaired, at: share.institution) { day in
      (day.record, day.count, day.fen) = (share.record, day.count + 1, max(day.fen, fen))
      day.released += share.released
    }
  }

  mutating func freeUnpaired(
    of number: inout SettlementNumber, at institution: String, where ends: (String) -> Bool
  ) throws(Refusal) {
    for share in number.unpaired where ends(share.record) {
      try changeDay(of: share, at: institution) { day in
        day.count -= min(1, day.count)
        for invoice in share.released {
          if let place = day.released.firstIndex(of: invoice) { day.released.remove(at: place) }
        }
      }
    }
    number.unpaired.removeAll { ends($0.record) }
  }

  private mutating func changeDay(
    of share: SettlementNumber.Unpaired, at institution: String,
    _ change: (inout InvoiceKin.Entry) -> Void
  ) throws(Refusal) {
    for asset in share.lists(at: institution) {
      var kin = InvoiceKin(asset, declared)
      kin.change(day: share.date, change)
      try append(to: asset, "reserve", value: kin, details: RecordListed(share.record))
    }
  }
}

// I43. An origin's own settlements without an invoice meet other chains' papers in one list.

extension InvoiceKin {
  fileprivate static let yuanFen: Int64 = 100

  /// A month's shares without an invoice, and the papers near that month. A typed total may
  /// be rounded, so the key has whole yuan.
  fileprivate static func papers(at institution: String, totalFen: Int64, month: UInt32) -> AssetID
  {
    let list = alike(at: institution, totalFen: totalFen / yuanFen, month: month)
    return AssetID(namespace: list.namespace, key: "\(list.key):yuan")
  }

  /// The settlement that makes room for the next one, if the list is full.
  fileprivate var nextDropped: [String] { settlements.dropLast(Self.settlementsMax - 1) }

  /// Whether the list may have dropped an invoice. A share that cannot be compared does not pass.
  fileprivate var mayLackInvoices: Bool { invoices.count >= Self.invoicesMax }
}

extension SettlementFacts {
  fileprivate var paperList: AssetID {
    InvoiceKin.papers(at: institution, totalFen: totalFen, month: date / 100)
  }
}

extension InvoiceState {
  var ownShareLists: [AssetID] {
    guard !alikeLists.isEmpty else { return [] }
    return TreatmentDays.months(of: TreatmentDays.near(facts.issueDate)).flatMap { month in
      [facts.amountFen, facts.amountFen - 1].map {
        InvoiceKin.papers(at: facts.institution, totalFen: $0, month: month)
      }
    }.distinct
  }

  func ownShares(_ state: AssetLookup) -> [AssetID] {
    ownShareLists.flatMap { InvoiceKin($0, state).settlements }
      .map(SettlementContract.settlements.asset)
  }
}

extension SettlementState {
  /// Whether its share may be of a paper, and has no room beside that paper's postings.
  fileprivate func exceeds(_ bill: BillEntry, posting fen: Int64 = 0) -> Bool {
    guard bill.fundFen == 0, let paper = bill.invoiceOrPaper else { return false }
    return paper.lacksSettlement && paidInvoice.isEmpty && !isReleased(from: paper.facts.name)
      && TreatmentDays.near(paper.facts.issueDate) ~= facts.date
      && abs(paper.facts.amountFen - facts.totalFen) < InvoiceKin.yuanFen
      && fundsFen + paper.postedFen + fen > facts.totalFen
  }
}

extension Registers {
  /// Whether other chains report an institution's papers to this one.
  package func takesPapers(of institution: String, in carePlace: String) -> Bool {
    !records.allSatisfy(\.chain.isEmpty) && origin(ofInstitution: institution, in: carePlace) == nil
  }
}

extension Method {
  /// A method that compares a settlement, with the papers that one without an invoice may meet.
  /// - Parameter subject: The settlement's name, and its facts if the call brings them.
  func meetingPapers<Call: Sendable>(
    _ type: Call.Type, subject: @escaping @Sendable (Call) -> (String, SettlementFacts?)
  ) -> Method {
    loading(
      under: .billEntries, type, bulk: bulk,
      derives: { call, state in
        let (name, new) = subject(call)
        let known = SettlementState(
          stored: state(SettlementContract.settlements.asset(name))?.value)
        // A decision may take the invoice away.
        guard call is SettlementDecide || (new?.invoice ?? known?.paidInvoice) == "",
          let list = (new ?? known?.facts)?.paperList
        else { return [] }
        let kin = InvoiceKin(list, state)
        return [list] + kin.invoices.map { InvoiceContract.paper($0.record) }
          + kin.nextDropped.map(SettlementContract.settlements.asset)
      })
  }
}

extension CallScope {
  /// Refuses postings on another chain's paper for which a share without an invoice leaves no room.
  func checkShares(beside bill: BillEntry, posting fen: Int64) throws(Refusal) {
    guard let paper = bill.invoiceOrPaper else { return }
    try checkUnpaired(of: paper, in: paper.alikeLists + paper.ownShareLists, posting: fen)
    for asset in paper.ownShares(declared) where declares(asset) {
      guard let share = settlementInForce(asset.key), share.exceeds(bill, posting: fen) else {
        continue
      }
      throw Refusal(InvoiceContract.sameTreatment, field: "\(asset)", value: "\(fen)")
    }
  }

  /// Lists a settlement without an invoice, and refuses its share as Z14 refuses another chain's.
  mutating func meetPapers(_ settlement: inout Settling) throws(Refusal) {
    let state = settlement.state
    guard has(.billEntries), state.partner.isEmpty,
      state.paidInvoice.isEmpty || state.pair.refusedAtOrigin,
      standing.registers.takesPapers(of: state.facts.institution, in: state.facts.carePlace),
      standing.registers.origin(of: state) == nil
    else { return }
    guard state.paidInvoice.isEmpty, state.fundsFen > 0 else {
      settlement.state.pair.refusedAtOrigin = false
      return
    }
    guard case let list = state.facts.paperList, declares(list) else { return }
    var kin = InvoiceKin(list, declared)
    settlement.state.pair.refusedAtOrigin =
      !state.pair.waived
      && (kin.mayLackInvoices
        || kin.invoices.compactMap { bill($0.record) }
          .contains { $0.invoice == nil && state.exceeds($0) })
    guard !kin.settlements.contains(settlement.name) else { return }
    // A dropped settlement that still lacks its invoice goes on counting by its day.
    for name in kin.nextDropped {
      guard let old = settlementInForce(name), old.paidInvoice.isEmpty else { continue }
      kin.change(day: old.facts.date) { day in
        (day.record, day.count, day.fen) = (name, day.count + 1, max(day.fen, old.fundsFen))
      }
    }
    kin.settlements = (kin.settlements + [settlement.name]).suffix(InvoiceKin.settlementsMax)
    try append(to: list, "reserve", value: kin, details: RecordListed(settlement.name))
  }
}
