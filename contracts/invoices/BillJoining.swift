internal import Cryptography
internal import LedgerModel
internal import Wire

// I40. After each call that changes a part of a bill's entry, the origin calculates every party's
// status again. So the order in which facts arrive does not matter.

extension Method {
  /// The method, after which the bills of its assets are joined. A bulk form leaves these calls to
  /// the plain one, because a joined number has a value in `invoice.name`.
  var joiningBills: Method {
    followed(
      under: .billEntries,
      derives: { assets, state in
        let bills = assets.bills(state).flatMap { InvoiceContract.assets(ofBill: $0, state) }
        let names = assets.compactMap { $0.awaitedName(state) }
        return (bills + names).distinct.filter { !assets.contains($0) }
      },
      by: { changed, scope in
        // Only its name shows that a new invoice has a paper's number.
        let names = changed.filter { $0.namespace == InvoiceContract.name }
          .map { InvoiceContract.nameAsset($0.key) }
        for name in (changed + names).bills(scope.declared) {
          // No refusal may keep a fact from being recorded.
          var trial = scope
          if (try? trial.join(bill: name)) != nil { scope = trial }
        }
      })
  }

  /// `putBlue`, with the lists of a printout whose place the e-invoice takes.
  var replacingPrintout: Method {
    loading(
      under: .billEntries, InvoicePutBlue.self, bulk: bulk,
      derives: { call, state in
        let (kind, asset) = (
          InvoiceContract.invoices, InvoiceContract.invoices.asset(call.facts.name)
        )
        guard InvoiceState(at: asset, state)?.hasTyped == true else { return [] }
        return kind.lists(of: state(asset).subjects, call.facts)
      })
  }
}

extension InvoiceContract {
  /// The assets that a new status of a bill reads or changes.
  static func assets(ofBill name: String, _ state: AssetLookup) -> [AssetID] {
    let bill = BillEntry(name) { state($0)?.value }
    let known = bill.numbers.compactMap(\.invoice)
    let records = known.map { invoices.asset($0.facts.name) }
    let rounded = known.filter(\.hasTyped).flatMap(\.ownShareLists)
    return bill.assets + rounded + records.flatMap { invoices.lists(of: state($0)) }
      + records.compactMap { state($0).subjects.personTag.map(InvoiceKin.reversed) }
      + ClaimContract.assets(reachedFrom: records, state)
  }
}

extension AssetID {
  /// The name under which a settlement waits for its invoice.
  fileprivate func awaitedName(_ state: AssetLookup) -> AssetID? {
    guard namespace == SettlementContract.name,
      let settlement = SettlementState(stored: state(self)?.value), !settlement.head.hasOrigin,
      settlement.partner.isEmpty, !settlement.namedInvoice.isEmpty
    else { return nil }
    return InvoiceContract.nameAsset(settlement.namedInvoice)
  }
}

extension [AssetID] {
  /// The numbers among a call's assets in which a paper has a part. An ordinary call has none.
  fileprivate func bills(_ state: AssetLookup) -> [String] {
    let papers = InvoiceContract.paperEntries
    let own = filter { $0.namespace == InvoiceContract.name }.map { InvoiceContract.paper($0.key) }
    // An exchange names a paper under another number than its invoice's.
    let isExchange = contains { $0.namespace == papers && !own.contains($0) }
    return (self + compactMap { $0.awaitedName(state) }).filter { asset in
      switch asset.namespace {
      case papers: isExchange || state(asset) != nil
      case InvoiceContract.sharedNames:
        state(asset).decoded(as: InvoiceSharedName.self)?.joined == true
      default:
        InvoiceState(at: asset, state).map {
          $0.hasPaper || !$0.head.hasOrigin && (isExchange || $0.hasTyped || $0.hasBill)
        } ?? false
      }
    }.map { InvoiceContract.invoices.asset($0.key) }.distinct.map(\.key)
  }
}

extension CallScope {
  /// The entry of a bill that is joined on this chain, if the call has declared it.
  func bill(_ name: String) -> BillEntry? {
    guard has(.billEntries), declares(InvoiceContract.nameAsset(name)),
      declares(InvoiceContract.paper(name))
    else { return nil }
    let bill = BillEntry(name, under: standing.registers) { declared($0)?.value }
    return bill.assets.allSatisfy(declares) && bill.isJoined(under: standing.registers) ? bill : nil
  }

  /// Checks a new posting against its bill's entry, or leaves that to the paper's origin (I41).
  func enter(_ posting: inout InvoicePosting, inBillOf invoice: InvoiceState) throws(Refusal) {
    let name = invoice.facts.name
    let party = BillEntry.Party(
      number: InvoiceContract.tenDigitSpelling(of: name), chain: posting.chain.octets)
    try bill(name)?.check([posting], by: party, totalFen: invoice.facts.amountFen)
    guard invoice.typed.reports else { return }
    guard posting.chain.isEmpty else { throw invoice.isOfOtherChain }
    guard invoice.postings.count < BillReportMessage.postingsMax else {
      throw Refusal(.tooLarge, field: "postings", value: "\(invoice.postings.count)")
    }
    posting.transfer = .due
  }

