internal import LedgerModel
internal import Wire

// Z4, Z5. An invoice and the settlement that paid a part of it (票据关联, 票实核对).

extension SettlementContract {
  /// Z4. Compares two records of the ledger, so that the caller can invent nothing. The invoice
  /// keeps what differs, the settlement only an invoice that agrees.
  static let link = Method(
    "link", arguments: SettlementLink.self,
    touches: { call in
      [settlements.asset(call.record), InvoiceContract.invoices.asset(call.invoice)]
    },
    derives: { call, state in
      let paper = InvoiceContract.invoices.asset(call.invoice)
      let linked = InvoiceContract.invoices.record(in: state(paper))?.link.settlement ?? ""
      return [settlements.asset(linked)]
        + (settlements.record(in: state(settlements.asset(call.record))).map(invoice) ?? [])
    },
    perform: { (call, scope) throws(Refusal) in
      var (paper, invoice) = try scope.record(call.invoice, of: InvoiceContract.invoices)
      let linked = scope.value(
        of: settlements.asset(invoice.link.settlement), as: SettlementState.self)
      let isFree = !invoice.isSettled && linked?.isInForce != true
      if isFree, invoice.hasLink, invoice.link.settlement == call.record {
        // A settlement that differed has ended: the fund paid nothing by it.
        invoice.clearLink()
        return try scope.write(
          invoice, of: InvoiceContract.invoices, at: paper, "unsettle", details: call)
      }
      var (asset, settlement) = try scope.record(call.record, of: settlements)
      guard valid.contains(settlement.status) else {
        throw Refusal(Records.wrongStatus, field: "status", value: "\(settlement.status)")
      }
      try invoice.checkUsable()
      // The answer 2207 names no invoice: its settler learns that from the voucher.
      let isVouched =
        settlement.facts.invoice.isEmpty && invoice.facts.settled.id.isEmpty
        && settlement.head.hands.contains(scope.caller.id)
        && invoice.facts.amountFen == settlement.facts.totalFen
      guard settlement.names(call.invoice) || invoice.names(call.record) || isVouched else {
        throw Refusal(otherInvoice, field: "invoice", value: call.invoice)
      }
      // What other places settle, or what is settled again, changes nothing about an invoice.
      guard scope.mayLink(invoice, toPlace: call.record.place), !settlement.head.hasOrigin else {
        throw Refusal(otherInvoice, field: "record", value: call.record)
      }
      // The fund has paid by a settlement in force, also by one that differs.
      guard invoice.link.settlement == call.record || isFree else {
        throw Refusal(otherInvoice, field: "record", value: invoice.link.settlement)
      }
      if !settlement.invoice.isEmpty, settlement.invoice != call.invoice,
        let former = try? scope.record(settlement.invoice, of: InvoiceContract.invoices).1,
        former.status == .recorded
      {
        throw Refusal(otherInvoice, field: "invoice", value: settlement.invoice)
      }
      let link = invoice.link(to: settlement.facts, named: call.record)
      guard link != invoice.link else {
        throw Refusal(Records.duplicate, field: "invoice", value: call.invoice)
      }
      invoice.link = link
      _ = try invoice.takeTurn(of: Party(id: scope.caller.organisation))
      try scope.write(invoice, of: InvoiceContract.invoices, at: paper, "link", details: call)
      guard link.differing.isEmpty else { return }
      settlement.invoice = call.invoice
      try scope.write(settlement, of: settlements, at: asset, "link", details: call)
    })

  /// The invoice that agrees with a settlement.
  static func invoice(of settlement: SettlementState) -> [AssetID] {
    settlement.invoice.isEmpty ? [] : [InvoiceContract.invoices.asset(settlement.invoice)]
  }

  /// Z3. The invoice of a settlement that ended can only be reversed.
  static func endInvoice(
    _ call: RecordStep, _ settlement: inout SettlementState, _ scope: inout CallScope
  ) throws(Refusal) {
    try changeInvoice(of: settlement, &scope, isFact: scope.has(.lateFacts)) {
      $0.link.ended = true
    }
  }