  /// Brings a bill's records and statuses up to date. It writes only what changes.
  mutating func join(bill name: String) throws(Refusal) {
    guard let bill = bill(name) else { return try passFunds(ofCopy: name) }
    let details = RecordListed(bill.numbers[0].name)
    for (index, number) in bill.numbers.enumerated() {
      var paper = number.paper
      if var invoice = number.invoice {
        (invoice.postings, paper.postings) = (number.postings, [])
        if index == 0 {
          invoice.postings += bill.numbers.dropFirst().flatMap(\.postings).map(shown)
        }
        invoice.awaitsReport = bill.meetsUnknownAmount
        let own = bill.status(for: BillEntry.Party(number: number.name, chain: []))
        invoice.follow(paper.strictestStatus(beside: own) ?? own)
        try store(joined: invoice, details: details)
      }
      if index > 0, paper.givenFor.isEmpty { paper.givenFor = bill.numbers[0].name }
      paper.renewStatuses(under: number, of: bill, atMs: timeMs)
      if paper != number.paper {
        try append(to: InvoiceContract.paper(number.name), "join", value: paper, details: details)
      }
      guard !number.shared.joined else { continue }
      var shared = number.shared
      shared.joined = true
      try append(
        to: InvoiceContract.nameAsset(number.name), "join", value: shared, details: details)
    }
  }

  /// Z12. The other funds of a copy's settlement also limit this chain's paper of that e-invoice.
  /// The origin refuses a share without room, so the bill's status does not have them.
  private mutating func passFunds(ofCopy name: String) throws(Refusal) {
    let bill = BillEntry(name) { declared($0)?.value }
    guard let copy = bill.invoice, copy.head.hasOrigin, var paper = bill.numbers.last?.invoice,
      paper.hasTyped
    else { return }
    paper.typed.copyFundsFen = copy.link.ended ? 0 : copy.link.otherFundsFen
    try store(joined: paper, details: RecordListed(copy.facts.name))
    // If this chain gives the paper's number, its own status has these funds too.
    if self.bill(paper.facts.name) != nil { try join(bill: paper.facts.name) }
  }

  /// Writes an invoice with a new status, which reaches its claims (CL16) and replacements (I36).
  mutating func store(joined invoice: InvoiceState, details: RecordListed) throws(Refusal) {
    let asset = InvoiceContract.invoices.asset(invoice.facts.name)
    guard let before = value(of: asset, as: InvoiceState.self), invoice != before else { return }
    // One call is one event of the invoice's trail, unless its lists change.
    if before.status == invoice.status, pending.contains(where: { $0.asset == asset }) {
      try revise(asset) { (known: inout InvoiceState) in known = invoice }
    } else {
      try write(invoice, of: InvoiceContract.invoices, at: asset, "join", details: details)
    }
    if invoice.status == .reversed, !invoice.postings.isEmpty,
      let tag = subjects(of: asset).personTag
    {
      add(invoice: asset.key, of: UInt32(dayAtMs: timeMs), to: InvoiceKin.reversed(of: tag))
    }
    checkClaims(on: [asset])
  }

  /// The chain of a posting's unit; empty for this one.
  func chain(of posting: InvoicePosting) -> [UInt8] {
    posting.ofPaper && posting.chain.octets == lineageID.bytes ? [] : posting.chain.octets
  }

  /// A paper's posting as its e-invoice shows it. It always names a chain, so that no unit here
  /// takes it for a posting on that invoice.
  private func shown(_ posting: InvoicePosting) -> InvoicePosting {
    var shown = posting.reported
    shown.chain = posting.chain.isEmpty ? lineageID.bytes.data : posting.chain
    shown.ofPaper = true
    return shown
  }
}

extension InvoiceState {
  /// An e-invoice takes over what was done with its printout. The readers' keys open another file.
  /// Money for another person's number is paid too much.
  mutating func inherit(from printout: InvoiceState, isSamePerson: Bool) {
    (postings, turns) = (printout.postings, printout.turns)
    bill.limitFen = Records.Limit.amountFen
    guard isSamePerson else {
      for index in postings.indices { postings[index].transfer = .overpaid }
      return
    }
    if printout.hasHold { hold = printout.hold }
    if printout.hasPaper { paper = printout.paper }
    if printout.hasLink { link = printout.link }
    if printout.hasCopyLink { copyLink = printout.copyLink }
  }
}

extension InvoicePaperState {
  /// The place of a chain among the listeners, to which it is added if it is new.
  @discardableResult
  mutating func listen(_ chain: [UInt8]) -> Int {
    if let index = listeners.firstIndex(where: { $0.chain.octets == chain }) { return index }
    var listener = InvoiceBillListener()
    listener.chain = chain.data
    listeners.append(listener)
    return listeners.count - 1
  }

  /// A chain with a copy needs a status only if the copy cannot show why its claims stop.
  fileprivate mutating func renewStatuses(
    under number: BillEntry.Number, of bill: BillEntry, atMs timeMs: UInt64
  ) {
    if !chain.isEmpty { listen(chain.octets) }
    // No copy tells a chain with a share under a paper's number of the red invoice.
    if bill.invoice?.status == .reversed, number.invoice?.hasTyped != false,
      case let settler = (number.invoice?.upload ?? number.shared.upload).chain, !settler.isEmpty
    {
      listen(settler.octets)
    }
    for party in bill.postings.map(\.party)
    where party.number == number.name && !party.chain.isEmpty && number.invoice?.counts == true {
      if bill.stops(party) { listen(party.chain) }
    }
    for (index, listener) in listeners.enumerated() {
      var status = bill.status(
        for: BillEntry.Party(number: number.name, chain: listener.chain.octets))
      (status.version, status.askers) = (listener.status.version, askers)
      guard status != listener.status || !listener.hasStatus else { continue }
      // A time also grows across a restore.
      status.version = max(status.version + 1, timeMs)
      listeners[index].status = status
    }
  }
}