  /// Z3. The invoice of an annulled settlement waits for the right one.
  static func freeInvoice(
    _ call: RecordAnnul, _ settlement: inout SettlementState, _ scope: inout CallScope
  ) throws(Refusal) {
    try changeInvoice(of: settlement, &scope, isFact: false) { $0.clearLink() }
  }

  /// Refuses while a claim rests on it, or others have reimbursed the rest of the invoice.
  /// - Parameter isFact: Neither refuses it.
  private static func changeInvoice(
    of settlement: SettlementState, _ scope: inout CallScope, isFact: Bool,
    _ change: (inout InvoiceState) -> Void
  ) throws(Refusal) {
    if let claim = settlement.claims.first, !isFact {
      throw Refusal(claimed, field: "claim", value: claim)
    }
    guard !settlement.invoice.isEmpty else { return }
    let asset = InvoiceContract.invoices.asset(settlement.invoice)
    guard var invoice = scope.value(of: asset, as: InvoiceState.self), invoice.status == .recorded,
      invoice.isSettled
    else { return }
    if let posting = invoice.postings.first, !isFact {
      throw Refusal(posted, field: "unit", value: "\(posting.party)")
    }
    change(&invoice)
    try scope.write(
      invoice, of: InvoiceContract.invoices, at: asset, "unsettle", details: settlement.facts)
  }
}

extension CallScope {
  /// A settlement's place contains its invoice's, or lies within it. A county could then end any
  /// invoice of its province, so the owner links these, or a settler or issuer of the whole region.
  fileprivate func mayLink(_ invoice: InvoiceState, toPlace place: String) -> Bool {
    let region = invoice.facts.region
    guard let own = try? Region(code: region, field: "region"),
      let other = try? Region(code: place, field: "place")
    else { return false }
    let isResponsible =
      caller.region.contains(region)
      && [SettlementContract.settler, InvoiceContract.issuer].contains(where: caller.roles.contains)
    return other.contains(region)
      || own.contains(place) && (isResponsible || invoice.head.owner == caller.id)
  }
}

extension SettlementState {
  func names(_ invoice: String) -> Bool { facts.invoice == invoice }
}

extension InvoiceState {
  /// Whether it has a settlement that agrees.
  fileprivate var isSettled: Bool { !link.settlement.isEmpty && link.differing.isEmpty }

  /// Whether the invoice states the number of a settlement.
  public func names(_ settlement: String) -> Bool {
    !facts.settled.id.isEmpty && settlement.split(separator: ":").last == facts.settled.id[...]
  }

  /// Z5. What comparing both gives. What the invoice does not state, nobody can compare.
  public func link(to settlement: SettlementFacts, named name: String) -> InvoiceLink {
    let stated = facts.settled
    let number = name.split(separator: ":").last.map(String.init) ?? ""
    let comparisons: [(name: String, isStated: Bool, agrees: Bool)] = [
      ("id", !stated.id.isEmpty, stated.id == number),
      ("date", stated.date != 0, stated.date == settlement.date),
      ("institution", true, facts.institution == settlement.institution),
      (
        "institutionName", !facts.institutionName.isEmpty,
        facts.institutionName == settlement.institutionName
      ),
      ("totalFen", true, facts.amountFen == settlement.totalFen),
      ("pooledFen", facts.hasSettled, stated.pooledFen == settlement.pooledFen),
      (
        "selfPaidFen", facts.hasSettled && settlement.selfPaidFen != 0,
        stated.selfPaidFen == settlement.selfPaidFen
      ),
      // The fund paid before all others, who may have posted more than it leaves.
      ("postings", true, settlement.pooledFen <= max(0, facts.amountFen - postedFen)),
    ]
    var link = InvoiceLink()
    link.settlement = name
    link.differing = comparisons.filter { $0.isStated && !$0.agrees }.map(\.name)
    link.pooledFen = settlement.pooledFen
    return link
  }
}
